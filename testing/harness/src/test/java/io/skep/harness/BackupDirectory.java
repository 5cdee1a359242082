package io.skep.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directory of a backup store. A broker without data waits until it exists.
public final class BackupDirectory {
  private BackupDirectory() {}

  /// Creates the directory if it is missing, and returns it.
  public static Path at(Path directory) {
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
