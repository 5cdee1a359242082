package io.skep.port.out.history;

import io.skep.port.out.Reply;
import org.jspecify.annotations.Nullable;

/// A query to the history has failed. The message is for the user, and says what to do.
public final class HistoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isKept;
  private final Reply.Reason reason;
  private final boolean isBehind;

  /// Creates the exception for a history that cannot be read.
  public HistoryException(@Nullable String message, @Nullable Throwable cause) {
    this(message, cause, true, Reply.Reason.INTERNAL);
  }

  private HistoryException(
      @Nullable String message, @Nullable Throwable cause, boolean isKept, Reply.Reason reason) {
    this(message, cause, isKept, reason, false);
  }

  private HistoryException(
      @Nullable String message,
      @Nullable Throwable cause,
      boolean isKept,
      Reply.Reason reason,
      boolean isBehind) {
    super(message, cause);
    this.isBehind = isBehind;
    this.isKept = isKept;
    this.reason = reason;
  }

  /// The configuration disables the history.
  ///
  /// @param message names the setting
  public static HistoryException notKept(String message) {
    return new HistoryException(message, null, false, Reply.Reason.INTERNAL);
  }

  /// This broker is not configured to archive the history.
  public static HistoryException noArchive() {
    return notKept(
        "Expected an archive to search, but this broker has none: set skep.broker.history.postgres.url");
  }

  /// Whether there is a history at all.
  public boolean isKept() {
    return isKept;
  }

  /// A part of the history is on another machine, which does not respond. Other code reports this
  /// to the operator.
  public static HistoryException away(String message, Throwable cause) {
    return new HistoryException(message, cause, true, Reply.Reason.TIMEOUT);
  }

  /// The search was ended by its [Cancellation].
  public static HistoryException cancelled() {
    return new HistoryException(
        "Expected the search to finish within the request timeout, but it takes longer: narrow its filter if it has one, or raise zeebe.broker.gateway.cluster.requestTimeout",
        null,
        true,
        Reply.Reason.TIMEOUT);
  }

  /// This replica's store has failed or is being replaced. The partition repairs it on its own, and
  /// gateways retry.
  ///
  /// @param cause `null` if there is none
  public static HistoryException unavailable(@Nullable String message, @Nullable Throwable cause) {
    return new HistoryException(message, cause, true, Reply.Reason.UNREACHABLE);
  }

  /// Like [#unavailable], for a store that works, but is too slow for the partition to wait for it.
  public static HistoryException behind(@Nullable String message) {
    return new HistoryException(message, null, true, Reply.Reason.UNREACHABLE, true);
  }

  /// Whether it was created by [#behind].
  public boolean isBehind() {
    return isBehind;
  }

  /// Too many searches are queued.
  public static HistoryException busy(String message) {
    return new HistoryException(message, null, true, Reply.Reason.RESOURCE_EXHAUSTED);
  }

  /// The result would take too much memory.
  public static HistoryException tooLarge(String message) {
    return new HistoryException(message, null, true, Reply.Reason.ANSWER_TOO_LARGE);
  }

  /// The reason that the client receives; [Reply.Reason#INTERNAL] for a fault of the broker.
  public Reply.Reason reason() {
    return reason;
  }
}
