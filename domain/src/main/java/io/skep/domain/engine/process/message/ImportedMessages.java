package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.message.MessageCommand.ImportMessage;
import io.skep.domain.engine.process.message.MessageEvent.MessageMigrated;
import io.skep.domain.engine.process.message.MessageEvent.MessagePublished;
import java.util.LinkedHashSet;

/// Buffers messages that are imported from another engine. It records which processes have already
/// received each message there, so that they do not receive it again.
final class ImportedMessages {
  private ImportedMessages() {}

  static void keep(ImportMessage command, Turn turn) {
    if (Messages.refusesBusinessId(command.businessId(), turn) || refusesTakers(command, turn))
      return;
    if (command.deadlineMs() <= turn.nowMs()) {
      turn.answer(new Answer.Done(0));
      return;
    }
    MessageContent content = contentOf(command, turn.nowMs());
    if (!content.messageId().isEmpty()
        && turn.state().messages().hasId(content.address(), content.messageId())) {
      turn.reject(
          Reason.ALREADY_EXISTS,
          "Expected to import a message with id '%s', but a message with that id is already buffered"
              .formatted(content.messageId()));
      return;
    }
    long key = turn.nextKey();
    turn.append(new MessagePublished(key, content));
    var takers = new LinkedHashSet<>(command.takers());
    for (String taker : takers) turn.append(new MessageMigrated(key, taker));
    turn.answer(new Answer.Done(key));
    for (MessageSubscription receiver : MessageQueues.receivers(content, turn))
      if (!takers.contains(receiver.waiting().bpmnProcessId()))
        MessageQueues.offer(receiver, key, content, MessageSubscriptions.NOBODY, turn);
  }

  private static boolean refusesTakers(ImportMessage command, Turn turn) {
    if (command.takers().size() <= ImportMessage.MAX_TAKERS) return false;
    turn.reject(
        Reason.INVALID_ARGUMENT,
        "Expected at most %d processes that have had a message, but there are %d"
            .formatted(ImportMessage.MAX_TAKERS, command.takers().size()));
    return true;
  }

  private static MessageContent contentOf(ImportMessage command, long nowMs) {
    return new MessageContent(
        command.name(),
        command.correlationKey(),
        command.deadlineMs() - nowMs,
        command.deadlineMs(),
        command.messageId(),
        command.variables(),
        command.tenantId(),
        command.businessId(),
        null);
  }
}
