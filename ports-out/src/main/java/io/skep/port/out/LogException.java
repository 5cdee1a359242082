package io.skep.port.out;

/// What is on disk cannot be used. The message names the file and the way out.
public final class LogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isDamage;

  public LogException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private LogException(String message, Throwable cause, boolean isDamage) {
    super(message, cause);
    this.isDamage = isDamage;
  }

  /// For a fault in the files of one partition, which a copy from another replica repairs.
  public static LogException damage(String message, Throwable cause) {
    return new LogException(message, cause, true);
  }

  public boolean isDamage() {
    return isDamage;
  }
}
