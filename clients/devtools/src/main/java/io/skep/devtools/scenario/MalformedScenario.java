package io.skep.devtools.scenario;

/// A scenario file that cannot be read. The message names the cause.
final class MalformedScenario extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int line;

  /// @param line from 1
  MalformedScenario(int line, String message) {
    super(message);
    this.line = line;
  }

  int line() {
    return line;
  }
}
