package io.skep.domain.engine.process.queue;

import java.util.List;

/// Says that a partition has delayed root instances of a version, which may not have opened their
/// subscriptions yet.
///
/// @param isLong whether the partition has a pause or a hold, so that the delay may last
/// @param isFull whether the partition can keep no further signal
public record Lag(
    int partitionId,
    long definitionKey,
    String tenantId,
    Names messages,
    Names signals,
    boolean isLong,
    boolean isFull) {

  /// The names of the messages or signals that such an instance may wait for.
  ///
  /// @param isAny whether an expression decides a name, or the process that is called
  public record Names(List<String> known, boolean isAny) {
    boolean has(String name) {
      return isAny || known.contains(name);
    }

    boolean isEmpty() {
      return !isAny && known.isEmpty();
    }
  }

  boolean awaitsMessage(String tenant, String name) {
    return tenantId.equals(tenant) && messages.has(name);
  }

  boolean awaitsSignal(String tenant, String name) {
    return tenantId.equals(tenant) && signals.has(name);
  }

  Lag with(boolean isLongNow, boolean isFullNow) {
    return new Lag(partitionId, definitionKey, tenantId, messages, signals, isLongNow, isFullNow);
  }

  /// Whether other partitions have to know of it.
  boolean concernsOthers() {
    return !messages.isEmpty() || (isFull && !signals.isEmpty());
  }
}
