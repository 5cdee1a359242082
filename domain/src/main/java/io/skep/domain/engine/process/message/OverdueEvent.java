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
/// @param holderKey the key of the element instance that waits for it
/// @param waitsForWork whether it occurs only before a competing event: see [WithheldDates]
@NullMarked
record OverdueEvent(
    long atMs, Kind kind, long orderKey, long partKey, long holderKey, boolean waitsForWork) {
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
    var waiting = new ArrayList<OverdueEvent>();
    for (ElementInstance element : Children.withDescendants(root, turn)) {
      for (int i = 0; i < element.partCount(); i++) {
        OverdueEvent event = of(element, i, catchUp, turn);
        if (event != null) (event.waitsForWork ? waiting : events).add(event);
      }
    }
    if (events.isEmpty()) return null;
    OverdueEvent earliest = Collections.min(events, ORDER);
    for (OverdueEvent event : events) if (event.isPublishedBefore(earliest)) earliest = event;
    waiting.sort(ORDER.reversed());
    for (OverdueEvent date : waiting)
      if (ORDER.compare(date, earliest) < 0 && date.competesWith(earliest, turn)) earliest = date;
    return earliest;
  }

  private boolean competesWith(OverdueEvent other, Turn turn) {
    return isWithin(holderKey, other.holderKey, turn) || isWithin(other.holderKey, holderKey, turn);
  }

  private static boolean isWithin(long innerKey, long outerKey, Turn turn) {
    long key = innerKey;
    while (key != 0 && key != outerKey) key = turn.state().elements().get(key).scopeKey();
    return key != 0;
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
      for (int i = 0; i < element.partCount(); i++) {
        OverdueEvent event = of(element, i, catchUp, turn);
        if (event != null && !event.waitsForWork) return true;
      }
      key = element.scopeKey();
    }
    return false;
  }

  private static @Nullable OverdueEvent of(
      ElementInstance holder, int partIndex, CatchUp catchUp, Turn turn) {
    PartKind part = holder.partKind(partIndex);
    long key = holder.partKey(partIndex);
    if (part == PartKind.MESSAGE_SUBSCRIPTION) {
      HeldMessage held = turn.state().processSubscriptions().get(key).held();
      return held == null || held.isQueued()
          ? null
          : new OverdueEvent(
              held.publishedAtMs(), Kind.MESSAGE, held.messageKey(), key, holder.key(), false);
    }
    if (part != PartKind.TIMER) return null;
    Timer timer = turn.state().timers().get(key);
    if (turn.state().timers().isAtLimit(timer)) return null;
    if (!Timers.isOverdue(timer, turn) || WithheldDeadlines.isDeadline(timer, catchUp, turn))
      return null;
    boolean waitsForWork = WithheldDates.waitsForWork(timer, catchUp, turn);
    // A grace period can begin before the date.
    if (waitsForWork && timer.start().dueAtMs() > turn.nowMs()) return null;
    Kind kind = key < catchUp.key() ? Kind.OLD_TIMER : Kind.NEW_TIMER;
    return new OverdueEvent(timer.start().dueAtMs(), kind, key, key, holder.key(), waitsForWork);
  }
}
