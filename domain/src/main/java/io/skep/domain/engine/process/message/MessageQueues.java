package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.message.MessageEvent.MessageDequeued;
import io.skep.domain.engine.process.message.MessageEvent.MessageQueued;
import io.skep.domain.engine.process.queue.Lags;
import io.skep.domain.problem.ProblemCode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Queues messages for a non-interrupting subscription while an earlier message is being delivered.
///
/// A queued message counts as correlated to the subscription's process, and its time to live no
/// longer matters. Only a subscription with a message in transit has a queue.
@NullMarked
public final class MessageQueues {
  /// The most messages that a queue accepts.
  public static final int MAX_MESSAGES = 1_000;

  /// A queue accepts no more messages once their variables have this size.
  public static final int MAX_BYTES = 4 << 20;

  private MessageQueues() {}

  /// The subscriptions that get a new message: the oldest one of each process, oldest first.
  static List<MessageSubscription> receivers(MessageContent content, Turn turn) {
    MessageSubscriptionTable table = turn.state().messageSubscriptions();
    return turn.replays(Replayed.NO_MESSAGE_QUEUES)
        ? table.free(content.address(), content.businessId())
        : table.open(content.address(), content.businessId());
  }

  /// Rejects a message that can be neither queued nor buffered.
  ///
  /// @return whether it was rejected
  static boolean refuses(List<MessageSubscription> receivers, MessageContent content, Turn turn) {
    // In the buffer, a message could expire before a stopped instance has emptied its queue.
    if (content.isKept()
        && !Lags.of(turn.state()).awaitMessageForLong(content.tenantId(), content.name()))
      return false;
    for (int i = 0; i < receivers.size(); i++) {
      MessageSubscription receiver = receivers.get(i);
      if (!isFull(receiver)) continue;
      String problem =
          "Expected fewer than %d messages and %d bytes of variables to be queued for the subscription to message '%s' with correlation key '%s', but there are %d messages and %d bytes. %s"
              .formatted(
                  MAX_MESSAGES,
                  MAX_BYTES,
                  content.name(),
                  content.correlationKey(),
                  receiver.queue().size(),
                  bytesOf(receiver),
                  content.isKept()
                      ? "Retry later."
                      : "Retry later, or publish the message with a time to live.");
      turn.reject(new Rejection(Reason.INVALID_STATE, problem, ProblemCode.MESSAGE_QUEUE_FULL));
      return true;
    }
    return false;
  }

  /// Delivers a new message or queues it. If the queue is full, the message stays in the buffer.
  ///
  /// @param request of a sender who waits for the result, or [MessageSubscriptions#NOBODY]
  static void offer(
      MessageSubscription to, long messageKey, MessageContent content, long request, Turn turn) {
    if (to.isFree()) MessageSubscriptions.correlate(to, messageKey, content, request, turn);
    else if (!isFull(to)) add(to, QueuedMessage.of(messageKey, content, request), turn);
  }

  /// Delivers the first queued message to a subscription that has become free.
  static void deliverFirst(MessageSubscription subscription, Turn turn) {
    QueuedMessage first = subscription.queue().getFirst();
    turn.append(
        new MessageDequeued(subscription.key(), subscription.waiting(), first.messageKey()));
    MessageSubscriptions.correlate(subscription, first, turn);
  }

  /// Moves buffered messages to the queue, so that they do not expire while they wait for their
  /// turn. Within one partition, delivery does not wait.
  static void fill(Waiting waiting, Turn turn) {
    if (waiting.interrupting()
        || turn.replays(Replayed.NO_MESSAGE_QUEUES)
        || Routing.ofKey(waiting.subscriptionKey()) == turn.state().partitionId()) return;
    while (true) {
      MessageSubscription to = turn.state().messageSubscriptions().get(waiting.subscriptionKey());
      Message next = isFull(to) ? null : turn.state().messages().oldestFor(waiting, turn.nowMs());
      if (next == null) return;
      add(to, QueuedMessage.of(next.key(), next.content(), MessageSubscriptions.NOBODY), turn);
    }
  }

  /// Empties the queue of a subscription that is about to end.
  ///
  /// @return the messages, for [#passOnAll] once the subscription has ended
  static List<QueuedMessage> clear(MessageSubscription subscription, Turn turn) {
    List<QueuedMessage> queue = subscription.queue();
    for (int i = 0; i < queue.size(); i++)
      turn.append(
          new MessageDequeued(
              subscription.key(), subscription.waiting(), queue.get(i).messageKey()));
    return queue;
  }

  /// Passes on the queue of a subscription that has ended. If no other subscription takes a
  /// message, a sender that waits for the result gets a rejection.
  static void passOnAll(List<QueuedMessage> queue, Waiting from, Turn turn) {
    for (int i = 0; i < queue.size(); i++) {
      QueuedMessage message = queue.get(i);
      if (passOn(message, from, turn) || message.request() == MessageSubscriptions.NOBODY) continue;
      String problem = Correlations.problemOf(from.address(), businessIdOf(message, from));
      var rejection = new Rejection(Reason.NOT_FOUND, problem);
      MovedMessages.reply(message.messageKey(), message.request(), rejection, turn);
    }
  }

  /// Gives a message that a subscription did not take to the next one of the same process. The
  /// message was acknowledged already, so a full queue accepts it too.
  ///
  /// @return whether there is such a subscription
  static boolean passOn(QueuedMessage message, Waiting from, Turn turn) {
    MessageSubscription next =
        turn.state()
            .messageSubscriptions()
            .open(from.address(), businessIdOf(message, from), from.bpmnProcessId());
    if (next == null || (!from.interrupting() && hasMissed(next, message, turn))) return false;
    if (next.isFree()) MessageSubscriptions.correlate(next, message, turn);
    else add(next, message, turn);
    return true;
  }

  /// Whether a subscription is newer than a message that is not buffered. A queue must not extend
  /// the time to live for such a subscription.
  private static boolean hasMissed(
      MessageSubscription subscription, QueuedMessage message, Turn turn) {
    if (!message.isOlderThan(subscription.key())) return false;
    Message buffered = turn.state().messages().get(message.messageKey());
    return buffered == null || !buffered.isLiveFor(subscription.waiting(), turn.nowMs());
  }

  private static String businessIdOf(QueuedMessage message, Waiting waiting) {
    return message.isNarrowed() ? waiting.businessId() : "";
  }

  private static void add(MessageSubscription to, QueuedMessage message, Turn turn) {
    turn.append(new MessageQueued(to.key(), to.waiting(), message));
  }

  private static boolean isFull(MessageSubscription subscription) {
    return subscription.queue().size() >= MAX_MESSAGES || bytesOf(subscription) >= MAX_BYTES;
  }

  private static long bytesOf(MessageSubscription subscription) {
    List<QueuedMessage> queue = subscription.queue();
    long bytes = 0;
    for (int i = 0; i < queue.size(); i++) bytes += queue.get(i).variables().text().length;
    return bytes;
  }
}
