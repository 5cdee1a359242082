package io.skep.adapter.connector.job;

import io.skep.adapter.connector.http.RetryAfter;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/// What the server has answered to a job's call so far. It decides whether and when the job may be
/// retried, whatever fails afterwards. For one thread at a time.
public final class CallProgress {
  static final String IN_DOUBT = note("its outcome is unknown");

  private volatile String statuses = "";
  private boolean isReadOnly;
  private volatile boolean isUnconfirmed;
  private String doubt = IN_DOUBT;
  private String hint = "";
  private Duration retryAfter = Duration.ZERO;
  private boolean isRepeatable;
  private @Nullable Verdict verdict;
  private @Nullable String code;

  /// Notes that a request is about to be sent.
  void begin(boolean isRepeatable) {
    this.isRepeatable = isRepeatable;
    verdict = null;
    code = null;
    retryAfter = Duration.ZERO;
  }

  /// Notes what the answer to the latest request means.
  ///
  /// @param code the error code of a refusal, which the jobs that share its pause report too
  public void answered(Verdict verdict, @Nullable String code) {
    this.verdict = verdict;
    this.code = code;
  }

  /// Notes what the status and headers of a response mean, and the pause that they ask for.
  ///
  /// @param code as for [#answered(Verdict, String)]
  /// @param now by which the dates of `Retry-After` are read
  public void answered(HttpResponse response, String code, Instant now) {
    answered(Verdict.of(response, isRepeatable), code);
    retryAfter(Objects.requireNonNullElse(RetryAfter.of(response, now), Duration.ZERO));
  }

  /// The meaning of the latest request's answer; `null` while none is noted.
  public @Nullable Verdict verdict() {
    return verdict;
  }

  @Nullable String code() {
    return code;
  }

  /// Whether the latest request is the only one that may have changed something.
  boolean isInDoubt() {
    return verdict == Verdict.UNKNOWN && !isRepeatable && !hasSucceeded();
  }

  /// Notes that the server has processed the request, so that no retry may send it again.
  ///
  /// @param status below 400
  /// @param isReadOnly whether the request's method changes nothing, such as `GET`
  public void succeeded(int status, boolean isReadOnly) {
    String before = statuses;
    statuses = before + (before.isEmpty() ? "" : ", then ") + status;
    this.isReadOnly = isReadOnly;
  }

  /// Notes that the server may have processed a change without confirming it. This counts as a
  /// success, so that no retry sends the request again.
  public void unconfirmed() {
    isUnconfirmed = true;
    isReadOnly = false;
  }

  /// Notes that an earlier activation may have sent the request, with the same effect as
  /// [#unconfirmed].
  void interrupted() {
    unconfirmed();
    doubt =
        "The call may have been made and its outcome is unknown. Retrying the job sends it again. ";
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
    String note = isUnconfirmed ? doubt : note("returned status " + statuses);
    return failure.contains(note) ? failure : note + failure;
  }

  private static String note(String outcome) {
    return "The call was made and %s. Retrying the job sends it again. ".formatted(outcome);
  }
}
