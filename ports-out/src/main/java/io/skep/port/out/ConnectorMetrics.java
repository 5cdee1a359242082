package io.skep.port.out;

/// What the outbound connectors of a gateway report. Called on any thread.
public interface ConnectorMetrics {

  /// What became of a job.
  enum Outcome {
    COMPLETED,
    FAILED,
    BPMN_ERROR,
    /// Left to another try, with its retries as they were.
    GIVEN_BACK,
    /// The engine did not take the outcome: the job was cancelled or suspended meanwhile, or its
    /// partition had no leader.
    DROPPED
  }

  /// A job was taken.
  ///
  /// @param type of a connector that Skep has
  void jobBegan(String type);

  /// The work on a job is over.
  ///
  /// @param nanos since it began
  void jobEnded(String type, Outcome outcome, long nanos);
}
