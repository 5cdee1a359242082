package io.skep.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Normalizes file names to the digits 0 to 9. Up to version 0.1.0, a broker wrote some names with
/// the digits of the user's locale, such as `log_٠-٥`, and then did not find these files.
public final class PlainDigits {
  private static final Pattern OURS = Pattern.compile("(log_|snapshot\\.)[\\p{Nd}_-]+");

  private PlainDigits() {}

  /// Replaces the decimal digits of any script with 0 to 9.
  public static String of(String text) {
    var plain = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c -> {
              if (Character.isDigit(c)) plain.append(Character.digit(c, 10));
              else plain.appendCodePoint(c);
            });
    return plain.toString();
  }

  /// Renames the log files and snapshots in a directory to their normalized names.
  public static void rename(Disk disk, Path directory) throws IOException {
    if (!Files.isDirectory(directory)) return;
    boolean renamed = false;
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        Path plain = file.resolveSibling(of(name));
        // An existing file with the normalized name is complete: a fixed version wrote it.
        if (plain.equals(file) || !OURS.matcher(name).matches() || Files.exists(plain)) continue;
        disk.rename(file, plain);
        renamed = true;
      }
    }
    if (renamed) disk.syncDirectory(directory);
  }
}
