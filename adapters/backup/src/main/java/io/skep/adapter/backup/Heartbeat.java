package io.skep.adapter.backup;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a task at a fixed interval until it is closed, to show that a backup is still in progress.
final class Heartbeat implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Heartbeat.class);
  private static final long PERIOD_MS = 15_000;

  private final Beat beat;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /// One sign of life.
  @FunctionalInterface
  interface Beat {
    void tell() throws IOException;
  }

  /// The first beat comes after one period: some stores refuse two writes of a name in a second.
  Heartbeat(Beat beat) {
    this.beat = beat;
    thread = Thread.startVirtualThread(this::run);
  }

  private void run() {
    try {
      while (!closed.await(PERIOD_MS, TimeUnit.MILLISECONDS)) {
        try {
          beat.tell();
        } catch (IOException | RuntimeException e) {
          LOG.warn("Could not write the heartbeat of a running backup: {}", e.toString());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
