package io.skep.camunda7.jobs;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lets one job of Camunda 7 run once, until it is closed. Thread-safe.
public final class Permit implements AutoCloseable {
  private final Set<Permit> open;
  private final @Nullable String jobKey;
  private final Origins.Found place;
  private int attempts;
  private volatile boolean isUsed;

  Permit(Set<Permit> open, @Nullable String jobKey, Origins.Found place, int attempts) {
    this.open = open;
    this.jobKey = jobKey;
    this.place = place;
    this.attempts = attempts;
  }

  /// Returns whether a transaction is that of the permitted job. A start timer has no instance.
  public boolean covers(Origins.Found transaction) {
    return transaction.origin().elementId().equals(place.origin().elementId())
        && (place.instanceKey().isEmpty() || place.instanceKey().equals(transaction.instanceKey()));
  }

  /// The jobs behind a timer do not exist yet when it is permitted.
  boolean admits(String key, Origins.Found transaction, boolean hasFailed) {
    return jobKey == null ? !hasFailed && covers(transaction) : !isUsed && jobKey.equals(key);
  }

  /// Uses up an attempt, and returns how many are left.
  synchronized int fail() {
    attempts = Math.max(0, attempts - 1);
    return attempts;
  }

  void use(String key) {
    if (key.equals(jobKey)) isUsed = true;
  }

  /// Returns the key of the permitted job if its code has not started.
  @Nullable String waitingJob() {
    return isUsed ? null : jobKey;
  }

  @Override
  public void close() {
    open.remove(this);
  }
}
