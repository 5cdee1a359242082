package io.skep.port.out.backup;

import java.io.IOException;

/// A file of a shipped log is missing or damaged. The message names it.
public final class DamagedLogException extends IOException {
  private static final long serialVersionUID = 1;

  public DamagedLogException(String message) {
    super(message);
  }
}
