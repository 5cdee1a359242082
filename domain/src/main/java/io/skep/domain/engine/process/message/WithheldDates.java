package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.CatchUp;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.Timers;
import org.jspecify.annotations.NullMarked;

/// Gives work that a [catch-up][CatchUps] has withheld a grace period before a date or cycle timer
/// around it fires.
///
/// The timer keeps its date, and only the work may overtake it. A later message or timer on, in or
/// around its element makes it fire first, so a late payment does not beat its deadline.
@NullMarked
final class WithheldDates {
  /// The longest grace period: the default job timeout of Camunda's Java client.
  static final long MAX_GRACE_MS = 300_000;

  private WithheldDates() {}

  /// Whether a timer leaves time for work that is withheld, or was released a moment ago.
  static boolean waitsForWork(Timer timer, CatchUp catchUp, Turn turn) {
    return isInGrace(timer, turn) || isAroundWithheldWork(timer, catchUp, turn);
  }

  /// Starts the grace period of a timer whose catch-up is about to end, if it gets one. The period
  /// is no longer than the time that the work would have had.
  static void release(Timer timer, CatchUp catchUp, Turn turn) {
    if (!isAroundWithheldWork(timer, catchUp, turn)) return;
    long dueAtMs = timer.start().dueAtMs();
    long allowedMs = dueAtMs - WithheldDeadlines.withheldAtMs(holderOf(timer, turn), catchUp);
    long untilMs = Math.max(dueAtMs, turn.after(Math.min(allowedMs, MAX_GRACE_MS)));
    long scheduledAtMs = Timers.scheduledAtMs(timer, turn);
    if (scheduledAtMs == Long.MAX_VALUE || untilMs > scheduledAtMs)
      Timers.park(timer, untilMs, turn);
  }

  /// Whether a postponed date on, in or around an element instance must fire before its event.
  ///
  /// @param eventKey of the event's timer or subscription
  /// @param atMs when the event occurs, epoch milliseconds
  static boolean precede(long holderKey, long eventKey, long atMs, Turn turn) {
    if (!turn.state().due().hasPostponed()) return false;
    var elements = turn.state().elements();
    ElementInstance holder = elements.get(holderKey);
    for (long key = holder.scopeKey(); key != 0; key = elements.get(key).scopeKey())
      if (hasPostponed(elements.get(key), eventKey, atMs, turn)) return true;
    for (ElementInstance inner : Children.withDescendants(holder, turn))
      if (hasPostponed(inner, eventKey, atMs, turn)) return true;
    return false;
  }

  private static boolean hasPostponed(ElementInstance holder, long eventKey, long atMs, Turn turn) {
    for (long key : holder.parts(PartKind.TIMER)) {
      Timer timer = turn.state().timers().get(key);
      if (key != eventKey && timer.start().dueAtMs() <= atMs && isPostponed(timer, turn))
        return true;
    }
    return false;
  }

  private static boolean isInGrace(Timer timer, Turn turn) {
    long untilMs = Timers.scheduledAtMs(timer, turn);
    return untilMs > turn.nowMs() && untilMs != Long.MAX_VALUE && isPostponed(timer, turn);
  }

  private static boolean isPostponed(Timer timer, Turn turn) {
    return Timers.scheduledAtMs(timer, turn) != timer.start().dueAtMs() && isDate(timer, turn);
  }

  private static boolean isAroundWithheldWork(Timer timer, CatchUp catchUp, Turn turn) {
    ElementInstance holder = holderOf(timer, turn);
    // A timer that is younger than the work has been moved by an operator, or has fired before.
    long olderKey = Math.max(timer.key(), catchUp.heldAfterKey());
    // A delay moves no date, whether it falls into a catch-up or not.
    return turn.lateMoment() == null
        && turn.nowMs() > catchUp.startedAtMs()
        && timer.start().dueAtMs() > WithheldDeadlines.withheldAtMs(holder, catchUp)
        && isDate(timer, turn)
        && WithheldDeadlines.hasWorkAfter(olderKey, holder, turn);
  }

  /// Whether it is a date or cycle on an activity or scope, in a version that has this behavior.
  private static boolean isDate(Timer timer, Turn turn) {
    var definition = holderOf(timer, turn).definition();
    return turn.has(Feature.DATES_OF_WITHHELD_WORK)
        && turn.rulesOf(definition.deployed().rules()).has(Feature.DATES_OF_WITHHELD_WORK)
        && definition.model().element(timer.event()) instanceof AttachedEvent attached
        && attached.event() instanceof TimerDefinition(var kind, _)
        && kind != TimerDefinition.Kind.DURATION;
  }

  private static ElementInstance holderOf(Timer timer, Turn turn) {
    return turn.state().elements().get(timer.elementInstanceKey());
  }
}
