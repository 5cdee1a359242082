package io.skep.analysis.replay;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceReplays;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.concurrent.CompletionStage;

/// Replays each page on the replay thread. It keeps nothing between pages.
final class InstanceReplaysUseCase implements InstanceReplays {
  private final Queries queries;
  private final Provider<ProcessReader> reader;
  private final ReplayThreads threads;

  @Inject
  InstanceReplaysUseCase(Queries queries, Provider<ProcessReader> reader, ReplayThreads threads) {
    this.queries = queries;
    this.reader = reader;
    this.threads = threads;
  }

  @Override
  public CompletionStage<Result> replay(TenantScope scope, Request request) {
    return threads.compute(
        memory ->
            new PageReplay(new HistoryReader(queries, scope, memory), reader.get(), request).run());
  }
}
