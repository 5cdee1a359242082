package io.skep.converter.xml;

/// A file is not written in its language.
public final class UnreadableException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int line;

  /// @param line from 1; 0 if it is not known
  public UnreadableException(int line, String message) {
    super(message);
    this.line = Math.max(line, 0);
  }

  public int line() {
    return line;
  }
}
