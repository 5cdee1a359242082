package io.skep.spring.transaction;

import io.skep.spring.client.SkepException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/// The threads that send due commands and delete old ones, from start to stop.
///
/// Replicas share the work by claiming rows for a while. A claim only saves requests: if two
/// replicas send the same row, its idempotency key lets it run once.
final class Dispatcher {
  private static final Log LOG = LogFactory.getLog(Outbox.class);
  private static final long CLEANUP_INTERVAL_MS = 60_000;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);
  private static final int BATCH_ROWS = 100;

  private final Tables tables;
  private final Delivery delivery;
  private final OutboxSettings settings;
  private final Duration requestTimeout;
  private final Clock clock;
  private final Semaphore wakeUps = new Semaphore(0);
  private final Semaphore freeSenders;
  private final ExecutorService threads;
  private final AtomicBoolean isFailing = new AtomicBoolean();
  private volatile boolean isStopped;
  private long cleanedAtMs;

  Dispatcher(
      Tables tables,
      Delivery delivery,
      OutboxSettings settings,
      Duration requestTimeout,
      Clock clock) {
    this.tables = tables;
    this.delivery = delivery;
    this.settings = settings;
    this.requestTimeout = requestTimeout;
    this.clock = clock;
    freeSenders = new Semaphore(settings.senders());
    var factory = new CustomizableThreadFactory("skep-outbox-");
    factory.setDaemon(true);
    threads = Executors.newFixedThreadPool(settings.senders() + 1, factory);
  }

  void start() {
    threads.execute(this::run);
  }

  void wake() {
    wakeUps.release();
  }

  /// Briefly waits for the due commands, such as the results of the jobs that ended during the
  /// shutdown. Otherwise they would wait for the next start of the application.
  private void drain() {
    long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
    try {
      while (!isFailing.get() && System.nanoTime() - deadline < 0 && !tables.due(1).isEmpty())
        Thread.sleep(20);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      report(e);
    }
  }

  /// Lets running requests end, for at most the request timeout. The rest stays in the table.
  void stop() {
    drain();
    isStopped = true;
    wake();
    try {
      if (!threads.awaitTermination(requestTimeout.toMillis(), TimeUnit.MILLISECONDS))
        threads.shutdownNow();
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      while (!isStopped) {
        wakeUps.drainPermits();
        try {
          dispatch();
          cleanUp();
        } catch (RuntimeException e) {
          report(e);
        }
        if (!isStopped)
          wakeUps.tryAcquire(settings.pollInterval().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdown();
    }
  }

  private void dispatch() throws InterruptedException {
    for (Tables.Due due : tables.due(BATCH_ROWS)) {
      freeSenders.acquire();
      if (isStopped) return;
      threads.execute(() -> send(due));
    }
  }

  private void send(Tables.Due due) {
    try {
      Row row = tables.claim(due, requestTimeout.toMillis() * 3 / 2);
      if (row == null) return;
      delivery.attempt(row);
      if (isFailing.getAndSet(false)) LOG.info("The outbox is sending commands again");
      wake();
    } catch (RuntimeException e) {
      // No wake-up: while Skep or the database is down, one batch is tried in each poll interval.
      report(e);
    } finally {
      freeSenders.release();
    }
  }

  private void cleanUp() {
    long nowMs = clock.millis();
    if (Math.abs(nowMs - cleanedAtMs) < CLEANUP_INTERVAL_MS) return;
    if (tables.deleteSentBefore(nowMs - settings.retention().toMillis()) == 0) cleanedAtMs = nowMs;
    else wake();
  }

  private void report(RuntimeException failure) {
    String message = "The outbox cannot send commands, and keeps trying: " + failure.getMessage();
    if (isFailing.getAndSet(true)) LOG.debug(message, failure);
    else LOG.warn(message, failure instanceof SkepException ? null : failure);
  }
}
