package io.skep.port.in.document;

/// An operation on a document has failed. The message is for the client.
public final class DocumentException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Reason reason;

  /// Why the operation has failed.
  public enum Reason {
    INVALID_ARGUMENT,
    NOT_FOUND,
    ALREADY_EXISTS,
    /// The link was altered or has expired.
    FORBIDDEN,
    /// The document exceeds the size limit for one document.
    TOO_LARGE,
    /// A limit on all documents together is reached.
    NO_ROOM,
    /// Nothing has changed, and a retry may succeed.
    UNAVAILABLE,
    /// The operation may or may not have taken effect.
    UNKNOWN_OUTCOME,
    /// No copy of the document is intact.
    DAMAGED,
    INTERNAL
  }

  public DocumentException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
