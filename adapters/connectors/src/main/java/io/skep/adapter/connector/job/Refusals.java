package io.skep.adapter.connector.job;

import io.skep.port.out.ProviderPauses;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What a gateway remembers of temporary refusals: the pause of each credential, and how long each
/// job has waited. It shares the pauses with the other gateways. In memory only; the entries that
/// were used longest ago are dropped first. Thread-safe.
final class Refusals {
  private static final int MOST_PAUSES = 10_000;
  private static final int MOST_WAITS = 50_000;

  private final Map<String, Pause> pauses = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Long, Wait> waits = new LinkedHashMap<>(16, 0.75f, true);

  private final Supplier<ProviderPauses> shared;

  /// @param shared is asked each time, because the membership may start after the connectors
  Refusals(Supplier<ProviderPauses> shared) {
    this.shared = shared;
  }

  /// A time in which a credential is not used.
  ///
  /// @param untilMs by the [Ticker]
  /// @param code the error code of the refusal that has caused it
  record Pause(long untilMs, @Nullable String code) {}

  /// The refusals of one job since its retries last changed.
  ///
  /// @param totalMs the sum of the delays after them
  record Wait(int retries, int refusals, long totalMs) {
    Wait plus(int moreRefusals, long ms) {
      return new Wait(retries, refusals + moreRefusals, totalMs + ms);
    }
  }

  /// A pause that is in force, here or on another gateway; `null` if there is none.
  ///
  /// @param credential a hash in hexadecimal digits
  synchronized @Nullable Pause pauseOf(String credential, long nowMs) {
    Pause own =
        pauses.computeIfPresent(credential, (_, pause) -> pause.untilMs() > nowMs ? pause : null);
    if (own != null) return own;
    ProviderPauses.Pause heard = shared.get().heardOf(shortened(credential));
    if (heard == null) return null;
    return new Pause(nowMs + heard.remainingMs(), heard.code().isEmpty() ? null : heard.code());
  }

  /// Starts or extends a pause, and never shortens one.
  synchronized void pause(String credential, long nowMs, long lengthMs, @Nullable String code) {
    shared
        .get()
        .announce(
            shortened(credential), new ProviderPauses.Pause(lengthMs, code == null ? "" : code));
    var pause = new Pause(nowMs + lengthMs, code);
    pauses.merge(credential, pause, (old, next) -> old.untilMs() > next.untilMs() ? old : next);
    if (pauses.size() > MOST_PAUSES) pauses.remove(pauses.keySet().iterator().next());
  }

  private static long shortened(String hash) {
    return HexFormat.fromHexDigitsToLong(hash, 0, 16);
  }

  /// Removes and returns a job's wait. Other retries than before mean that another gateway or an
  /// operator has ended that wait.
  synchronized Wait take(long jobKey, int retries) {
    Wait wait = waits.remove(jobKey);
    return wait != null && wait.retries() == retries ? wait : new Wait(retries, 0, 0);
  }

  /// Keeps a job's wait for its next activation.
  synchronized void keep(long jobKey, Wait wait) {
    waits.put(jobKey, wait);
    if (waits.size() > MOST_WAITS) waits.remove(waits.keySet().iterator().next());
  }
}
