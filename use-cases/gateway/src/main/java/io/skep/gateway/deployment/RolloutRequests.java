package io.skep.gateway.deployment;

import static java.util.concurrent.CompletableFuture.failedStage;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Sends the commands and queries of rollouts to the leader of partition 1.
record RolloutRequests(CommandGateway commands) {
  private static final long CONFIGURED_TIMEOUT = 0;

  static final Permit READ_PROCESS =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_DEFINITION);

  <T> CompletionStage<T> ask(PartitionRequest request, Class<T> type) {
    return commands.ask(request, CONFIGURED_TIMEOUT).thenApply(reply -> answerOf(reply, type));
  }

  /// Runs a command, and then reads its result. The permission to change includes seeing that.
  <T> CompletionStage<T> change(Command command, Supplier<CompletionStage<T>> status) {
    return ask(command, Answer.Done.class)
        .thenCompose(_ -> status.get().exceptionallyCompose(_ -> failedStage(withoutStatus())));
  }

  private <T> T answerOf(Reply reply, Class<T> type) {
    return switch (reply) {
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(Rejection rejection) -> throw rejected(rejection);
      case Reply.Answered(var answer) -> type.cast(answer);
    };
  }

  private static ReadingException withoutStatus() {
    String message =
        "The change was made, but the status could not be read afterwards. Request the status instead of repeating the change.";
    return new ReadingException(message, new Reply.Refused(Reply.Reason.TIMEOUT, message, -1));
  }

  static ReadingException rejected(Rejection rejection) {
    return new ReadingException(rejection.message(), new Reply.Answered(rejection));
  }
}
