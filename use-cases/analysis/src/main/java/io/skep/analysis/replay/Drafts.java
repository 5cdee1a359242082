package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Runs the work on drafts on the threads of replays, within the limits of a replay.
public final class Drafts {
  private final Queries queries;
  private final Provider<ProcessReader> reader;
  private final ReplayThreads threads;
  private final LongSupplier nanoTime;

  @Inject
  Drafts(Queries queries, Provider<ProcessReader> reader, ReplayThreads threads) {
    this(queries, reader, threads, System::nanoTime);
  }

  Drafts(
      Queries queries,
      Provider<ProcessReader> reader,
      ReplayThreads threads,
      LongSupplier nanoTime) {
    this.queries = queries;
    this.reader = reader;
    this.threads = threads;
    this.nanoTime = nanoTime;
  }

  /// Fails with a [QueryRejectedException] if the work runs out of time or memory, and with a
  /// [ReadingException] if too much work is waiting.
  public <T> CompletionStage<T> compute(
      TenantScope scope, DraftFiles files, Function<Draft, T> work) {
    return threads.compute(onDraft(scope, files, work));
  }

  /// Like [#compute], but waits only for other checks.
  public <T> CompletionStage<T> check(
      TenantScope scope, DraftFiles files, Function<Draft, T> work) {
    return threads.check(onDraft(scope, files, work));
  }

  private <T> Function<Share, T> onDraft(
      TenantScope scope, DraftFiles files, Function<Draft, T> work) {
    return memory -> {
      var draft =
          new Draft(files, new HistoryReader(queries, scope, memory), reader.get(), nanoTime);
      try {
        // The client may have sent a newer draft while this one was waiting.
        draft.take(0);
        ChangedFiles.reserve(files.files(), memory);
        return work.apply(draft);
      } catch (Sandbox.OutOfRoom e) {
        throw tooCostly(e);
      } catch (NotReplayable _) {
        throw tooCostly(draft.tooLarge());
      }
    };
  }

  private static QueryRejectedException tooCostly(Sandbox.OutOfRoom cause) {
    return ChangedFiles.invalid(
        "Expected a draft within the limits of a replay, but " + cause.getMessage());
  }
}
