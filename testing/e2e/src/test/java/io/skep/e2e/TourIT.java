package io.skep.e2e;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.SkepProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The shell commands of the tour, run as they are printed.
class TourIT {
  // Without ClusterSpec: it runs a broker with its defaults, as the manual does.

  private static final Path HOME =
      Path.of(System.getProperty("skep.home", "../..")).toAbsolutePath().normalize();
  private static final Pattern BLOCK =
      Pattern.compile("^```sh\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

  @TempDir Path directory;

  @Test
  void shouldRunTheCommandsOfTheTour() throws Exception {
    // given
    try (var broker = SkepProcess.broker(directory).start()) {

      // when
      String output = run(broker, blocksOf("docs/start/tour.md"));

      // then
      assertTrue(output.contains("Approve expense"), output);
      assertTrue(output.contains("'amount > 100'"), output);
      assertTrue(output.contains("4 passed, 0 failed"), output);
      // The steps in the console are left out, so one task and one incident stay open.
      assertEquals(2, count(output, "COMPLETED"), output);
      assertEquals(1, count(run(broker, List.of("skep task list")), "Approve expense"));
      assertEquals(1, count(run(broker, List.of("skep incident list")), "is-large"));
    }
  }

  private static List<String> blocksOf(String page) throws IOException {
    List<String> blocks =
        BLOCK.matcher(Files.readString(HOME.resolve(page))).results().map(b -> b.group(1)).toList();
    assertFalse(blocks.isEmpty(), "Expected commands in " + page);
    return blocks;
  }

  private static long count(String output, String text) {
    return output.lines().filter(line -> line.contains(text)).count();
  }

  /// Runs the blocks in one shell, which stops at the first command that fails.
  private String run(SkepProcess broker, List<String> blocks) throws Exception {
    Path output = directory.resolve("shell.log");
    var builder =
        new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", String.join("", blocks))
            .directory(HOME.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("SKEP_ADDRESS", "http://127.0.0.1:" + broker.ports.rest());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder
        .environment()
        .put("PATH", HOME.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
    Process shell = builder.start();
    try {
      boolean ended = shell.waitFor(5, MINUTES);
      String text = Files.readString(output);
      assertTrue(ended, text);
      assertEquals(0, shell.exitValue(), text);
      return text;
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }
}
