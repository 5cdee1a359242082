package io.skep.bootstrap.ci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;

/// Runs a Bash script without the variables of a surrounding CI run.
record Shell(int exitCode, String output) {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  static Shell run(Path directory, String script) {
    var builder = new ProcessBuilder("bash", "-ec", script).directory(directory.toFile());
    builder
        .environment()
        .keySet()
        .removeAll(Set.of("BASE", "FIRST_SEED", "LANE", "RESULTS", "TAGS", "TESTS"));
    try {
      Process process = builder.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      return new Shell(process.onExit().join().exitValue(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
