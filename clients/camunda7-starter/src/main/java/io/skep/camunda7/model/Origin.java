package io.skep.camunda7.model;

/// A place in a process where a transaction of Camunda 7 begins, or arrives from another process.
///
/// @param retryCycle the continuation's `failedJobRetryTimeCycle`, or empty
/// @param isExclusive false if the code may run at the same time as other jobs of its instance
/// @param isPerItem whether the continuation is that of each item of a multi-instance activity
public record Origin(
    Kind kind, String elementId, String retryCycle, boolean isExclusive, boolean isPerItem) {

  /// What begins the transaction.
  public enum Kind {
    /// The call or the call activity that starts the instance.
    START,
    /// A call that ends a wait state, such as the completion of a task or a message.
    CALL,
    /// The end of a called instance, whose transaction continues behind the call activity.
    RETURN,
    ASYNC_BEFORE,
    ASYNC_AFTER,
    TIMER,
    /// The model was not converted for the starter, or by release 0.4 or earlier.
    UNKNOWN
  }

  /// Returns an origin without settings.
  public static Origin of(Kind kind, String elementId) {
    return new Origin(kind, elementId, "", true, false);
  }

  /// Returns whether Camunda 7's job executor began the transaction, and retried it.
  public boolean isJob() {
    return kind == Kind.ASYNC_BEFORE || kind == Kind.ASYNC_AFTER || kind == Kind.TIMER;
  }

  /// Returns whether the code ran in its caller's thread.
  public boolean isSynchronous() {
    return kind == Kind.START || kind == Kind.CALL;
  }

  Origin exclusive() {
    return new Origin(kind, elementId, retryCycle, true, isPerItem);
  }
}
