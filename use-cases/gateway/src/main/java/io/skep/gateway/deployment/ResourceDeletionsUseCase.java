package io.skep.gateway.deployment;

import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.gateway.query.Instances;
import io.skep.gateway.query.ReadRule;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Counts the running instances of a version in the history, because the engine that deletes it
/// knows only those of its own partition.
final class ResourceDeletionsUseCase implements ResourceDeletions {
  private final Queries queries;

  private final GatewaySettings settings;

  @Inject
  ResourceDeletionsUseCase(Queries queries, GatewaySettings settings) {
    this.queries = queries;

    this.settings = settings;
  }

  @Override
  public Plan plan(long resourceKey, @Nullable Boolean rejectIfRunning, TenantScope scope) {
    Boolean rejects = rejectIfRunning == null ? settings.rejectIfRunning() : rejectIfRunning;
    if (Boolean.TRUE.equals(rejects))
      return new Plan(new DeleteResource(resourceKey), next -> ifUnused(resourceKey, scope, next));

    return new Plan(new DeleteResource(resourceKey, true), next -> next);
  }

  private CommandGateway ifUnused(long resourceKey, TenantScope scope, CommandGateway next) {
    return (command, timeoutMs, patienceMs, listener) ->
        requireUnused(resourceKey, scope)
            .whenComplete(
                (_, failure) -> {
                  if (failure == null) next.send(command, timeoutMs, patienceMs, listener);
                  else listener.onReply(ReadingException.replyOf(failure));
                });
  }

  /// Succeeds for the key of anything else, and for a version that the caller may not delete.
  private CompletionStage<Void> requireUnused(long resourceKey, TenantScope scope) {
    Reach deletable = scope.grants().reach(ResourceType.RESOURCE, PermissionType.DELETE_PROCESS);
    Condition running =
        Condition.all(
            PROCESS_DEFINITION_KEY.equalTo(resourceKey),
            Instances.RUNNING,
            ReadRule.within(deletable, PROCESS_DEFINITION_ID));
    var tally = new Tally(Entity.PROCESS_INSTANCE, running, List.of(PROCESS_DEFINITION_KEY), null);
    return queries
        .count(PermissionBypass.toFindTarget(scope), tally)
        .thenAccept(
            groups -> {
              long count = groups.stream().mapToLong(Tally.Group::count).sum();
              if (count == 0) return;
              String message =
                  "A version with running instances cannot be deleted, and this one has %d. Cancel or migrate them, or wait until they have finished"
                      .formatted(count);
              throw new ReadingException(
                  message,
                  new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, message)));
            });
  }
}
