package io.skep.port.out;

/// Receives the metrics of a gateway's outbound connectors. Called on any thread.
public interface ConnectorMetrics {

  /// The outcome of a job.
  enum Outcome {
    COMPLETED,
    FAILED,
    BPMN_ERROR,
    /// The job was released for another attempt, without using a retry.
    GIVEN_BACK,
    /// The engine did not accept the outcome: the job was cancelled or suspended meanwhile, or its
    /// partition had no leader.
    DROPPED
  }

  /// Records that a connector has started a job.
  ///
  /// @param type the job type of a built-in connector
  void jobBegan(String type);

  /// Records that a running job starts or stops waiting for a provider that has refused a request.
  void jobWaits(String type, boolean isWaiting);

  /// Records that a connector has finished a job.
  ///
  /// @param nanos since the job was started
  void jobEnded(String type, Outcome outcome, long nanos);
}
