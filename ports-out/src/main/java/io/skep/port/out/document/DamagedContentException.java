package io.skep.port.out.document;

import java.io.IOException;

/// A copy of a document is missing, or is not what was uploaded.
public final class DamagedContentException extends IOException {
  private static final long serialVersionUID = 1L;

  private final boolean isMissing;

  public DamagedContentException(String message) {
    this(message, false);
  }

  private DamagedContentException(String message, boolean isMissing) {
    super(message);
    this.isMissing = isMissing;
  }

  /// Creates the exception for a content that has no file.
  public static DamagedContentException missing(String name) {
    return new DamagedContentException(
        "Expected a copy named '%s', but there is none".formatted(name), true);
  }

  /// Whether the file is missing, as opposed to damaged.
  public boolean isMissing() {
    return isMissing;
  }
}
