package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.CommandEntry;
import io.skep.cli.CommandNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Fails for a command that no test in `testing/integration` runs successfully against a broker.
class CommandCoverageTest {
  private static final Path TESTS =
      Path.of("../testing/integration/src/test/java/io/skep/bootstrap/cli");

  /// A call of a `CliFixture` method that requires exit code 0.
  private static final Pattern SUCCESSFUL_RUN =
      Pattern.compile("skep\\s*\\.(?:ok|json|list|single)\\(\\s*\"([a-z-]+(?: [a-z-]+)?)[ \"]");

  /// The tests of commands that cannot succeed against a `CliFixture`: `cluster recover` needs a
  /// cluster that has lost brokers, `dev` starts its own broker, and the others read a backup
  /// store.
  private static final Map<String, Path> OWN_SETUP =
      Map.of(
          "cluster recover",
          TESTS.resolveSibling("DisasterRecoveryTest.java"),
          "backup verify",
          TESTS.resolveSibling("RestoreIT.java"),
          "backup list-erasures",
          TESTS.resolveSibling("RestoreIT.java"),
          "dev",
          TESTS.resolve("DevTest.java"));

  @Test
  void shouldRunEveryCommandAgainstABroker() throws IOException {
    var run = new HashSet<String>();
    try (Stream<Path> files = Files.list(TESTS)) {
      for (Path file : files.toList())
        SUCCESSFUL_RUN
            .matcher(Files.readString(file))
            .results()
            .forEach(each -> run.add(each.group(1) + " "));
    }
    for (var test : OWN_SETUP.entrySet())
      if (Files.readString(test.getValue()).contains("(\"" + test.getKey() + " "))
        run.add(test.getKey() + " ");

    List<String> untested =
        CommandNames.all().stream()
            .filter(each -> !isRun(each.name(), run))
            .map(CommandEntry::name)
            .toList();
    assertEquals(List.of(), untested, "Add skep.ok(\"NOUN VERB ...\") to a test in " + TESTS);
  }

  private static boolean isRun(String name, Set<String> run) {
    return run.stream().anyMatch(words -> words.startsWith(name + " "));
  }
}
