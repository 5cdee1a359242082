package io.skep.adapter.connector.job;

import java.time.Duration;

/// What the server has answered to a job's call so far. It decides whether and when the job may be
/// retried, whatever fails afterwards. For one thread at a time.
public final class CallProgress {
  private String statuses = "";
  private boolean isReadOnly;
  private boolean isUnconfirmed;
  private String hint = "";
  private Duration retryAfter = Duration.ZERO;

  /// Notes that the server has processed the request, so that no retry may send it again.
  ///
  /// @param status below 400
  /// @param isReadOnly whether the request's method changes nothing, such as `GET`
  public void succeeded(int status, boolean isReadOnly) {
    statuses += (statuses.isEmpty() ? "" : ", then ") + status;
    this.isReadOnly = isReadOnly;
  }

  /// Notes that the server may have processed a change without confirming it. This counts as a
  /// success, so that no retry sends the request again.
  public void unconfirmed() {
    isUnconfirmed = true;
    isReadOnly = false;
  }

  public boolean hasSucceeded() {
    return isUnconfirmed || !statuses.isEmpty();
  }

  /// Whether a retry would repeat a change that the server has made.
  boolean hasChangedSomething() {
    return hasSucceeded() && !isReadOnly;
  }

  /// Notes the pause that the latest response asks for; zero for none.
  public void retryAfter(Duration pause) {
    retryAfter = pause;
  }

  /// The shortest back-off that the server allows, in milliseconds.
  public long retryAfterMs() {
    return retryAfter.toMillis();
  }

  /// Notes a likely cause, which is added to the message of any failure; empty for none.
  void hint(String cause) {
    hint = cause;
  }

  /// The message of a failure, preceded by the call's status if the call has succeeded.
  String explain(String failure) {
    if (!hasSucceeded()) return failure.contains(hint) ? failure : failure + ". " + hint;
    String outcome = isUnconfirmed ? "its outcome is unknown" : "returned status " + statuses;
    String note = "The call was made and %s. Retrying the job sends it again. ".formatted(outcome);
    return failure.contains(note) ? failure : note + failure;
  }
}
