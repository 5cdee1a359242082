package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.port.in.query.ReadingException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Runs the replays of a gateway, one at a time, so that they never use more than one processor.
/// The checks of drafts take turns on a second thread, so that they do not wait for a replay.
///
/// Each is a platform thread, because a replay computes for seconds and would keep other virtual
/// threads from its carrier. It exists only while there is work.
@Singleton
final class ReplayThreads {
  private static final int MAX_WAITING = 4;

  private final Executor replays = oneThread("skep-replay");
  private final Executor checks = oneThread("skep-check");
  private final AnalysisMemory memory;

  @Inject
  ReplayThreads(AnalysisMemory memory) {
    this.memory = memory;
  }

  private static Executor oneThread(String name) {
    return new ThreadPoolExecutor(
        0,
        1,
        1,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(MAX_WAITING),
        Thread.ofPlatform().name(name).daemon().factory());
  }

  /// Fails with a [ReadingException] if too much work is waiting.
  <T> CompletionStage<T> compute(Function<Share, T> work) {
    return computeOn(replays, "replays", work);
  }

  /// Like [#compute], on the thread of the checks.
  <T> CompletionStage<T> check(Function<Share, T> work) {
    return computeOn(checks, "checks", work);
  }

  private <T> CompletionStage<T> computeOn(
      Executor executor, String what, Function<Share, T> work) {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            try (Share share = memory.open()) {
              return work.apply(share);
            }
          },
          executor);
    } catch (RejectedExecutionException _) {
      return CompletableFuture.failedStage(
          AnalysisMemory.busy("Too many %s are running".formatted(what)));
    }
  }
}
