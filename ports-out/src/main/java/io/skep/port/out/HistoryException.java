package io.skep.port.out;

/// The history cannot be asked. The message is for the user, and says what to do.
public final class HistoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isKept;
  private final boolean isAway;

  /// It cannot be read.
  public HistoryException(String message, Throwable cause) {
    this(message, cause, true, false);
  }

  private HistoryException(String message, Throwable cause, boolean isKept, boolean isAway) {
    super(message, cause);
    this.isKept = isKept;
    this.isAway = isAway;
  }

  /// There is none, as it was configured.
  ///
  /// @param message names the setting
  public static HistoryException notKept(String message) {
    return new HistoryException(message, null, false, false);
  }

  /// Whether there is a history at all.
  public boolean isKept() {
    return isKept;
  }

  /// A part of it is on another machine, which does not answer. Others tell the operator of that.
  public static HistoryException away(String message, Throwable cause) {
    return new HistoryException(message, cause, true, true);
  }

  /// Whether it can be read again once another machine answers.
  public boolean isAway() {
    return isAway;
  }
}
