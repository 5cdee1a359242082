package io.skep.gateway.deployment;

import static java.util.concurrent.CompletableFuture.failedStage;

import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeRelease;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.QueryResult.RolloutsRead;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.rollout.ProcessRollouts;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reads and changes the rollouts on the leader of partition 1.
final class ProcessRolloutsUseCase implements ProcessRollouts {
  private static final Permit READ = RolloutRequests.READ_PROCESS;

  private final RolloutRequests requests;

  @Inject
  ProcessRolloutsUseCase(CommandGateway commands) {
    requests = new RolloutRequests(commands);
  }

  @Override
  public CompletionStage<List<ReleaseStatus>> list(TenantScope scope, @Nullable String tenantId) {
    Reach readable = scope.grants().reach(READ);
    List<String> tenantIds = tenantId == null ? scope.tenantIds() : List.of(tenantId);
    return requests
        .ask(query(tenantIds, ""), RolloutsRead.class)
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

  @Override
  public CompletionStage<ReleaseStatus> change(Command command) {
    var change = (ChangeRelease) command.itself();
    return requests.change(command, () -> read(change.tenantId(), change.bpmnProcessId()));
  }

  private CompletionStage<ReleaseStatus> read(String tenantId, String bpmnProcessId) {
    return requests
        .ask(query(List.of(tenantId), bpmnProcessId), RolloutsRead.class)
        .thenApply(
            read -> {
              if (read.processes().isEmpty()) throw notDeployed(bpmnProcessId);
              return read.processes().getFirst();
            });
  }

  private static ReadRollouts query(List<String> tenantIds, String bpmnProcessId) {

    return new ReadRollouts(tenantIds, bpmnProcessId, true);
  }

  private static ReadingException notDeployed(String bpmnProcessId) {
    return RolloutRequests.rejected(
        new Rejection(
            Rejection.Reason.NOT_FOUND, "Process '%s' is not deployed.".formatted(bpmnProcessId)));
  }
}
