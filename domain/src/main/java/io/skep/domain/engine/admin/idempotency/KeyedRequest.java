package io.skep.domain.engine.admin.idempotency;

import io.skep.domain.cluster.Routing;

/// Identifies a request with an idempotency key to the partitions. It contains hashes, never the
/// key or the request itself.
///
/// @param idHigh with `idLow`, a hash of the caller, the tenant and the key
/// @param fingerprint a hash of the request
/// @param retentionMs how long the key is kept; set by the gateway
/// @param runsAgainIfRejected whether a rejection is not stored, so that a repeat can succeed
public record KeyedRequest(
    long idHigh, long idLow, long fingerprint, long retentionMs, boolean runsAgainIfRejected) {

  /// The same request with another retention.
  public KeyedRequest keptFor(long ms) {
    return new KeyedRequest(idHigh, idLow, fingerprint, ms, runsAgainIfRejected);
  }

  /// The correlation key whose partition is the home of this idempotency key.
  public String routingKey() {
    return Long.toHexString(idLow);
  }

  /// The partition that sees every use of the key. Adding partitions does not change it.
  ///
  /// @param initialPartitions how many partitions the cluster began with
  public int home(int initialPartitions) {
    return new Routing(initialPartitions).ofCorrelationKey(routingKey());
  }

  boolean hasSameKey(KeyedRequest other) {
    return idHigh == other.idHigh && idLow == other.idLow;
  }
}
