package io.skep.spring.transaction;

import io.skep.spring.client.SkepException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/// The threads that send due commands and delete old ones, from start to stop.
///
/// Replicas share the work by claiming rows for a while. A claim only saves requests: if two
/// replicas send the same row, its idempotency key lets it run once.
///
/// First attempts and repeats are read separately, and repeats get at most half of the senders. So
/// neither waiting messages nor a partition without a leader hold up new commands.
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
  private final Queue untried;
  private final Queue repeats;
  private final Semaphore freeSenders;
  private final ExecutorService threads;
  private final AtomicBoolean isFailing = new AtomicBoolean();
  private volatile boolean isStopped;
  private long cleanedAtMs;

  /// The rows that one thread reads.
  ///
  /// @param share how many more of the senders these rows may use
  private record Queue(IntFunction<List<Tables.Due>> rows, Semaphore share, Semaphore wakeUps) {
    Queue(IntFunction<List<Tables.Due>> rows, int senders) {
      this(rows, new Semaphore(senders), new Semaphore(0));
    }
  }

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
    freeSenders = new Semaphore(settings.senders(), true);
    untried = new Queue(tables::untried, settings.senders());
    repeats = new Queue(tables::repeats, Math.max(1, settings.senders() / 2));
    var factory = new CustomizableThreadFactory("skep-outbox-");
    factory.setDaemon(true);
    threads = Executors.newFixedThreadPool(settings.senders() + 2, factory);
  }

  void start() {
    threads.execute(() -> run(untried, () -> {}));
    threads.execute(() -> run(repeats, this::cleanUp));
  }

  void wake() {
    untried.wakeUps().release();
    repeats.wakeUps().release();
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
    synchronized (this) {
      isStopped = true;
    }
    wake();
    try {
      if (!threads.awaitTermination(requestTimeout.toMillis(), TimeUnit.MILLISECONDS))
        threads.shutdownNow();
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  private void run(Queue queue, Runnable housekeeping) {
    try {
      while (!isStopped) {
        queue.wakeUps().drainPermits();
        try {
          dispatch(queue);
          housekeeping.run();
        } catch (RuntimeException e) {
          report(e);
        }
        if (!isStopped)
          queue.wakeUps().tryAcquire(settings.pollInterval().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdown();
    }
  }

  private void dispatch(Queue queue) throws InterruptedException {
    for (Tables.Due due : queue.rows().apply(BATCH_ROWS)) {
      queue.share().acquire();
      freeSenders.acquire();
      synchronized (this) {
        if (isStopped) {
          freeSenders.release();
          return;
        }
        threads.execute(() -> send(due, queue));
      }
    }
  }

  private void send(Tables.Due due, Queue queue) {
    try {
      Row row = tables.claim(due, requestTimeout.toMillis() * 3 / 2);
      if (row == null) return;
      boolean freesOthers = delivery.attempt(row);
      if (isFailing.getAndSet(false)) LOG.info("The outbox is sending commands again");
      if (freesOthers) wake();
      else queue.wakeUps().release();
    } catch (RuntimeException e) {
      // No wake-up: while Skep or the database is down, one batch is tried in each poll interval.
      report(e);
    } finally {
      freeSenders.release();
      queue.share().release();
    }
  }

  private void cleanUp() {
    long nowMs = clock.millis();
    if (Math.abs(nowMs - cleanedAtMs) < CLEANUP_INTERVAL_MS) return;
    if (tables.deleteSentBefore(nowMs - settings.retention().toMillis()) == 0) cleanedAtMs = nowMs;
    else repeats.wakeUps().release();
  }

  private void report(RuntimeException failure) {
    String message = "The outbox cannot send commands, and keeps trying: " + failure.getMessage();
    if (isFailing.getAndSet(true)) LOG.debug(message, failure);
    else LOG.warn(message, failure instanceof SkepException ? null : failure);
  }
}
