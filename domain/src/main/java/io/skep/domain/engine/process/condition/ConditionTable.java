package io.skep.domain.engine.process.condition;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.KeyIndex;
import io.skep.domain.engine.process.condition.ConditionEvent.*;
import io.skep.domain.engine.process.condition.ConditionSubscription.Start;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartIndex;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import java.util.List;

/// All subscriptions to conditions, by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class ConditionTable implements PartIndex<ConditionSubscription> {
  private static final Start UNREAD = new Start(0, false);

  private final PartTable<ConditionSubscription> rows;
  private final KeyIndex<Long> byInstance;

  public ConditionTable(Journal journal, ElementInstanceTable elements) {
    rows =
        new PartTable<>(
            PartKind.CONDITION,
            elements,
            (key, holder) -> new ConditionSubscription(key, holder, UNREAD),
            this);
    byInstance = new KeyIndex<>(journal);
  }

  /// The subscription, or `null` if there is none.
  public ConditionSubscription get(long key) {
    return rows.get(key);
  }

  /// Whether anything in a process instance waits for a condition.
  public boolean isAwaitedIn(long processInstanceKey) {
    return !byInstance.isEmpty() && byInstance.has(processInstanceKey);
  }

  /// Keys of all subscriptions in a process instance, ascending.
  public List<Long> of(long processInstanceKey) {
    return List.copyOf(byInstance.at(processInstanceKey));
  }

  public void apply(ConditionEvent event) {
    switch (event) {
      case ConditionCreated(long key, Place place, Start start) -> {
        rows.begin(new ConditionSubscription(key, place, start));
        byInstance.add(place.processInstanceKey(), key, key);
      }
      case ConditionTriggered triggered -> {
        if (triggered.start().interrupting()) remove(triggered);
      }
      case ConditionDeleted deleted -> remove(deleted);
      case ConditionsEvaluated _ -> {}
    }
  }

  /// The keys are all that the index needs.
  @Override
  public void writeIndexEntry(ConditionSubscription subscription, StateWriter out) {}

  @Override
  public void restoreIndexEntry(
      long key, long processInstanceKey, long definitionKey, StateReader in) {
    byInstance.add(processInstanceKey, key, key);
  }

  private void remove(OfSubscription event) {
    rows.end(event.key());
    byInstance.remove(event.place().processInstanceKey(), event.key());
  }
}
