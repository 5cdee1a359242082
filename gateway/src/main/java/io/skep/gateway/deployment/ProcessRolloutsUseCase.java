package io.skep.gateway.deployment;

import static java.util.concurrent.CompletableFuture.failedStage;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeRelease;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.RolloutsRead;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.rollout.ProcessRollouts;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reads and changes the rollouts on the leader of partition 1.
final class ProcessRolloutsUseCase implements ProcessRollouts {
  private static final long CONFIGURED_TIMEOUT = 0;
  private static final Rejection UNTIL_UPGRADED = Rejection.untilUpgraded("you use rollouts");
  private static final Permit READ =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_DEFINITION);

  private final CommandGateway commands;

  @Inject
  ProcessRolloutsUseCase(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public CompletionStage<List<ReleaseStatus>> list(TenantScope scope, @Nullable String tenantId) {
    Reach readable = scope.grants().reach(READ);
    List<String> tenantIds = tenantId == null ? scope.tenantIds() : List.of(tenantId);
    return ask(new ReadRollouts(tenantIds, ""), RolloutsRead.class)
        .thenApply(
            read ->
                read.processes().stream()
                    .filter(each -> scope.sees(each.tenantId()))
                    .filter(each -> readable.has(each.bpmnProcessId()))
                    .sorted(
                        Comparator.comparing(ReleaseStatus::bpmnProcessId)
                            .thenComparing(ReleaseStatus::tenantId))
                    .toList());
  }

  @Override
  public CompletionStage<ReleaseStatus> status(
      TenantScope scope, String tenantId, String bpmnProcessId) {
    if (!scope.grants().reach(READ).has(bpmnProcessId))
      return failedStage(
          new ReadForbiddenException(List.of(READ), "process '%s'".formatted(bpmnProcessId)));
    // An empty ID would ask for all processes.
    if (bpmnProcessId.isEmpty() || !scope.sees(tenantId))
      return failedStage(notDeployed(bpmnProcessId));
    return read(tenantId, bpmnProcessId);
  }

  /// The permission to change the versions of a process includes seeing the result.
  @Override
  public CompletionStage<ReleaseStatus> change(Command command) {
    var change = (ChangeRelease) command.itself();
    return ask(command, Answer.Done.class)
        .thenCompose(
            _ ->
                read(change.tenantId(), change.bpmnProcessId())
                    .exceptionallyCompose(_ -> failedStage(changedWithoutStatus())));
  }

  private CompletionStage<ReleaseStatus> read(String tenantId, String bpmnProcessId) {
    return ask(new ReadRollouts(List.of(tenantId), bpmnProcessId), RolloutsRead.class)
        .thenApply(
            read -> {
              if (read.processes().isEmpty()) throw notDeployed(bpmnProcessId);
              return read.processes().getFirst();
            });
  }

  private <T> CompletionStage<T> ask(PartitionRequest request, Class<T> type) {
    if (!commands.supports(Feature.ROLLOUTS)) return failedStage(rejected(UNTIL_UPGRADED));
    return commands.ask(request, CONFIGURED_TIMEOUT).thenApply(reply -> answerOf(reply, type));
  }

  private static <T> T answerOf(Reply reply, Class<T> type) {
    return switch (reply) {
      // The leader is older, and this gateway has not learned its version yet.
      case Reply.Refused refused when refused.reason() == Reply.Reason.MALFORMED ->
          throw rejected(UNTIL_UPGRADED);
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(Rejection rejection) -> throw rejected(rejection);
      case Reply.Answered(var answer) -> type.cast(answer);
    };
  }

  private static ReadingException changedWithoutStatus() {
    String message =
        "The change was made, but the status could not be read afterwards. Request the status instead of repeating the change.";
    return new ReadingException(message, new Reply.Refused(Reply.Reason.TIMEOUT, message, -1));
  }

  private static ReadingException notDeployed(String bpmnProcessId) {
    return rejected(
        new Rejection(
            Rejection.Reason.NOT_FOUND, "Process '%s' is not deployed.".formatted(bpmnProcessId)));
  }

  private static ReadingException rejected(Rejection rejection) {
    return new ReadingException(rejection.message(), new Reply.Answered(rejection));
  }
}
