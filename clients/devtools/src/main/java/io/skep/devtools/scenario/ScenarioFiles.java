package io.skep.devtools.scenario;

import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.domain.encoding.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Finds and reads the files of scenarios and models.
public final class ScenarioFiles {
  private static final List<String> SCENARIOS = List.of(".test.yaml", ".test.yml", ".test.json");

  private ScenarioFiles() {}

  /// Whether a file in a folder counts as a scenario file, by its name.
  public static boolean isScenario(Path file) {
    return hasEnding(file, SCENARIOS);
  }

  private static boolean hasEnding(Path file, List<String> endings) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    return endings.stream().anyMatch(name::endsWith);
  }

  /// The absolute path without symbolic links, also of a file that does not exist.
  public static Path realPathOf(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      Path absolute = path.toAbsolutePath().normalize();
      Path parent = absolute.getParent();
      return parent == null ? absolute : realPathOf(parent).resolve(absolute.getFileName());
    }
  }

  /// The matching files in a folder and its subfolders, or the path itself if it is no folder.
  static List<Path> find(Path path, Predicate<Path> matches) throws IOException {
    if (!Files.isDirectory(path)) return List.of(path.normalize());
    return ModelFolder.find(path, matches, null).stream().map(Path::normalize).toList();
  }

  /// @throws MalformedScenario if the file cannot be read, or is neither UTF-8 nor UTF-16
  static String text(Path file) {
    byte[] bytes;
    // A pipe has no size, so the bytes are counted as they are read.
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(YamlLimits.MAX_BYTES + 1);
    } catch (IOException e) {
      throw new MalformedScenario(1, "Cannot read the file: " + ClientException.reason(e));
    }
    if (bytes.length > YamlLimits.MAX_BYTES)
      throw new MalformedScenario(
          1, "The file is larger than %d MiB. Split it".formatted(YamlLimits.MAX_BYTES >> 20));
    String text = decode(bytes);
    // JSON allows tabs only between tokens, where YAML forbids them.
    return hasEnding(file, List.of(".json")) ? text.replace('\t', ' ') : text;
  }

  private static String decode(byte[] bytes) {
    try {
      return SavedText.decodeDocument(bytes);
    } catch (SavedText.Undecodable e) {
      throw new MalformedScenario(
          e.line(), "This line is not %s. Save the file as UTF-8".formatted(e.charset()));
    }
  }
}
