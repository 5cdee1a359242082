package io.skep.gateway.batch;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.OutdatedJobs;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Previews a batch operation by sending a dry run for each item, a few at a time, so that other
/// clients are served in between.
final class BatchDryRunsUseCase implements BatchDryRuns {
  private static final long CONFIGURED_TIMEOUT = 0;
  static final int AT_ONCE = 32;

  /// A dry run changes nothing, so it is retried whenever its answer is missing.
  private static final int ATTEMPTS = 3;

  private static final long PAUSE_MS = 250;

  private final CommandGateway gateway;
  private final Scheduler scheduler;
  private final OutdatedJobs outdatedJobs;

  @Inject
  BatchDryRunsUseCase(CommandGateway gateway, Scheduler scheduler, OutdatedJobs outdatedJobs) {
    this.gateway = gateway;
    this.scheduler = scheduler;
    this.outdatedJobs = outdatedJobs;
  }

  @Override
  public CompletionStage<Summary> tryOut(BatchWork work, List<BatchItem> items, TenantScope scope) {
    var counts = new DryRunCounts();
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (int from = 0; from < items.size(); from += AT_ONCE) {
      List<BatchItem> some = items.subList(from, Math.min(items.size(), from + AT_ONCE));
      done = done.thenCompose(_ -> tryOut(work, some, scope, counts));
    }
    return done.thenCompose(_ -> outdatedJobs.withWorkers(counts.outdatedJobs()))
        .thenApply(counts::summary);
  }

  private CompletableFuture<Void> tryOut(
      BatchWork work, List<BatchItem> some, TenantScope scope, DryRunCounts counts) {
    List<CompletableFuture<Answer>> answers =
        some.stream()
            .map(item -> new DryRun(work.changeOf(item.processInstanceKey())))
            .map(dryRun -> ask(scope.restrict(dryRun)))
            .toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenRun(
            () -> {
              for (int i = 0; i < some.size(); i++)
                counts.add(some.get(i).processInstanceKey(), answers.get(i).join());
            });
  }

  /// Sends a command that changes nothing.
  CompletableFuture<Answer> ask(Command command) {
    return ask(command, ATTEMPTS);
  }

  private CompletableFuture<Answer> ask(Command command, int attempts) {
    CompletableFuture<Reply> reply = gateway.ask(command, CONFIGURED_TIMEOUT);
    return reply.thenCompose(
        told ->
            switch (told) {
              case Reply.Answered answered -> CompletableFuture.completedFuture(answered.answer());
              case Reply.Refused refused when attempts == 1 ->
                  throw new ReadingException(refused.message(), refused);
              case Reply.Refused _ -> pause().thenCompose(_ -> ask(command, attempts - 1));
            });
  }

  private CompletableFuture<Void> pause() {
    var paused = new CompletableFuture<Void>();
    scheduler.schedule(PAUSE_MS, () -> paused.complete(null));
    return paused;
  }
}
