package io.skep.domain.encoding;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// Reads the stored forms that a test pins. A change adds a file that is named after its logic
/// version and feature, such as `11-banner.txt`, so the files of a release are never edited.
public final class PinnedLines {
  private PinnedLines() {}

  /// The lines `NAME VALUE` of all files in a resource directory. Files are read in the order of
  /// their names, and a later line replaces an earlier one with the same name.
  public static Map<String, String> read(Class<?> test, String directory) {
    var values = new TreeMap<String, String>();
    try (var files = Files.list(Path.of(test.getResource(directory).toURI()))) {
      for (Path file : files.sorted().toList()) {
        for (String line : Files.readAllLines(file)) {
          if (line.isBlank() || line.startsWith("#")) continue;
          values.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1));
        }
      }
    } catch (IOException | URISyntaxException e) {
      throw new AssertionError(e);
    }
    return values;
  }
}
