package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Derives the inputs of single process instances from the history.
public final class Recordings {
  private final Queries queries;
  private final Provider<ProcessReader> reader;
  private final ReplayThreads threads;

  @Inject
  Recordings(Queries queries, Provider<ProcessReader> reader, ReplayThreads threads) {
    this.queries = queries;
    this.reader = reader;
    this.threads = threads;
  }

  /// Reads with the caller's permissions and masks. The caller must be allowed to read the
  /// instance, those that it called, and their definitions.
  ///
  /// Fails as [Queries#one] does, and with a [QueryRejectedException] if the instance has not ended
  /// or its inputs cannot be derived.
  public CompletionStage<Recording> of(TenantScope scope, long processInstanceKey) {
    return map(scope, processInstanceKey, (recording, _, _) -> recording);
  }

  /// Work with a recording on the replay thread.
  interface Use<T> {
    T apply(Recording recording, ModelSet models, Share memory);
  }

  /// As [#of], and passes the recording with its models to a function on the replay thread.
  <T> CompletionStage<T> map(TenantScope scope, long key, Use<T> use) {
    return threads.compute(memory -> read(new Searches(queries, scope), key, use, memory));
  }

  private <T> T read(Searches searches, long key, Use<T> use, Share memory) {
    Hit instance = searches.one(Entity.PROCESS_INSTANCE, key);
    if (ProcessInstanceFields.END_DATE.of(instance) == null)
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_STATE,
          "Expected process instance %d to have ended, but it is still running".formatted(key));
    try {
      Past past = PastReader.read(searches, List.of(instance), memory.part()).getFirst();
      var library = new ModelLibrary(searches, reader.get(), ChangedFiles.NONE, memory.part());
      Recording recording =
          Reconstruction.of(past, library, Allowance.fromNow(searches.scope().masked(), memory));
      return use.apply(recording, library.originalOf(past), memory);
    } catch (NotReplayable e) {
      NotReplayable reason =
          e.obstacle() == Obstacle.NOT_REPRODUCED
              ? Interventions.of(searches, List.of(key)).getOrDefault(key, e)
              : e;
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_STATE,
          "Expected to find the inputs of process instance %d in the history, but that is not possible (%s). %s"
              .formatted(key, reason.obstacle(), reason.description()));
    }
  }
}
