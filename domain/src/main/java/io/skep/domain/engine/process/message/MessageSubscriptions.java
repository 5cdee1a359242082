package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.ConfirmSubscription;
import io.skep.domain.engine.process.message.MessageCommand.CorrelateMessage;
import io.skep.domain.engine.process.message.MessageEvent.*;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Who gets which message, decided on the partition of the correlation key.
///
/// A message that is on its way to an instance counts as given to its process. The instance says
/// what became of it, each time and once; if it no longer waited, the message goes to the next that
/// does, or is there again for those to come.
final class MessageSubscriptions {
  /// In place of a request: nobody wants to know who has taken the message.
  static final long NOBODY = 0;

  private MessageSubscriptions() {}

  static void open(Waiting waiting, Turn turn) {
    MessageSubscription known = turn.state().messageSubscriptions().get(waiting.subscriptionKey());
    if (known != null) {
      if (!known.isPaused()) return;
      turn.append(new MessageEvent.SubscriptionPaused(known.rowKey(), false));
      takeNext(known.waiting(), turn);
      return;
    }
    turn.append(new SubscriptionCreated(turn.nextKey(), waiting));
    send(waiting, new ConfirmSubscription(waiting.subscriptionKey(), here(turn)), turn);
    takeNext(waiting, turn);
  }

  /// A message that is on its way is refused by the instance, which ends the subscription here.
  static void pause(long key, Turn turn) {
    MessageSubscription subscription = turn.state().messageSubscriptions().get(key);
    if (subscription == null || !subscription.isFree()) return;
    // Within one partition the resumption may have overtaken this, if it was left for a later turn.
    long instance = subscription.waiting().processInstanceKey();
    if (Routing.ofKey(instance) != here(turn) || turn.state().elements().suspended().has(instance))
      turn.append(new MessageEvent.SubscriptionPaused(subscription.rowKey(), true));
  }

  /// Delivers the oldest queued or buffered message to a subscription that is free.
  private static void takeNext(Waiting waiting, Turn turn) {
    Message message =
        turn.state().messages().oldestFor(waiting.since(turn.lateMoment()), turn.nowMs());
    var subscription = turn.state().messageSubscriptions().get(waiting.subscriptionKey());
    List<QueuedMessage> queue = subscription.queue();
    if (!queue.isEmpty() && (message == null || queue.getFirst().isOlderThan(message.key())))
      MessageQueues.deliverFirst(subscription, turn);
    else if (message != null)
      correlate(subscription, message.key(), message.content(), NOBODY, turn);
    if (message != null) MessageQueues.fill(waiting, turn);
  }

  /// @param request of who wants to know whether it was taken, or [#NOBODY]
  static void correlate(
      MessageSubscription subscription,
      long messageKey,
      MessageContent content,
      long request,
      Turn turn) {
    correlate(
        subscription,
        messageKey,
        content.variables(),
        !content.businessId().isEmpty(),
        request,
        content.trace(),
        turn);
  }

  static void correlate(MessageSubscription subscription, QueuedMessage message, Turn turn) {
    correlate(
        subscription,
        message.messageKey(),
        message.variables(),
        message.isNarrowed(),
        message.request(),
        message.trace(),
        turn);
  }

  private static void correlate(
      MessageSubscription subscription,
      long messageKey,
      JsonObject variables,
      boolean isNarrowed,
      long request,
      TraceContext trace,
      Turn turn) {
    Waiting waiting = subscription.waiting();
    turn.append(
        new MessageCorrelating(subscription.key(), waiting, messageKey, variables, isNarrowed));
    long key = waiting.subscriptionKey();
    int slot = Homes.slotOf(waiting.address().correlationKey(), turn);
    send(
        waiting,
        request == NOBODY
            ? new CorrelateMessage(key, messageKey, variables, trace, slot)
            : new CorrelateAwaited(key, messageKey, variables, request, trace, slot),
        turn);
  }

  static void accept(long key, long messageKey, Turn turn) {
    MessageSubscription subscription = onItsWay(key, messageKey, turn);
    if (subscription == null) {
      acceptLost(key, turn);
      return;
    }
    Waiting waiting = subscription.waiting();
    List<QueuedMessage> left =
        subscription.closing ? MessageQueues.clear(subscription, turn) : List.of();
    turn.append(new MessageCorrelated(subscription.key(), waiting, messageKey));
    if (turn.state().messageSubscriptions().get(key) != null) takeNext(waiting, turn);
    else MessageQueues.passOnAll(left, waiting, turn);
  }

  /// The instance has taken a message whose delivery this partition has lost in a forced recovery.
  /// It sends no other notice if that has ended its subscription.
  static void acceptLost(long key, Turn turn) {
    MessageSubscription subscription = turn.state().messageSubscriptions().get(key);
    if (subscription != null
        && subscription.waiting().interrupting()
        && !turn.replays(Replayed.SUBSCRIPTIONS_OF_LOST_MESSAGES)) close(key, turn);
  }

  /// @param request as in [#correlate]
  /// @return whether another one that waits gets it
  static boolean reject(long key, long messageKey, long request, Turn turn) {
    MessageSubscription subscription = onItsWay(key, messageKey, turn);
    if (subscription == null) return false;
    Waiting waiting = subscription.waiting();
    // One that has expired while another instance refused it has lost its trace.
    Message kept = turn.state().messages().get(messageKey);
    TraceContext trace = kept == null ? null : kept.content().trace();
    var refused =
        new QueuedMessage(
            messageKey, subscription.variables, subscription.isNarrowed, request, trace);
    List<QueuedMessage> left = MessageQueues.clear(subscription, turn);
    turn.append(new MessageRejected(subscription.key(), waiting, messageKey));
    if (turn.replays(Replayed.NO_MESSAGE_QUEUES)) return passToFree(refused, waiting, turn);
    boolean isPassedOn = MessageQueues.passOn(refused, waiting, turn);
    MessageQueues.passOnAll(left, waiting, turn);
    return isPassedOn;
  }

  private static boolean passToFree(QueuedMessage message, Waiting from, Turn turn) {
    String businessId = message.isNarrowed() ? from.businessId() : "";
    MessageSubscription other =
        turn.state().messageSubscriptions().free(from.address(), businessId, from.bpmnProcessId());
    if (other != null) correlate(other, message, turn);
    return other != null;
  }

  private static MessageSubscription onItsWay(long key, long messageKey, Turn turn) {
    MessageSubscription subscription = turn.state().messageSubscriptions().get(key);
    return subscription != null && subscription.messageKey() == messageKey ? subscription : null;
  }

  static void close(long key, Turn turn) {
    MessageSubscription subscription = turn.state().messageSubscriptions().get(key);
    if (subscription == null || subscription.closing) return;
    turn.append(new SubscriptionDeleted(subscription.key(), subscription.waiting()));
  }

  private static void send(Waiting to, Command command, Turn turn) {
    Mail.deliver(Routing.ofKey(to.subscriptionKey()), command, turn);
  }

  private static int here(Turn turn) {
    return turn.state().partitionId();
  }
}
