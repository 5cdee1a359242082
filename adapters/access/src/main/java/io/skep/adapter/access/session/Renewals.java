package io.skep.adapter.access.session;

import io.skep.adapter.access.session.Session.Grant;
import io.skep.port.out.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Lets requests that renew the same grant share one call to the provider. Providers may take a
/// refresh token only once, and end the sign-in if it comes again.
final class Renewals {
  /// For a tab that was late, or an answer that was lost.
  private static final long KEPT_MS = 60_000;

  private final Clock clock;
  private final Map<String, Renewal> recent = new ConcurrentHashMap<>();

  private record Renewal(CompletableFuture<Grant> result, long atMs) {}

  Renewals(Clock clock) {
    this.clock = clock;
  }

  /// Waits for the result. A failure is not kept.
  Grant once(String sessionId, Grant former, Supplier<Grant> refresh) {
    long nowMs = clock.nowMs();
    recent.values().removeIf(one -> one.result().isDone() && nowMs - one.atMs() > KEPT_MS);
    String name = sessionId + " " + former.staleAtMs();
    var own = new Renewal(new CompletableFuture<>(), nowMs);
    Renewal other = recent.putIfAbsent(name, own);
    if (other != null) return await(other.result());
    try {
      own.result().complete(refresh.get());
    } catch (RuntimeException e) {
      recent.remove(name);
      own.result().completeExceptionally(e);
    }
    return await(own.result());
  }

  /// Throws the failure itself.
  static <T> T await(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
