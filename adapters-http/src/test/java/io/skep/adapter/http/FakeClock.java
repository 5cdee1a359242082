package io.skep.adapter.http;

import io.skep.port.in.admin.ClusterClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// A clock that stays at 1970 until a test moves it. It answers on a separate thread.
final class FakeClock implements ClusterClock {
  private long nowMs;

  /// Why it must not be moved, `null` if it may.
  RuntimeException refusal;

  @Override
  public boolean isControlled() {
    return true;
  }

  @Override
  public CompletionStage<Long> nowMs() {
    return CompletableFuture.supplyAsync(() -> nowMs);
  }

  @Override
  public CompletionStage<Long> pin(long epochMs) {
    if (refusal != null) return CompletableFuture.failedStage(refusal);
    nowMs = epochMs;
    return nowMs();
  }

  @Override
  public CompletionStage<Long> add(long spanMs) {
    return pin(nowMs + spanMs);
  }

  @Override
  public CompletionStage<Long> reset() {
    return pin(0);
  }
}
