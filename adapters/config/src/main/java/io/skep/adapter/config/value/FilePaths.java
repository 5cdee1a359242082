package io.skep.adapter.config.value;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Paths from text.
public final class FilePaths {
  private FilePaths() {}

  /// Reads a path.
  ///
  /// @throws IllegalArgumentException if it cannot be a path; the message says why
  public static Path of(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      boolean isLocale = text.chars().anyMatch(c -> c > 127);
      throw new IllegalArgumentException(
          isLocale
              ? "'%s' contains characters that are not valid in file names in the locale of this process. Set LC_ALL=C.UTF-8"
                  .formatted(text)
              : "'%s' cannot be a path: %s".formatted(text, e.getReason()),
          e);
    }
  }
}
