package io.skep.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fails the build when a test of any module starts brokers or polls without the harness. A comment
/// in the test marks an exception: see "Writing a test" in `CONTRIBUTING.md`.
class SourceRulesTest {
  private static final Path ROOT = Path.of("../..");

  private static final String STARTS_SKEP = "// Starts Skep itself:";
  private static final String WITHOUT_SPEC = "// Without ClusterSpec:";

  /// The text of each test source, by its path in the repository.
  private static final Map<String, String> SOURCES = new TreeMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    var modules =
        Pattern.compile("<module>(.+)</module>").matcher(Files.readString(ROOT.resolve("pom.xml")));
    while (modules.find()) {
      Path tests = ROOT.resolve(modules.group(1)).resolve("src/test/java");
      if (!Files.isDirectory(tests)) continue;
      try (var files = Files.walk(tests)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          String name = file.getFileName().toString().replace(".java", "");
          // These two quote what is forbidden.
          if (!Set.of("SourceRules", "SourceRulesTest").contains(name))
            SOURCES.put(
                ROOT.relativize(file).toString().replace('\\', '/'), Files.readString(file));
        }
      }
    }
  }

  @Test
  void shouldStartBrokersOnlyInTheHarness() {
    assertOnlyWhereMarked(
        SourceRules::startsSkep, STARTS_SKEP, "Use InJvmCluster, ProcessCluster or SkepProcess");
  }

  /// With a [ClusterSpec], a test has three partitions unless it asks for another number.
  @Test
  void shouldGiveFeatureTestsTheDefaultPartitions() {
    assertOnlyWhereMarked(
        text -> text.contains("SkepProcess.broker("),
        WITHOUT_SPEC,
        "Use ProcessCluster instead of SkepProcess.broker");
  }

  @Test
  void shouldPollOnlyInTheHarness() throws IOException {
    assertEquals(
        List.of(),
        SourceRules.pollingLoops(SOURCES),
        "Use Await, or write '%s REASON' above the loop".formatted(SourceRules.NOT_POLLING));
  }

  @Test
  void shouldConfigureAwaitilityInOnePlace() {
    assertEquals(
        List.of("testing/harness/src/test/java/io/skep/harness/Await.java"),
        filesWhere(text -> text.contains("org.awaitility")),
        "Use Await instead of Awaitility");
  }

  private static void assertOnlyWhereMarked(
      Predicate<String> breaksRule, String marker, String advice) {
    Predicate<String> isMarked = text -> SourceRules.hasMarker(text, marker);
    assertEquals(
        List.of(),
        filesWhere(breaksRule.and(isMarked.negate())),
        "%s, or add the comment '%s REASON'".formatted(advice, marker));
    assertEquals(
        List.of(),
        filesWhere(isMarked.and(breaksRule.negate())),
        "Remove the comment '%s', which is no longer needed".formatted(marker));
  }

  private static List<String> filesWhere(Predicate<String> condition) {
    return SOURCES.keySet().stream().filter(name -> condition.test(SOURCES.get(name))).toList();
  }

  private static List<String> pollingLoopsIn(String code) throws IOException {
    return SourceRules.pollingLoops(Map.of("A.java", "class A { void m() {\n" + code + " } }"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while (!isDone()) Thread.sleep(10);",
        "while (!isDone()) Pace.pause();",
        "do LockSupport.parkNanos(10); while (!isDone());",
        "for (int i = 0; i < 10; i++) { if (isDone()) return; SkepProcess.pause(10); }",
        "for (int i = 0; i < 10 && !isDone(); i++) SECONDS.sleep(1);",
        "while (!isDone()) assertTrue(System.nanoTime() < deadline);",
        "run(() -> { while (Instant.now().isBefore(end)) ask(); });"
      })
  void shouldFindPolling(String code) throws IOException {
    assertEquals(List.of("A.java:2"), pollingLoopsIn(code));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Thread.sleep(10);",
        "for (int i = 0; i < 10; i++) { send(); Thread.sleep(10); }",
        "while (hasNext()) times.add(System.nanoTime());"
      })
  void shouldAllowOtherUsesOfTime(String code) throws IOException {
    assertEquals(List.of(), pollingLoopsIn(code));
  }

  @Test
  void shouldExceptOnlyTheLoopBelowAMarkerWithAReason() throws IOException {
    String code =
        """
        // Not polling: it generates load
        // until it is stopped.
        while (isOpen) Thread.sleep(10);
        while (!isDone()) Thread.sleep(10);
        // Not polling:
        while (!isDone()) Thread.sleep(10);
        """;

    assertEquals(List.of("A.java:5", "A.java:7"), pollingLoopsIn(code));
  }

  @Test
  void shouldDistinguishCodeThatStartsSkepFromOtherCode() {
    assertTrue(SourceRules.startsSkep("EmbeddedBroker.start(directory, settings)"));
    assertTrue(SourceRules.startsSkep("new ProcessBuilder(\"bin/skep\", \"broker\")"));
    assertFalse(SourceRules.startsSkep("new ProcessBuilder(\"mkfifo\")"));
  }
}
