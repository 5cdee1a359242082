package io.skep.converter.juel;

/// An expression is no JUEL, or FEEL has nothing for it. The message is a clause that says why.
public final class UntranslatableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UntranslatableException(String reason) {
    super(reason, null, false, false);
  }
}
