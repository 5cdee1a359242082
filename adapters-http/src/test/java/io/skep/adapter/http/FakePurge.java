package io.skep.adapter.http;

import io.skep.port.in.admin.ClusterPurge;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// A purge that counts its calls.
final class FakePurge implements ClusterPurge {
  private long count;

  @Override
  public CompletionStage<Long> purge() {
    return CompletableFuture.supplyAsync(() -> ++count);
  }

  @Override
  public CompletionStage<Void> tryOut() {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public long lastCompletedChangeId() {
    return count;
  }

  @Override
  public long lastCompletedAtMs() {
    return count == 0 ? 0 : System.currentTimeMillis();
  }
}
