package io.skep.bootstrap.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The modules that the root POM lists, including those of its profiles.
final class MavenModules {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  private MavenModules() {}

  /// Returns the directory of each module relative to [#ROOT], such as `clients/cli`.
  static List<String> directories() throws IOException {
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    return MODULE.matcher(pom).results().map(module -> module.group(1)).distinct().toList();
  }
}
