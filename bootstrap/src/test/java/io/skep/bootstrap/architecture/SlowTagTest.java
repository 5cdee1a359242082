package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Keeps tests that start a broker out of a plain `mvn verify`. It reads sources, because
/// `testing/integration` is compiled after this module.
class SlowTagTest {
  private static final Pattern SLOW_CLASS = Pattern.compile("(?m)^@Tag\\(\"slow\"\\)");

  /// `SourceRulesTest` forbids the other ways to start a broker.
  private static final Pattern BROKER =
      Pattern.compile("io\\.skep\\.harness\\.(SkepProcess|ProcessCluster)\\b");

  @Test
  void shouldTagEveryIntegrationTest() throws IOException {
    assertEquals(
        List.of(),
        filesOf("testing/integration", ".*(Test|IT)\\.java", SLOW_CLASS.asPredicate().negate()),
        "Expected @Tag(\"slow\") on each test class in testing/integration");
  }

  @Test
  void shouldStartNoBrokerInThisModule() throws IOException {
    assertEquals(
        List.of(),
        filesOf("bootstrap", ".*\\.java", BROKER.asPredicate()),
        "Expected tests that start a broker to be in testing/integration or testing/e2e");
  }

  private static List<Path> filesOf(String module, String name, Predicate<String> text)
      throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(MavenModules.ROOT.resolve(module).resolve("src/test"))) {
      files = all.filter(file -> file.getFileName().toString().matches(name)).sorted().toList();
    }
    assertFalse(files.isEmpty(), "Expected tests in " + module);

    var found = new ArrayList<Path>();
    for (Path file : files) if (text.test(Files.readString(file))) found.add(file.getFileName());
    return found;
  }
}
