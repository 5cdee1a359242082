package io.skep.port.out.secret;

/// What a store of secrets reports.
@FunctionalInterface
public interface SecretMetrics {

  /// The store, or a secret in it, could not be read. A secret that is missing is no failure.
  void secretStoreFailed();
}
