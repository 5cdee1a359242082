package io.skep.partition.log;

import io.skep.port.in.LimitSettings;

/// How many commands may be in flight, as the time shows that they take.
///
/// Additive increase, multiplicative decrease, as TCP does it: while answers come in time and what
/// is in flight is near the limit, the limit rises by steps; if they are late, it falls to a part.
/// Commands are judged by the mean of some time and not one by one. A whole entry of the log is
/// late at once, and each of its commands would lower the limit for the same reason.
///
/// While answers come in time it is at least what the partition runs in that time. Wherever
/// something stands still for a moment, all that was due meanwhile comes at once afterwards, and is
/// answered in time as well: at 20,000 commands a second 50 ms are 1,000 of them.
public final class InFlightLimit {
  private static final long WINDOW_NANOS = 100_000_000;
  private static final int MIN_SAMPLES = 10;

  /// Steps from nothing to the initial limit.
  private static final int STEPS = 10;

  /// From here down, late answers lower the limit only if two thirds of it are used. Otherwise the
  /// cause is not the number of commands but, for example, a costly process, and other clients
  /// would be refused in vain.
  static final int MODEST = 250;

  private final LimitSettings settings;
  private final int step;
  private volatile int limit;
  private boolean begun;
  private long windowBegan;
  private long latencySum;
  private int samples;
  private int mostInFlight;

  public InFlightLimit(LimitSettings settings) {
    this.settings = settings;
    this.step = Math.max(1, settings.initial() / STEPS);
    this.limit = settings.initial();
  }

  public int current() {
    return limit;
  }

  /// A command was run. By one thread at a time.
  ///
  /// @param latencyNanos from its arrival until it was run
  /// @param inFlight as many were on their way, it included
  /// @param nowNanos never goes back
  void ran(long latencyNanos, int inFlight, long nowNanos) {
    if (settings.min() == settings.max()) return;
    if (!begun) {
      begun = true;
      windowBegan = nowNanos;
    }
    latencySum += latencyNanos;
    samples++;
    mostInFlight = Math.max(mostInFlight, inFlight);
    if (samples >= MIN_SAMPLES && nowNanos - windowBegan >= WINDOW_NANOS) adapt(nowNanos);
  }

  private void adapt(long nowNanos) {
    int now = limit;
    if (latencySum / samples > settings.latency().toNanos()) {
      int lower = Math.max(settings.min(), (int) (now * settings.backoffRatio()));
      limit = 3L * mostInFlight >= 2L * now ? lower : Math.max(lower, Math.min(now, MODEST));
    } else {
      // Nothing speaks for one more step as long as this limit is not needed.
      int next = mostInFlight * 2L >= now ? now + step : now;
      limit = (int) Math.min(settings.max(), Math.max(next, runInTime(nowNanos)));
    }
    windowBegan = nowNanos;
    latencySum = 0;
    samples = 0;
    mostInFlight = 0;
  }

  /// How many commands were run in the time that one may take.
  private long runInTime(long nowNanos) {
    return (long) ((double) samples * settings.latency().toNanos() / (nowNanos - windowBegan));
  }
}
