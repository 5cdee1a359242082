package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.message.CorrelationCommand.AnswerAwaited;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageEvent.MessagePublished;
import io.skep.domain.engine.process.queue.Lags;
import java.util.List;

/// Correlates messages whose sender waits for the result. Instances of several processes may take
/// the same message; the response names the first of them.
public final class Correlations {
  private Correlations() {}

  public static void process(CorrelationCommand command, Turn turn) {
    switch (command) {
      case CorrelateAtOnce correlate -> correlate(correlate, turn);
      case CorrelateAwaited(
              long key,
              long messageKey,
              var variables,
              long request,
              var trace,
              int slot) ->
          ProcessSubscriptions.correlate(key, messageKey, variables, trace, request, slot, turn);
      case AnswerAwaited answer -> answer(answer, turn);
    }
  }

  /// The ids of the processes whose instances would take a message.
  private static List<String> waiting(CorrelateAtOnce command, Turn turn) {
    return MessageQueues.receivers(contentOf(command, turn), turn).stream()
        .map(subscription -> subscription.waiting().bpmnProcessId())
        .toList();
  }

  /// The IDs of the processes that a message would start, except those whose instances take it.
  private static List<String> started(CorrelateAtOnce command, Turn turn) {
    if (command.skipsStartEvents()) return List.of();
    List<String> waiting = waiting(command, turn);
    return Messages.started(contentOf(command, turn), turn).stream()
        .filter(id -> !waiting.contains(id))
        .toList();
  }

  private static MessageContent contentOf(CorrelateAtOnce command, Turn turn) {
    return new MessageContent(
        command.name(),
        command.correlationKey(),
        0,
        turn.nowMs(),
        "",
        command.variables(),
        command.tenantId(),
        command.businessId(),
        turn.traceParent());
  }

  private static void correlate(CorrelateAtOnce command, Turn turn) {
    if (Messages.refusesBusinessId(command.businessId(), turn)) return;
    MessageContent content = contentOf(command, turn);
    List<MessageSubscription> waiting = MessageQueues.receivers(content, turn);
    if (MessageQueues.refuses(waiting, content, turn)) return;
    if (waiting.isEmpty() && started(command, turn).isEmpty()) {
      if (!RetainedMessages.refusesCorrelation(content, turn))
        turn.reject(Reason.NOT_FOUND, problemOf(content.address(), content.businessId()));
      return;
    }
    long key = turn.nextKey();
    turn.append(new MessagePublished(key, content));
    long request = turn.request();
    // The receiver may be stopped, and would answer only after its earlier causes.
    if (!waiting.isEmpty()
        && Lags.of(turn.state()).awaitMessageForLong(command.tenantId(), command.name())) {
      long instanceKey = waiting.getFirst().waiting().processInstanceKey();
      turn.answer(new MessageTaken(key, instanceKey, command.tenantId()));
      request = MessageSubscriptions.NOBODY;
    } else if (!waiting.isEmpty()) turn.answerLater();
    for (MessageSubscription each : waiting) {
      MessageQueues.offer(each, key, content, request, turn);
      request = MessageSubscriptions.NOBODY;
    }
    if (!command.skipsStartEvents()) {
      long started = Messages.start(key, content, request, turn);
      if (started == Messages.CLAIMING) turn.answerLater();
      else if (waiting.isEmpty()) turn.answer(new MessageTaken(key, started, command.tenantId()));
    }
    RetainedMessages.expire(key, content, turn);
  }

  static String problemOf(Address address, String businessId) {
    if (!businessId.isEmpty())
      return "Expected to find subscription for message with name '%s', correlation key '%s' and business id '%s', but none was found."
          .formatted(address.messageName(), address.correlationKey(), businessId);
    return "Expected to find subscription for message with name '%s' and correlation key '%s', but none was found."
        .formatted(address.messageName(), address.correlationKey());
  }

  static void answer(AnswerAwaited answer, Turn turn) {
    long key = answer.subscriptionKey();
    long messageKey = answer.messageKey();
    MessageSubscription subscription = turn.state().messageSubscriptions().get(key);
    if (subscription == null || subscription.messageKey() != messageKey) {
      if (answer.accepted()) MessageSubscriptions.acceptLost(key, turn);
      return;
    }
    Waiting waiting = subscription.waiting();
    String businessId = subscription.isNarrowed ? waiting.businessId() : "";
    if (answer.accepted()) {
      MessageSubscriptions.accept(key, messageKey, turn);
      MovedMessages.reply(
          messageKey,
          answer.request(),
          new MessageTaken(messageKey, waiting.processInstanceKey(), waiting.address().tenantId()),
          turn);
    } else if (!MessageSubscriptions.reject(key, messageKey, answer.request(), turn)) {
      // The subscription ended while the message was in transit.
      MovedMessages.reply(
          messageKey,
          answer.request(),
          new Rejection(Reason.NOT_FOUND, problemOf(waiting.address(), businessId)),
          turn);
    }
  }

  /// Checks the processes that a message continues or starts.
  static void checkPermissions(PermissionGate gate, CorrelateAtOnce command) {
    gate.needAll(CommandPermits.UPDATE_INSTANCE, waiting(command, gate.turn()));
    gate.needAll(CommandPermits.CREATE_INSTANCE, started(command, gate.turn()));
  }
}
