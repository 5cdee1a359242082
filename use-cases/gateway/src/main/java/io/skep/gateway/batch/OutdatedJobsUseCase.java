package io.skep.gateway.batch;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import io.skep.domain.protocol.Poller;
import io.skep.port.in.OutdatedJobs;
import io.skep.port.in.query.Workers;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// Looks up the workers of outdated jobs.
final class OutdatedJobsUseCase implements OutdatedJobs {
  private static final Comparator<Group> STUCK_FIRST =
      Comparator.comparing(Group::hasWorker)
          .thenComparingLong(group -> -group.count())
          .thenComparing(group -> group.job().type())
          .thenComparing(group -> group.job().targetType());

  private final Workers workers;

  @Inject
  OutdatedJobsUseCase(Workers workers) {
    this.workers = workers;
  }

  @Override
  public CompletionStage<List<Group>> withWorkers(Map<OutdatedJob, Long> counts) {
    if (counts.isEmpty()) return completedFuture(List.of());
    // A migration has one target, and accepts only instances of the target's tenant.
    String tenantId = counts.keySet().iterator().next().tenantId();
    return workers
        .askedFor(tenantId.isEmpty() ? Tenants.DEFAULT : tenantId)
        .thenApply(
            asked ->
                counts.entrySet().stream()
                    .map(
                        each ->
                            new Group(
                                each.getKey(),
                                each.getValue(),
                                asked.contains(Poller.cut(each.getKey().type()))))
                    .sorted(STUCK_FIRST)
                    .limit(MAX_TYPES)
                    .toList());
  }
}
