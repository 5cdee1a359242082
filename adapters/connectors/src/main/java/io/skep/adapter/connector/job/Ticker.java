package io.skep.adapter.connector.job;

import io.skep.adapter.connector.http.RetryAfter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The time in which jobs wait for providers. Setting the machine's clock does not affect it.
interface Ticker {
  Ticker SYSTEM =
      new Ticker() {
        @Override
        public long nowMs() {
          return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void sleep(long ms) {
          RetryAfter.sleep(Duration.ofMillis(ms));
        }
      };

  /// Milliseconds since an arbitrary start.
  long nowMs();

  /// Waits on the calling thread.
  ///
  /// @throws io.skep.adapter.connector.core.StoppedException if the gateway stops meanwhile
  void sleep(long ms);
}
