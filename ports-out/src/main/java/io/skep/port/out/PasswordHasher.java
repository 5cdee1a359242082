package io.skep.port.out;

import java.util.concurrent.CompletionStage;

/// Computes the hashes that are stored in place of passwords.
public interface PasswordHasher {
  /// Hashes a password without blocking. It takes a few tenths of a second, and the hash differs
  /// each time.
  ///
  /// @return fails with a [java.util.concurrent.RejectedExecutionException] if the queue is full
  CompletionStage<String> hash(String password);
}
