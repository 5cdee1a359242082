package io.skep.port.out;

/// A replica stops on purpose, because its log does not belong to the cluster's history. The log is
/// intact, and the code that found the difference has already logged the reason.
public final class OtherHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public OtherHistoryException(String message) {
    super(message);
  }
}
