package io.skep.camunda7.services;

import io.skep.spring.transaction.Inbox;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The instance that the current thread has last changed.
///
/// Camunda 7 returns from a call when the instance has reached its next wait states, and code
/// relies on that when it then reads the instance. Such a read therefore waits for a while.
record LastWrite(@Nullable String instanceId, @Nullable String businessId, long atNanos) {
  private static final long WAIT_NANOS = 5_000_000_000L;
  private static final ThreadLocal<LastWrite> LAST = new ThreadLocal<>();

  static void remember(@Nullable String instanceId, @Nullable String businessId) {
    if (Inbox.isRunningJob()) LAST.remove();
    else LAST.set(new LastWrite(instanceId, businessId, System.nanoTime()));
  }

  /// Waits until this thread's commands have been answered. If the last one concerned this instance
  /// or business ID, also waits until the instance has no jobs, for five seconds from the command.
  static void settle(Cluster cluster, @Nullable String instanceId, @Nullable String businessId) {
    cluster.outbox.catchUp();
    LastWrite last = LAST.get();
    // A job would wait for itself, and uncommitted commands have had no effect yet.
    if (last == null || Inbox.isRunningJob() || !cluster.outbox.uncommitted().isEmpty()) return;
    Map<String, Object> jobs;
    if (instanceId != null && instanceId.equals(last.instanceId)) {
      String key = last.isRecent() ? cluster.keyOf(instanceId) : null;
      if (key == null) return;
      jobs = jobsOf(List.of(key));
    } else if (businessId != null && businessId.equals(last.businessId)) {
      jobs = Map.of("businessId", businessId, "state", "CREATED");
    } else return;
    try {
      while (last.isRecent() && cluster.first("jobs", jobs) != null) Thread.sleep(25);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    LAST.remove();
  }

  private static Map<String, Object> jobsOf(List<String> instanceKeys) {
    return Map.of("$or", inOrBelow(instanceKeys), "state", "CREATED");
  }

  /// Returns alternatives that match the items of these instances and of those that they call.
  static List<Map<String, ?>> inOrBelow(Collection<String> instanceKeys) {
    Map<String, ?> keys = Map.of("$in", instanceKeys);
    return List.of(Map.of("processInstanceKey", keys), Map.of("rootProcessInstanceKey", keys));
  }

  private boolean isRecent() {
    return System.nanoTime() - atNanos < WAIT_NANOS;
  }
}
