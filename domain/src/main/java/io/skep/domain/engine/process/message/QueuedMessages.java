package io.skep.domain.engine.process.message;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.element.ElementEvent.MessageHeld;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.message.CatchUpCommand.QueryBuffer;
import io.skep.domain.engine.process.message.CatchUpCommand.ReportBuffer;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.engine.process.queue.DelayCommand.TakeQueuedMessage;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.slot.Homes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives the messages of delayed instances their places among the causes, by their publication.
///
/// The subscription holds such a message without accepting it, because an earlier cause may still
/// close the subscription, and the message is then for the next one.
@NullMarked
public final class QueuedMessages {
  /// In place of a catch-up's key in the queries of a delayed instance.
  static final long NO_CATCH_UP = 0;

  private QueuedMessages() {}

  /// Queues a message that has reached a subscription, unless it may be correlated now.
  ///
  /// @return whether the subscription holds the message
  static boolean queues(ProcessSubscription subscription, HeldMessage message, Turn turn) {
    if (turn.state().elements().suspended().has(subscription.place().processInstanceKey()))
      return false;
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    Message local = turn.state().messages().get(message.messageKey());
    Moment moment = local == null ? null : local.moment();
    if (Delays.isLate(holder, turn)) {
      // It has outlived its time to live in the subscription's queue, and is a cause of its own.
      if (local == null && Homes.isHere(subscription.start().correlationKey(), turn))
        moment = momentByKey(message.messageKey(), Delays.rootOf(holder, turn), turn);
      if (moment == null || !moment.isAfter(requireNonNull(turn.lateMoment()))) return false;
    } else if (!Delays.isBehind(holder, turn) && !mayBeShared(local, subscription, turn))
      return false;
    turn.append(new MessageHeld(subscription.key(), message.queued()));
    queue(subscription, message, moment == null ? Delays.arrival(holder, turn) : moment, turn);
    String correlationKey = subscription.start().correlationKey();
    if (!Homes.isHere(correlationKey, turn))
      query(subscription.key(), holder, correlationKey, turn);
    return true;
  }

  /// Places a message whose time is unknown behind the causes that have lower keys.
  private static Moment momentByKey(long messageKey, ElementInstance root, Turn turn) {
    long atMs = requireNonNull(turn.lateMoment()).atMs();
    for (QueuedCause cause : root.laterCauses().all())
      if (cause.moment().key() > 0 && cause.moment().key() < messageKey)
        atMs = Math.max(atMs, cause.moment().atMs());
    return new Moment(atMs, messageKey, true);
  }

  /// A called instance that continues without its stopped caller must not take a message ahead of
  /// that caller, for which the same message is queued. A message that is older than the
  /// subscription belongs to the cause that has opened it.
  private static boolean mayBeShared(
      @Nullable Message local, ProcessSubscription subscription, Turn turn) {
    return local != null
        && local.key() > subscription.key()
        && local.takers().size() > 1
        && Delays.isStopped(turn.state().elements().get(subscription.elementInstanceKey()), turn);
  }

  /// A message from before the current cause belongs to that cause, as it would without the delay.
  private static void queue(
      ProcessSubscription subscription, HeldMessage message, Moment moment, Turn turn) {
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    Delay delay = Delays.rootOf(holder, turn).delay();
    var step = new TakeQueuedMessage(subscription.key(), message.messageKey());
    boolean isEarlier = delay != null && !moment.isAfter(delay.current());
    Delays.queue(
        holder,
        (isEarlier ? Moment.FIRST : moment).notBefore(Delays.first(holder, turn)),
        step,
        turn);
  }

  /// Correlates a queued message, unless its subscription has given it back.
  public static void take(long subscriptionKey, long messageKey, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(subscriptionKey);
    HeldMessage held = subscription == null ? null : subscription.held();
    if (held == null || !held.isQueued() || held.messageKey() != messageKey) return;
    turn.append(new MessageHeld(subscriptionKey, null));
    ProcessSubscriptions.correlateNow(
        subscriptionKey, messageKey, held.variables(), held.trace(), held.request(), turn);
  }

  /// Makes the next cause of a delayed instance wait until another partition has answered what a
  /// subscription has just sent to it. The answer may be a message that is older than that cause.
  static void awaitHome(long subscriptionKey, long holderKey, String correlationKey, Turn turn) {
    if (turn.lateMoment() == null || Homes.isHere(correlationKey, turn)) return;
    ElementInstance holder = turn.state().elements().get(holderKey);
    if (holder != null && Delays.isLate(holder, turn))
      query(subscriptionKey, holder, correlationKey, turn);
  }

  private static void query(
      long subscriptionKey, ElementInstance holder, String correlationKey, Turn turn) {
    ElementInstance root = Delays.rootOf(holder, turn);
    if (root.delay() == null) return;
    Delays.awaitReports(root, root.delay().pendingReports() + 1, turn);
    Homes.deliver(correlationKey, new QueryBuffer(root.key(), NO_CATCH_UP, subscriptionKey), turn);
  }

  /// Takes the answer to a query of this class.
  static void receive(ReportBuffer report, Turn turn) {
    ElementInstance root = turn.state().elements().get(report.processInstanceKey());
    if (root == null || root.delay() == null) return;
    // The message has been rejected, and may go to another subscription of this instance.
    if (report.messageKey() != 0
        && turn.state().processSubscriptions().get(report.subscriptionKey()) == null) {
      var again = new QueryBuffer(root.key(), NO_CATCH_UP, report.subscriptionKey());
      Mail.deliver(Routing.ofKey(report.messageKey()), again, turn);
      return;
    }
    int pending = root.delay().pendingReports();
    moveToPublication(report, turn);
    Delays.awaitReports(turn.state().elements().get(root.key()), pending - 1, turn);
  }

  /// Queues another partition's message again, now that its time is known. The later of its two
  /// steps finds nothing to do.
  static void moveToPublication(ReportBuffer report, Turn turn) {
    var subscription = turn.state().processSubscriptions().get(report.subscriptionKey());
    HeldMessage held = subscription == null ? null : subscription.held();
    if (held == null || !held.isQueued() || held.messageKey() != report.messageKey()) return;
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    Delay delay = Delays.rootOf(holder, turn).delay();
    // In the millisecond of the current cause, it may be the message that has begun that cause.
    boolean isEarlier = delay != null && report.publishedAtMs() <= delay.current().atMs();
    var published = new Moment(report.publishedAtMs(), turn.lastKey(), true);
    queue(subscription, held, isEarlier ? Moment.FIRST : published, turn);
  }
}
