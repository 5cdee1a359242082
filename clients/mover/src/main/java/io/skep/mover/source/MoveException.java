package io.skep.mover.source;

import org.jspecify.annotations.Nullable;

/// A failure with a message for the user, who is shown no stack trace.
///
/// Thrown while one instance is read, it leaves that instance behind and the others go on. Thrown
/// anywhere else, or as [Unavailable], it ends the run.
public class MoveException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MoveException(String message) {
    super(message);
  }

  public MoveException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /// The arguments make no sense. The exit code is 2.
  public static final class Misuse extends MoveException {
    private static final long serialVersionUID = 1L;

    public Misuse(String message) {
      super(message);
    }
  }

  /// A server or a file cannot be used at all, so that no other instance would fare better.
  public static final class Unavailable extends MoveException {
    private static final long serialVersionUID = 1L;

    public Unavailable(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
