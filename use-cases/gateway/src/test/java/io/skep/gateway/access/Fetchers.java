package io.skep.gateway.access;

import io.skep.port.in.CommandGateway;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;

/// Fetchers that do everything in the calling thread.
public final class Fetchers {
  public static final Scheduler AT_ONCE =
      new Scheduler() {
        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void runBlocking(String name, Runnable task) {
          task.run();
        }
      };

  private static final OperatorLog NO_COMPLAINTS =
      new OperatorLog() {
        @Override
        public void info(String message) {}

        @Override
        public void warn(String message) {
          throw new AssertionError(message);
        }

        @Override
        public void error(String message, Throwable cause) {
          throw new AssertionError(message, cause);
        }
      };

  private Fetchers() {}

  record Heap(long maxBytes, long usedBytes) implements HeapMemory {}

  public static DirectoryFetcher of(CommandGateway leader) {
    return new DirectoryFetcher(leader, AT_ONCE, new Heap(1L << 30, 0), NO_COMPLAINTS);
  }
}
