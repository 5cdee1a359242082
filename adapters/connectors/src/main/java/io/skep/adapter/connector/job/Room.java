package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.StoppedException;
import java.util.concurrent.Semaphore;

/// One job's claim to memory for large values, of which the heap holds only a few. For one thread.
public final class Room implements AutoCloseable {
  /// So much each job may hold without asking.
  public static final int SMALL_BYTES = 64 << 10;

  private final Semaphore places;
  private boolean isTaken;

  Room(Semaphore places) {
    this.places = places;
  }

  /// Waits, if need be, until a value of so many bytes may be held to the end of the job.
  public void claim(long bytes) {
    if (isTaken || bytes <= SMALL_BYTES) return;
    try {
      places.acquire();
      isTaken = true;
    } catch (InterruptedException _) {
      throw StoppedException.ofInterrupt();
    }
  }

  @Override
  public void close() {
    if (isTaken) places.release();
    isTaken = false;
  }
}
