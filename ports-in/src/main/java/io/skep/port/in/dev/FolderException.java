package io.skep.port.in.dev;

/// A [DevFolder] has not done what was asked, and has changed no file. The message is for the user.
public final class FolderException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Reason reason;

  /// Why it has failed.
  public enum Reason {
    /// The name is not that of a model or scenario inside the folder.
    INVALID_NAME,
    NOT_FOUND,
    /// The file does not have the content that a write expects.
    CHANGED,
    TOO_LARGE,
    /// The file system has refused the operation.
    FAILED
  }

  public FolderException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
