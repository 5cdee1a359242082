package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.businessid.MessageStart;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.message.MessageCommand.*;
import io.skep.domain.engine.process.message.MessageEvent.*;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import io.skep.domain.engine.process.slot.Homes;
import java.util.List;

/// Messages on the partition of their correlation key. A message is given once to each process: to
/// an instance that waits for it, or to a start event.
public final class Messages {
  /// In place of an instance's key: the home of the business id is asked first.
  static final long CLAIMING = -1;

  private Messages() {}

  public static void process(MessageCommand command, Turn turn) {
    switch (command) {
      case PublishMessage publish -> publish(publish, turn);
      case MessageCommand.ImportMessage message -> ImportedMessages.keep(message, turn);
      case ExpireMessage(long key) -> expire(key, turn);
      case StartNext(String processId, String correlationKey, String tenantId) ->
          startNext(new Subject(tenantId, processId, correlationKey), 0, turn);
      case OpenSubscription(Waiting waiting) ->
          MessageSubscriptions.open(waiting.since(turn.lateMoment()), turn);
      case MessageCommand.PauseSubscription(long key) -> MessageSubscriptions.pause(key, turn);
      case MessageCommand.ReopenSubscription(long key) -> ProcessSubscriptions.reopen(key, turn);
      case CloseSubscription(long key) -> MessageSubscriptions.close(key, turn);
      case MessageCommand.MigrateSubscription migrate -> MigratedMessages.migrate(migrate, turn);
      case AcceptMessage(long key, long messageKey) ->
          MessageSubscriptions.accept(key, messageKey, turn);
      case RejectMessage(long key, long messageKey) ->
          MessageSubscriptions.reject(key, messageKey, MessageSubscriptions.NOBODY, turn);
      case ConfirmSubscription(long key, int partitionId) ->
          ProcessSubscriptions.confirm(key, partitionId, turn);
      case CorrelateMessage(long key, long messageKey, var variables, var trace, int slot) ->
          ProcessSubscriptions.correlate(
              key, messageKey, variables, trace, MessageSubscriptions.NOBODY, slot, turn);
    }
  }

  private static void publish(PublishMessage command, Turn turn) {
    if (refusesBusinessId(command.businessId(), turn)) return;
    // The publication time is derived from the deadline, so the deadline must not overflow.
    long maxTimeToLiveMs = Long.MAX_VALUE - (turn.replays(Replayed.NO_CATCH_UP) ? 0 : turn.nowMs());
    var content =
        new MessageContent(
            command.name(),
            command.correlationKey(),
            Math.min(command.timeToLiveMs(), maxTimeToLiveMs),
            turn.after(Math.max(0, command.timeToLiveMs())),
            command.messageId(),
            command.variables(),
            command.tenantId(),
            command.businessId(),
            turn.traceParent());
    if (!content.messageId().isEmpty()
        && turn.state().messages().hasId(content.address(), content.messageId())) {
      turn.reject(
          Reason.ALREADY_EXISTS,
          "Expected to publish a new message with id '%s', but a message with that id was already published"
              .formatted(content.messageId()));
      return;
    }
    List<MessageSubscription> receivers = MessageQueues.receivers(content, turn);
    if (MessageQueues.refuses(receivers, content, turn)) return;
    long key = turn.nextKey();
    turn.append(new MessagePublished(key, content));
    turn.answer(new Answer.Done(key));
    for (MessageSubscription receiver : receivers)
      MessageQueues.offer(receiver, key, content, MessageSubscriptions.NOBODY, turn);
    start(key, content, MessageSubscriptions.NOBODY, turn);
    if (!content.isKept()) RetainedMessages.expire(key, content, turn);
  }

  /// Rejects a message whose business id no instance can have, and tells whether it has.
  static boolean refusesBusinessId(String businessId, Turn turn) {
    if (businessId.length() <= InstanceDetails.MAX_BUSINESS_ID) return false;
    turn.reject(
        Reason.INVALID_ARGUMENT,
        "Expected a business id of at most %d characters, but the message's business id has %d"
            .formatted(InstanceDetails.MAX_BUSINESS_ID, businessId.length()));
    return true;
  }

  private static void expire(long key, Turn turn) {
    Message message = turn.state().messages().get(key);
    if (message != null) RetainedMessages.expire(message.key(), message.content(), turn);
  }

  /// Starts an instance of each process that begins with such a message.
  ///
  /// @param request of who is to be told the result of a claim, or [MessageSubscriptions#NOBODY]
  /// @return the key of the first of them, 0 if there is none, or [#CLAIMING]
  static long start(long key, MessageContent content, long request, Turn turn) {
    if (UniqueIds.isGuarded(content.businessId(), turn)) {
      Message message = turn.state().messages().get(key);
      List<String> processIds = started(content, turn).stream().filter(message::isFor).toList();
      if (processIds.isEmpty()) return 0;
      UniqueIds.claim(new MessageStart(key, content, processIds, request, false), turn);
      return CLAIMING;
    }
    long first = 0;
    for (StartSubscription subscription : startedBy(content, turn)) {
      if (!turn.state().messages().get(key).isFor(subscription.bpmnProcessId())
          || isHeld(content, subscription, turn)) continue;
      long instanceKey =
          start(key, content, subscription, InstanceDetails.NONE.with(content.businessId()), turn);
      if (first == 0) first = instanceKey;
    }
    return first;
  }

  /// The ids of the processes that a message would start that is not there yet.
  static List<String> started(MessageContent content, Turn turn) {
    return startedBy(content, turn).stream()
        .filter(subscription -> !isHeld(content, subscription, turn))
        .map(StartSubscription::bpmnProcessId)
        .toList();
  }

  static List<StartSubscription> startedBy(MessageContent content, Turn turn) {
    return turn.state()
        .startSubscriptions()
        .of(Trigger.MESSAGE, content.name(), content.tenantId());
  }

  static boolean isHeld(MessageContent content, StartSubscription subscription, Turn turn) {
    if (content.correlationKey().isEmpty()) return false;
    var subject =
        new Subject(content.tenantId(), subscription.bpmnProcessId(), content.correlationKey());
    return turn.state().startLocks().isHeld(subject);
  }

  static long start(
      long key,
      MessageContent content,
      StartSubscription waiting,
      InstanceDetails details,
      Turn turn) {
    StartSubscription subscription =
        waiting.rolledOut(details.businessId(), content.variables(), turn);
    long instanceKey = turn.nextKey();
    turn.append(new InstanceStarted(subscription.key(), subscription, key, content, instanceKey));
    TraceContext before = turn.continueTrace(content.trace());
    Elements.enterProcess(
        instanceKey,
        subscription.definition(),
        subscription.startEvent(),
        content.variables(),
        details,
        turn);
    turn.continueTrace(before);
    return instanceKey;
  }

  /// A process instance is about to end. If a message has started it, the next one may.
  public static void release(long processInstanceKey, Turn turn) {
    Subject held = turn.state().startLocks().heldBy(processInstanceKey);
    if (held == null) return;
    turn.append(new StartReleased(processInstanceKey));
    int slot = Homes.slotOf(held.correlationKey(), turn);
    int here = turn.state().partitionId();
    // A reservation is a copy, and is on this partition if its slot has returned since.
    boolean hasCopy =
        slot != Homes.NO_SLOT && turn.state().startLocks().keyOf(held, processInstanceKey) != 0;

    if (Homes.isHere(slot, here, turn) && !hasCopy)
      turn.then(new StartNext(held.bpmnProcessId(), held.correlationKey(), held.tenantId()));
    else
      Homes.deliver(
          slot, here, new MessageMoveCommand.ReleaseStartLock(held, processInstanceKey), turn);
  }

  /// @param afterKey of the last message whose business id was in use, 0 if none was tried
  static void startNext(Subject subject, long afterKey, Turn turn) {
    if (turn.state().startLocks().isHeld(subject)) return;
    Message next = null;
    StartSubscription by = null;
    for (StartSubscription subscription :
        turn.state().startSubscriptions().of(subject.bpmnProcessId(), subject.tenantId())) {
      if (subscription.trigger() != Trigger.MESSAGE) continue;
      Message first = oldest(subscription, subject, afterKey, turn);
      if (first != null && (next == null || first.rowKey() < next.rowKey())) {
        next = first;
        by = subscription;
      }
    }
    if (next == null) return;
    MessageContent content = next.content();
    if (UniqueIds.isGuarded(content.businessId(), turn))
      UniqueIds.claim(
          new MessageStart(
              next.key(),
              content,
              List.of(subject.bpmnProcessId()),
              MessageSubscriptions.NOBODY,
              true),
          turn);
    else start(next.key(), content, by, InstanceDetails.NONE.with(content.businessId()), turn);
  }

  private static Message oldest(
      StartSubscription subscription, Subject subject, long afterKey, Turn turn) {
    var address = new Address(subject.tenantId(), subscription.name(), subject.correlationKey());
    MessageTable messages = turn.state().messages();
    Message tried = afterKey == 0 ? null : messages.get(afterKey);
    // If a moved message has expired, its row is unknown, and older messages are tried again.
    long afterRowKey =
        tried != null
            ? tried.rowKey()
            : Routing.key(turn.state().partitionId(), Routing.counterOf(afterKey));
    return messages.oldest(address, subject.bpmnProcessId(), turn.causeMs(), afterRowKey);
  }
}
