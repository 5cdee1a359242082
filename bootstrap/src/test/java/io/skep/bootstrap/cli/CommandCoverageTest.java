package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.CommandNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Fails for a command that no test in `testing/integration` runs successfully against a broker.
class CommandCoverageTest {
  private static final Path TESTS =
      Path.of("../testing/integration/src/test/java/io/skep/bootstrap/cli");

  /// A call of a `CliFixture` method that requires exit code 0.
  private static final Pattern SUCCESSFUL_RUN =
      Pattern.compile("skep\\s*\\.(?:ok|json|list|single)\\(\\s*\"([a-z-]+)[ \"]");

  /// The tests of commands that cannot succeed against a `CliFixture`: `recover` needs a cluster
  /// that has lost brokers, and `dev` starts its own broker.
  private static final Map<String, Path> OWN_SETUP =
      Map.of(
          "recover", TESTS.resolveSibling("DisasterRecoveryTest.java"),
          "dev", TESTS.resolve("DevTest.java"));

  @Test
  void shouldRunEveryCommandAgainstABroker() throws IOException {
    var untested = new TreeSet<>(CommandNames.all());
    try (Stream<Path> files = Files.list(TESTS)) {
      for (Path file : files.toList())
        SUCCESSFUL_RUN
            .matcher(Files.readString(file))
            .results()
            .forEach(run -> untested.remove(run.group(1)));
    }
    for (var test : OWN_SETUP.entrySet())
      if (Files.readString(test.getValue()).contains("ok(\"" + test.getKey() + " "))
        untested.remove(test.getKey());

    assertEquals(Set.of(), untested, "Expected skep.ok(\"COMMAND ...\") in a test in " + TESTS);
  }
}
