package io.skep.camunda7.test;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.skep.camunda7.api.EngineApi;
import io.skep.spring.client.SkepClient;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/// Makes the broker's clock follow the engine's `ClockUtil`, which reports no changes and is
/// therefore polled. Thread-safe.
final class EngineClock implements AutoCloseable {
  private static final String CLOCK = "engine.impl.util.ClockUtil";
  private static final long INTERVAL_MS = 50;

  private final EngineApi api;
  private final SkepClient client;
  private final ScheduledExecutorService timer;

  /// Empty while the broker uses the system clock.
  private OptionalLong pinnedMs = OptionalLong.empty();

  EngineClock(EngineApi api, SkepClient client) {
    this.api = api;
    this.client = client;
    var threads = new CustomizableThreadFactory("skep-test-clock-");
    threads.setDaemon(true);
    timer = Executors.newSingleThreadScheduledExecutor(threads);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The task handles its failures.
  void start() {
    synchronize();
    timer.scheduleWithFixedDelay(this::follow, INTERVAL_MS, INTERVAL_MS, MILLISECONDS);
  }

  private void follow() {
    try {
      synchronize();
    } catch (RuntimeException e) {
      // The test's next call repeats this, and gets the exception.
      LoggerFactory.getLogger(EngineClock.class).debug("Cannot move the broker's clock", e);
    }
  }

  /// Sets the broker's clock to the engine's. A clock that runs with an offset is pinned again and
  /// again, because a pinned clock could only get an offset by way of the system time, where timers
  /// would fire early.
  synchronized void synchronize() {
    OptionalLong movedMs = movedMs();
    if (movedMs.equals(pinnedMs)) return;
    if (movedMs.isEmpty()) client.post("/v2/clock/reset", Map.of());
    else client.send("PUT", "/v2/clock", Map.of("timestamp", movedMs.getAsLong()), null);
    pinnedMs = movedMs;
  }

  /// Returns the engine's time, or nothing if it is the system time. A clock that has just been
  /// stopped differs from that only in the next millisecond.
  private OptionalLong movedMs() {
    long firstMs = 0;
    while (true) {
      long beforeMs = System.currentTimeMillis();
      long engineMs = now().toEpochMilli();
      long afterMs = System.currentTimeMillis();
      if (engineMs < beforeMs || engineMs > afterMs) return OptionalLong.of(engineMs);
      if (firstMs == 0) firstMs = engineMs;
      if (engineMs != firstMs) return OptionalLong.empty();
      LockSupport.parkNanos(1_000_000);
    }
  }

  @SuppressWarnings("JavaUtilDate")
  Instant now() {
    return Instant.ofEpochMilli(((Date) api.callStatic(CLOCK, "getCurrentTime")).getTime());
  }

  /// Returns both clocks to the system time.
  void reset() {
    api.callStatic(CLOCK, "resetClock");
    synchronize();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
