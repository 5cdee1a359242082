package io.skep.domain.engine.process.condition;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.condition.ConditionEvent.ConditionCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import java.util.ArrayList;
import java.util.List;

/// The changes of one step of a turn that conditions may depend on. Costs next to nothing where
/// none is waited for.
public final class ConditionWatch {
  private final State state;
  private List<Assignment> changes = new ArrayList<>();
  private List<Long> created = new ArrayList<>();

  public ConditionWatch(State state) {
    this.state = state;
  }

  /// @param changes variables that were created or updated, in instances where something waits
  /// @param created keys of subscriptions that are new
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

  /// Has a condition be looked at as if it were new.
  void lookAgain(long key) {
    created.add(key);
  }

  public boolean isEmpty() {
    return changes.isEmpty() && created.isEmpty();
  }

  /// What was seen since the last time.
  Seen take() {
    var seen = new Seen(changes, created);
    changes = new ArrayList<>();
    created = new ArrayList<>();
    return seen;
  }
}
