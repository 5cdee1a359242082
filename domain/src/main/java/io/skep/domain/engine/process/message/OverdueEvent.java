package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.CatchUp;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.Timers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A held message or a due timer of an instance that is catching up.
///
/// @param atMs when the message was published or the timer became due, epoch milliseconds
/// @param orderKey the key of the message or timer, which orders those of one millisecond
/// @param partKey the key of the subscription or timer
@NullMarked
record OverdueEvent(long atMs, Kind kind, long orderKey, long partKey) {
  private static final Comparator<OverdueEvent> ORDER =
      Comparator.comparingLong(OverdueEvent::atMs)
          .thenComparing(OverdueEvent::kind)
          .thenComparingLong(OverdueEvent::orderKey);

  /// In the order that applies within one millisecond.
  enum Kind {
    /// A timer from before the catch-up, which would have fired as that millisecond began.
    OLD_TIMER,
    MESSAGE,
    /// A timer that was created during the catch-up, when the message was already buffered.
    NEW_TIMER
  }

  /// The event that occurs next, `null` if none is left.
  static @Nullable OverdueEvent earliest(ElementInstance root, CatchUp catchUp, Turn turn) {
    var events = new ArrayList<OverdueEvent>();
    for (ElementInstance element : Children.withDescendants(root, turn)) {
      for (int i = 0; i < element.partCount(); i++) {
        OverdueEvent event = of(element.partKind(i), element.partKey(i), catchUp, turn);
        if (event != null) events.add(event);
      }
    }
    if (events.isEmpty()) return null;
    OverdueEvent earliest = Collections.min(events, ORDER);
    for (OverdueEvent event : events) if (event.isPublishedBefore(earliest)) earliest = event;
    return earliest;
  }

  /// The keys of one partition's messages give their order, even if a message has expired and its
  /// publication time is unknown.
  private boolean isPublishedBefore(OverdueEvent other) {
    return kind == Kind.MESSAGE
        && other.kind == Kind.MESSAGE
        && Routing.ofKey(orderKey) == Routing.ofKey(other.orderKey)
        && orderKey < other.orderKey;
  }

  /// Whether an element instance or a scope around it has an event that waits for its turn.
  static boolean isAround(long elementInstanceKey, CatchUp catchUp, Turn turn) {
    for (long key = elementInstanceKey; key != 0; ) {
      ElementInstance element = turn.state().elements().get(key);
      for (int i = 0; i < element.partCount(); i++)
        if (of(element.partKind(i), element.partKey(i), catchUp, turn) != null) return true;
      key = element.scopeKey();
    }
    return false;
  }

  private static @Nullable OverdueEvent of(PartKind part, long key, CatchUp catchUp, Turn turn) {
    if (part == PartKind.MESSAGE_SUBSCRIPTION) {
      HeldMessage held = turn.state().processSubscriptions().get(key).held();
      return held == null
          ? null
          : new OverdueEvent(held.publishedAtMs(), Kind.MESSAGE, held.messageKey(), key);
    }
    if (part != PartKind.TIMER) return null;
    Timer timer = turn.state().timers().get(key);
    if (!Timers.isOverdue(timer, turn) || WithheldDeadlines.isDeadline(timer, catchUp, turn))
      return null;
    Kind kind = key < catchUp.key() ? Kind.OLD_TIMER : Kind.NEW_TIMER;
    return new OverdueEvent(timer.start().dueAtMs(), kind, key, key);
  }
}
