package io.skep.domain.engine.process.condition;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.condition.ConditionEvent.ConditionCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import java.util.ArrayList;
import java.util.List;

/// Collects the variable changes and new subscriptions of one step, so that [Conditions] can
/// evaluate the affected conditions afterward. Costs almost nothing for instances without
/// conditional events.
public final class ConditionWatch {
  private final State state;
  private List<Assignment> changes = new ArrayList<>();
  private List<Long> created = new ArrayList<>();

  public ConditionWatch(State state) {
    this.state = state;
  }

  /// @param changes variables that were created or updated in instances that wait for a condition
  /// @param created the keys of new subscriptions
  record Seen(List<Assignment> changes, List<Long> created) {}

  public void clear() {
    changes.clear();
    created.clear();
  }

  public void note(Assignment change) {
    if (state.conditions().isAwaitedIn(change.processInstanceKey())) changes.add(change);
  }

  public void note(ConditionCreated condition) {
    created.add(condition.key());
  }

  /// Marks a subscription for evaluation, as if it were new.
  void lookAgain(long key) {
    created.add(key);
  }

  public boolean isEmpty() {
    return changes.isEmpty() && created.isEmpty();
  }

  /// Returns the collected changes, and starts an empty collection.
  Seen take() {
    var seen = new Seen(changes, created);
    changes = new ArrayList<>();
    created = new ArrayList<>();
    return seen;
  }
}
