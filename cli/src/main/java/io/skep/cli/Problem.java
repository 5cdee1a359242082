package io.skep.cli;

/// Why a command could not be done, in words for whoever typed it.
class Problem extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Problem(String message) {
    super(message);
  }

  Problem(String message, Throwable cause) {
    super(message, cause);
  }

  /// The arguments make no sense, so nobody was asked.
  static final class Misuse extends Problem {
    private static final long serialVersionUID = 1L;

    Misuse(String message) {
      super(message);
    }
  }
}
