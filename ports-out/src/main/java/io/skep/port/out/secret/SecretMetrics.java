package io.skep.port.out.secret;

/// Receives the metrics of a [SecretStore].
@FunctionalInterface
public interface SecretMetrics {

  /// Records that the store, or a secret in it, could not be read. A missing secret is no failure.
  void secretStoreFailed();
}
