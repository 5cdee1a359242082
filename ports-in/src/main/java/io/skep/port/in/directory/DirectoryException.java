package io.skep.port.in.directory;

/// A call of the directory was refused, and has changed nothing. The message is for the client.
public final class DirectoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Reason reason;

  /// Why it was.
  public enum Reason {
    INVALID_ARGUMENT,
    FORBIDDEN,
    NOT_FOUND,
    ALREADY_EXISTS,
    /// It is predefined or in the users file, or some brokers are too old.
    INVALID_STATE,
    /// An identity provider keeps the users.
    NOT_IMPLEMENTED,
    /// Too many passwords wait for their hash, or the directory does not fit into this node's heap.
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
