package io.skep.gateway.deployment;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeDeployment;
import io.skep.domain.engine.process.deployment.rollout.StagingPolicy;
import io.skep.domain.protocol.PartitionQuery.ReadReleases;
import io.skep.domain.protocol.QueryResult.ReleasesRead;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.rollout.Releases;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads and changes releases and staging policies on the leader of partition 1.
final class ReleasesUseCase implements Releases {
  private static final Permit READ_DECISIONS =
      new Permit(ResourceType.DECISION_REQUIREMENTS_DEFINITION, PermissionType.READ);
  private static final Permit READ_FILE = new Permit(ResourceType.RESOURCE, PermissionType.READ);

  private final RolloutRequests requests;

  @Inject
  ReleasesUseCase(CommandGateway commands) {
    requests = new RolloutRequests(commands);
  }

  @Override
  public CompletionStage<Listing> list(TenantScope scope, @Nullable String tenantId) {
    return readAll(scope, tenantId)
        .thenApply(
            read -> {
              var items = new ArrayList<DeploymentStatus>();
              int room = DeploymentStatus.MAX_LISTED;
              for (DeploymentStatus each : read.releases())
                if ((each.rollout() != null || room-- > 0) && mayRead(scope, each)) items.add(each);
              return new Listing(items, room < 0);
            });
  }

  @Override
  public CompletionStage<DeploymentStatus> status(TenantScope scope, long deploymentKey) {
    return read(deploymentKey, each -> mayRead(scope, each));
  }

  @Override
  public CompletionStage<DeploymentStatus> change(Command command) {
    long key = ((ChangeDeployment) command.itself()).deploymentKey();
    return requests.change(command, () -> read(key, _ -> true));
  }

  @Override
  public CompletionStage<List<StagingPolicy>> policies(
      TenantScope scope, @Nullable String tenantId) {
    Reach readable = scope.grants().reach(RolloutRequests.READ_PROCESS);
    return readAll(scope, tenantId)
        .thenApply(
            read ->
                read.policies().stream()
                    .filter(each -> tenantId == null || each.tenantId().equals(tenantId))
                    .filter(each -> scope.sees(each.tenantId()))
                    .filter(each -> mayDeploy(scope) || readable.has(each.bpmnProcessId()))
                    .toList());
  }

  @Override
  public CompletionStage<?> setPolicy(Command command) {
    return requests.ask(command, Answer.Done.class);
  }

  private CompletionStage<ReleasesRead> readAll(TenantScope scope, @Nullable String tenantId) {
    List<String> tenantIds = tenantId == null ? scope.tenantIds() : List.of(tenantId);
    return requests.ask(new ReadReleases(tenantIds, -1), ReleasesRead.class);
  }

  private CompletionStage<DeploymentStatus> read(long key, Predicate<DeploymentStatus> isVisible) {
    return requests
        .ask(new ReadReleases(List.of(), Math.max(0, key)), ReleasesRead.class)
        .thenApply(
            read ->
                read.releases().stream()
                    .filter(isVisible)
                    .findFirst()
                    .orElseThrow(() -> RolloutRequests.rejected(DeploymentStatus.notFound(key))));
  }

  private static boolean mayRead(TenantScope scope, DeploymentStatus status) {
    if (!scope.sees(status.tenantId())) return false;
    if (mayDeploy(scope)) return true;
    List<ReleaseMember> all =
        status.members().stream().map(DeploymentStatus.Member::version).toList();
    boolean hasProcess = all.getFirst().isProcess();
    return all.stream()
        .filter(each -> each.isProcess() || !hasProcess)
        .allMatch(each -> scope.grants().reach(permitOf(each)).has(each.id()));
  }

  private static boolean mayDeploy(TenantScope scope) {
    return scope.grants().reach(CommandPermits.DEPLOY).isAll();
  }

  private static Permit permitOf(ReleaseMember member) {
    if (member.isProcess()) return RolloutRequests.READ_PROCESS;
    return member.kind() == ResourceKind.DECISION_REQUIREMENTS ? READ_DECISIONS : READ_FILE;
  }
}
