package io.skep.e2e;

import io.skep.harness.SkepProcess;
import java.util.concurrent.ThreadLocalRandom;

/// Slows down the clients that run beside a test. Without pauses they take all processor time that
/// they can get: a starting JVM, which works on one thread, then needs much longer, and the
/// requests of other tests time out.
final class Pace {
  private static final int LONGEST_PAUSE_MS = 80;
  private static final int PAUSE_DURING_START_MS = 500;

  private Pace() {}

  /// Pauses between two requests of one client. The pauses are random, so that the requests of
  /// several clients overlap and a fault finds some of them in flight.
  static void pause() {
    SkepProcess.pause(
        SkepProcess.isAnyStarting()
            ? PAUSE_DURING_START_MS
            : ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MS));
  }
}
