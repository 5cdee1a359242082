package io.skep.gateway.deployment;

import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_KEY;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.gateway.query.Instances;
import io.skep.gateway.query.ReadRule;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.VersionUse;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Counts the running instances of a version in the history.
final class VersionUseUseCase implements VersionUse {
  private final Queries queries;

  @Inject
  VersionUseUseCase(Queries queries) {
    this.queries = queries;
  }

  @Override
  public CompletionStage<Void> requireUnused(long resourceKey, TenantScope scope) {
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
