package io.skep.e2e.faults;

import java.util.List;

/// What a client asks of a gateway. [Workload] describes the processes that these requests use.
sealed interface Request {
  /// Sets variables of an instance, each of which is a register.
  ///
  /// @param value unique in the run
  record Write(long instanceKey, List<String> variables, String value) implements Request {}

  /// Searches for all variables of an instance.
  record Read(long instanceKey) implements Request {}

  /// Creates the instance of an order.
  ///
  /// @param isIdempotent whether the order's ID is sent as an idempotency key
  record Create(String order, String jobType, boolean isIdempotent) implements Request {}

  /// Gets an instance whose creation was acknowledged.
  record Lookup(long instanceKey) implements Request {}

  /// Publishes a message to an order, without a message ID.
  ///
  /// @param message the content, unique in the run
  record Publish(String order, String message) implements Request {}

  record Poll(String jobType) implements Request {}

  /// Stands for one job that a stream has delivered.
  record Push(String jobType) implements Request {}

  /// Completes the job of an order.
  ///
  /// @param token unique in the run; the instance keeps it in a variable
  record Complete(String order, long jobKey, String token) implements Request {}
}
