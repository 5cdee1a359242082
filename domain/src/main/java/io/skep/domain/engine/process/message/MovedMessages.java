package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.message.MessageEvent.*;
import io.skep.domain.engine.process.message.MessageMoveCommand.*;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Moves buffered messages, subscriptions and start locks to the new owner of their slot.
///
/// Messages and subscriptions keep their keys. The new owner stores them in rows with keys of its
/// own, in the order of their arrival. An instance stays where it is and keeps its start lock, and
/// the owner of the slot has a copy of that lock.
@NullMarked
public final class MovedMessages {
  private MovedMessages() {}

  public static void process(MessageMoveCommand command, Turn turn) {
    switch (command) {
      case TakeOverMessage(long key, var content, var takers, long lastKey) ->
          turn.append(new MessageArrived(turn.nextKeyAfter(lastKey), key, content, takers));
      case TakeOverSubscription(var subscription, long lastKey) ->
          turn.append(new SubscriptionArrived(turn.nextKeyAfter(lastKey), subscription));
      case TakeOverQueued(long subscriptionKey, var message) ->
          turn.append(new QueuedArrived(-1, subscriptionKey, message));
      case HoldStartLock(Subject subject, long instanceKey, String formerProcessId) -> {
        if (turn.state().startLocks().keyOf(subject, instanceKey) == 0)
          turn.append(new StartLockCopied(turn.nextKey(), subject, instanceKey));
        if (!formerProcessId.isEmpty())
          MigratedMessages.moveStartMessages(subject, formerProcessId, turn);
      }
      case ReleaseStartLock(Subject subject, long instanceKey) -> {
        long key = turn.state().startLocks().keyOf(subject, instanceKey);
        if (key != 0 && key != instanceKey) turn.append(new StartLockDropped(key));
        Messages.startNext(subject, 0, turn);
      }
      case AnswerCorrelation(long request, var taken, var rejection) ->
          turn.reply(request, taken != null ? taken : rejection);
    }
  }

  /// The correlation key of a message, subscription or start lock; `null` if the row is none of
  /// these.
  public static @Nullable String correlationKeyOf(long rowKey, State state) {
    Subject lock = state.startLocks().heldBy(rowKey);
    if (lock != null) return lock.correlationKey();
    MessageSubscription subscription = state.messageSubscriptions().row(rowKey);
    if (subscription != null) return subscription.waiting().address().correlationKey();
    Message message = state.messages().row(rowKey);
    return message == null ? null : message.content().correlationKey();
  }

  /// Sends a message, subscription or start lock to another partition.
  public static void handOver(long rowKey, int partitionId, Turn turn) {
    Message message = turn.state().messages().row(rowKey);
    MessageSubscription subscription = turn.state().messageSubscriptions().row(rowKey);
    if (message != null) handOver(message, partitionId, turn);
    else if (subscription != null) handOver(subscription, partitionId, turn);
    else handOverLock(rowKey, partitionId, turn);
  }

  private static void handOver(Message message, int partitionId, Turn turn) {
    var takeOver =
        new TakeOverMessage(message.key(), message.content(), message.takers(), turn.lastKey());
    Mail.send(partitionId, takeOver, turn);
    turn.append(new MessageLeft(message.key()));
  }

  private static void handOver(MessageSubscription subscription, int partitionId, Turn turn) {
    Mail.send(partitionId, new TakeOverSubscription(subscription.moved(), turn.lastKey()), turn);
    for (QueuedMessage queued : subscription.queue())
      Mail.send(
          partitionId, new TakeOverQueued(subscription.waiting().subscriptionKey(), queued), turn);
    turn.append(new SubscriptionLeft(subscription.rowKey()));
  }

  private static void handOverLock(long rowKey, int partitionId, Turn turn) {
    StartLockTable locks = turn.state().startLocks();
    long instanceKey = locks.holderOf(rowKey);
    Mail.send(partitionId, new HoldStartLock(locks.heldBy(rowKey), instanceKey, ""), turn);
    if (rowKey != instanceKey) turn.append(new StartLockDropped(rowKey));
  }

  /// Answers the client that has sent a message. It waits on the partition that made the message's
  /// key, unless that has been removed.
  static void reply(long messageKey, long request, Answer answer, Turn turn) {
    int origin = Routing.ofKey(messageKey);
    if (origin == turn.state().partitionId()) turn.reply(request, answer);
    else if (origin <= turn.partitionCount())
      Mail.send(
          origin,
          answer instanceof Rejection rejection
              ? new AnswerCorrelation(request, null, rejection)
              : new AnswerCorrelation(request, (Answer.MessageTaken) answer, null),
          turn);
  }
}
