package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.process.element.ElementEvent.MessageHeld;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.message.ProcessSubscription.Start;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.*;

/// What instances of this partition wait for, by subscription key. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class ProcessSubscriptionTable {
  private static final Start UNREAD = new Start(0, "", "", false);

  private final PartTable<ProcessSubscription> rows;

  public ProcessSubscriptionTable(ElementInstanceTable elements) {
    rows =
        new PartTable<>(
            PartKind.MESSAGE_SUBSCRIPTION,
            elements,
            (key, holder) -> new ProcessSubscription(key, holder, UNREAD));
  }

  /// The subscription, or `null` if there is none.
  public ProcessSubscription get(long key) {
    return rows.get(key);
  }

  public int size() {
    return rows.size();
  }

  public void apply(ProcessSubscriptionEvent event) {
    switch (event) {
      case SubscriptionOpening(long key, _, Start start, Place place) ->
          rows.begin(new ProcessSubscription(key, place, start));
      case SubscriptionOpened _ -> {}
      case MessageCorrelated correlated -> {
        if (correlated.start().interrupting()) rows.end(correlated.key());
      }
      case SubscriptionClosed closed -> rows.end(closed.key());
    }
  }

  public void apply(MessageHeld event) {
    rows.edit(event.key()).hold(event.message());
  }

  /// Reads what format 5 wrote.
  public void loadFormat5(Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    var start = new Start(in.readInt(), in.readText(), in.readText(), in.readBoolean());
    rows.load(owner, new ProcessSubscription(key, holder, start));
  }
}
