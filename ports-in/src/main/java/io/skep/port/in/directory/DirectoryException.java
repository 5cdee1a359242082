package io.skep.port.in.directory;

/// A directory operation was refused, and has changed nothing. The message is for the client.
public final class DirectoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Reason reason;

  /// Why the operation was refused.
  public enum Reason {
    INVALID_ARGUMENT,
    FORBIDDEN,
    NOT_FOUND,
    ALREADY_EXISTS,
    /// The entry is predefined or comes from the users file, or some brokers are too old.
    INVALID_STATE,
    /// An identity provider keeps the users.
    NOT_IMPLEMENTED,
    /// Too many passwords are waiting to be hashed, or the directory exceeds this node's heap.
    RESOURCE_EXHAUSTED
  }

  public DirectoryException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
