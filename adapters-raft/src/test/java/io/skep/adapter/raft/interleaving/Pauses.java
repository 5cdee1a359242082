package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.RecordingReplica;
import java.util.Comparator;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/// Holds threads at randomly selected boundaries of [Hooks], until it is closed. It knows nothing
/// about what the code does there.
final class Pauses implements AutoCloseable {
  private static final int WATCH_MS = 30;

  private final Hooks hooks;
  private final long salt;
  private final Thread owner = Thread.currentThread();
  private final Set<String> held = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  Pauses(Hooks hooks, long salt) {
    this.hooks = hooks;
    this.salt = salt;
  }

  /// Watches the running threads, and returns one of the boundaries that they pass.
  String selectBusyBoundary() {
    Set<String> passed = ConcurrentHashMap.newKeySet();
    hooks.atBoundary(passed::add);
    RecordingReplica.pause(WATCH_MS);
    return passed.stream().min(Comparator.comparingDouble(this::rank)).orElse("");
  }

  /// Holds each thread that reaches the boundary from now on.
  void holdAllAt(String selected) {
    holdIf(selected::equals);
  }

  /// Holds the next threads that reach any selected boundary, which includes the rare ones.
  ///
  /// @param share of all boundaries that is selected, 0 to 1
  void holdNext(int threads, double share) {
    var left = new Semaphore(threads);
    holdIf(boundary -> rank(boundary) < share && left.tryAcquire());
  }

  private void holdIf(Predicate<String> isHeld) {
    hooks.atBoundary(
        boundary -> {
          if (Thread.currentThread() == owner || !isHeld.test(boundary)) return;
          held.add(boundary + " on " + Thread.currentThread().getName());
          released.join();
        });
  }

  /// The lowest ranks are selected. The places after an unlock are preferred, because what was
  /// checked under the lock can change there.
  private double rank(String boundary) {
    double rank = new SplittableRandom(salt + boundary.hashCode()).nextDouble();
    return boundary.endsWith(">unlocked") ? rank / 3 : rank;
  }

  @Override
  public void close() {
    hooks.atBoundary(_ -> {});
    released.complete(null);
  }

  @Override
  public String toString() {
    return held.toString();
  }
}
