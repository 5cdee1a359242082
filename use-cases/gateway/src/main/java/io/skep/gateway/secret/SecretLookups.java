package io.skep.gateway.secret;

import io.skep.port.out.Scheduler;
import io.skep.port.out.secret.SecretMetrics;
import io.skep.port.out.secret.SecretStore;
import io.skep.port.out.secret.SecretStoreException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads secrets from the store asynchronously. One thread reads, and only while there is work, so
/// a store that hangs blocks that thread and no event loop.
@Singleton
final class SecretLookups {
  /// After this time a lookup counts as a failure of the store.
  static final long PATIENCE_MS = 5_000;

  private final SecretStore store;
  private final Scheduler scheduler;
  private final SecretMetrics metrics;

  /// This field and the next are guarded by `this`.
  private final LinkedHashSet<Runnable> waiting = new LinkedHashSet<>();

  private boolean isReading;

  /// Identifies a secret.
  record Name(String tenantId, String name) {}

  /// The result of a lookup.
  sealed interface Found {}

  /// Not a record, which would show the text in `toString`.
  static final class Value implements Found {
    final String text;

    Value(String text) {
      this.text = text;
    }
  }

  /// @param isFailure whether the store could not be read; if not, it has no such secret
  record Absent(String problem, boolean isFailure) implements Found {}

  @Inject
  SecretLookups(SecretStore store, Scheduler scheduler, SecretMetrics metrics) {
    this.store = store;
    this.scheduler = scheduler;
    this.metrics = metrics;
  }

  /// Returns a result for each name, and never fails. Completes immediately if all values are
  /// cached.
  CompletableFuture<Map<Name, Found>> find(Set<Name> names) {
    var cached = new HashMap<Name, Found>();
    for (Name name : names)
      store
          .cached(name.tenantId(), name.name())
          .ifPresent(text -> cached.put(name, new Value(text)));
    if (cached.size() == names.size()) return CompletableFuture.completedFuture(cached);
    return later(() -> each(names, this::read))
        .exceptionally(
            e -> each(names, name -> cached.getOrDefault(name, new Absent(problemOf(e), true))));
  }

  /// The names of a tenant's secrets. Fails with a [SecretStoreException].
  CompletableFuture<List<String>> names(String tenantId) {
    return later(() -> store.names(tenantId));
  }

  private static Map<Name, Found> each(Set<Name> names, Function<Name, Found> find) {
    var found = new HashMap<Name, Found>();
    for (Name name : names) found.put(name, find.apply(name));
    return found;
  }

  private Found read(Name name) {
    try {
      return store
          .find(name.tenantId(), name.name())
          .<Found>map(Value::new)
          .orElseGet(() -> new Absent(store.whyMissing(name.name()), false));
    } catch (SecretStoreException e) {
      return new Absent(problemOf(e), true);
    }
  }

  /// Only the store's own messages are known to have no value and no path.
  private static String problemOf(Throwable failure) {
    return failure instanceof SecretStoreException
        ? String.valueOf(failure.getMessage())
        : "Expected to read the secret store, but an error occurred: "
            + failure.getClass().getSimpleName();
  }

  private <T> CompletableFuture<T> later(Supplier<T> read) {
    var result = new CompletableFuture<T>();
    Runnable task =
        () -> {
          try {
            result.complete(read.get());
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          }
        };
    Scheduler.Cancellable timer = scheduler.schedule(PATIENCE_MS, () -> giveUp(task, result));
    var _ = result.whenComplete((_, _) -> timer.cancel());
    if (add(task)) scheduler.runBlocking("secrets", this::drain);
    return result;
  }

  private void giveUp(Runnable task, CompletableFuture<?> result) {
    if (result.isDone()) return;
    synchronized (this) {
      waiting.remove(task);
    }
    metrics.secretStoreFailed();
    result.completeExceptionally(
        new SecretStoreException(
            "Expected the secret store to respond within %d ms, but it timed out"
                .formatted(PATIENCE_MS)));
  }

  /// @return whether a reader has to be started
  private synchronized boolean add(Runnable task) {
    waiting.add(task);
    boolean wasIdle = !isReading;
    isReading = true;
    return wasIdle;
  }

  private void drain() {
    for (Runnable task = next(); task != null; task = next()) task.run();
  }

  private synchronized @Nullable Runnable next() {
    isReading = !waiting.isEmpty();
    return isReading ? waiting.removeFirst() : null;
  }
}
