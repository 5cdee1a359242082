package io.skep.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Names with the digits 0 to 9. Up to version 0.1.0 a broker wrote some of them with the digits of
/// its user's language, `log_٠-٥`, and did not find them again.
public final class PlainDigits {
  private static final Pattern OURS = Pattern.compile("(log_|snapshot\\.)[\\p{Nd}_-]+");

  private PlainDigits() {}

  /// The same text with every decimal digit of any script as 0 to 9.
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

  /// Gives log files and snapshots in a directory their plain names, so that they are found.
  public static void rename(Disk disk, Path directory) throws IOException {
    if (!Files.isDirectory(directory)) return;
    boolean renamed = false;
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        Path plain = file.resolveSibling(of(name));
        // What has the plain name already is whole, and was written by a version that knew it.
        if (plain.equals(file) || !OURS.matcher(name).matches() || Files.exists(plain)) continue;
        disk.rename(file, plain);
        renamed = true;
      }
    }
    if (renamed) disk.syncDirectory(directory);
  }
}
