package io.skep.e2e.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.skep.domain.Seeds;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Real brokers in network namespaces, under load and faults. See docs/internals/fault-suite.md.
@Tag("slow")
@Tag("faults")
class FaultsIT {
  private static final Path HOME = SkepProcess.home().toAbsolutePath();
  private static final Path RESULTS = HOME.resolve("testing/e2e/target/faults");

  /// What all runs print. `.ci/faults` shows it while they run.
  private static final Path REPORT = RESULTS.resolve("report.txt");

  /// Beyond its duration. A run that stalls ends much sooner by itself, with the reason.
  private static final Duration LONGEST_OVERRUN = Duration.ofMinutes(30);

  private static final List<String> UNSHARE =
      List.of("unshare", "--net", "--pid", "--mount-proc", "--fork", "--kill-child");

  private static List<String> launcher;

  private final long seed = Seeds.first();

  private record Run(Path directory, int exitCode, String output) {
    void deleteData() {
      for (int broker : ZonedCluster.ALL)
        ClusterFault.delete(directory.resolve("broker-" + broker).resolve("data"));
    }
  }

  @BeforeAll
  static void findNamespaces() throws IOException {
    Files.createDirectories(RESULTS);
    launcher = new ArrayList<>(UNSHARE);
    Shell.Result probe = Shell.attempt(launcher, RoutedNetwork.PROBE);
    if (probe.exitCode() != 0) {
      launcher.add("--map-root-user");
      probe = Shell.attempt(launcher, RoutedNetwork.PROBE);
    }
    if (probe.exitCode() != 0) skip("network namespaces are not available: " + probe.output());
    if (FakeClock.library().isEmpty()) skip("libfaketime is not installed");
  }

  private static void skip(String reason) throws IOException {
    String message = "The fault suite is SKIPPED, because " + reason;
    Files.writeString(REPORT, message + "\n", CREATE, APPEND);
    abort(message);
  }

  @Test
  void shouldKeepItsGuaranteesUnderFaults() throws Exception {
    // given
    Duration duration = Duration.ofSeconds(Long.getLong("faults.seconds", 0));
    List<ClusterFault> faults = duration.isZero() ? ClusterFault.SHORT_RUN : ClusterFault.LONG_RUN;
    String only = System.getProperty("faults.only");
    if (only != null) faults = Stream.of(only.split(",")).map(ClusterFault::valueOf).toList();

    // when
    Run run = run("run", duration, faults);

    // then
    assertEquals(0, run.exitCode(), () -> describe(run));
    run.deleteData();
  }

  @Test
  void shouldCatchALeaderThatCommitsWithoutAMajority() throws Exception {
    // given: a run ends at the first violation, and on a busy machine no write may hit the bug
    List<ClusterFault> attempts = Collections.nCopies(5, ClusterFault.PLANTED_BUG);

    // when
    Run run = run("planted-bug", Duration.ZERO, attempts);

    // then
    assertEquals(1, run.exitCode(), () -> describe(run));
    List<String> violations = Files.readAllLines(run.directory().resolve("violations.txt"));
    assertTrue(
        violations.contains("NOT_LINEARIZABLE") || violations.contains("LOST"),
        () -> describe(run));
    assertTrue(Files.size(run.directory().resolve("history.txt")) > 0);
    Files.writeString(REPORT, "That failure was expected: the planted bug was caught\n", APPEND);
    run.deleteData();
  }

  private String describe(Run run) {
    return "Repeat with -Dseed=%d. The history and the logs are in %s\n%s"
        .formatted(seed, run.directory(), run.output());
  }

  private Run run(String name, Duration duration, List<ClusterFault> faults) throws Exception {
    Path directory = Files.createTempDirectory(RESULTS, name + "-" + seed + "-");
    String compiler = System.getProperty("skep.compiler", "");
    var command = new ArrayList<>(launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Stream.of(compiler.split(" ", -1)).filter(option -> !option.isEmpty()).forEach(command::add);
    command.addAll(
        List.of(
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
            "-Dskep.home=" + HOME,
            "-Dskep.compiler=" + compiler,
            "-cp",
            System.getProperty("java.class.path"),
            FaultRun.class.getName(),
            directory.toString(),
            Long.toString(seed),
            duration.toString()));
    faults.forEach(fault -> command.add(fault.name()));
    int start = Files.exists(REPORT) ? (int) Files.size(REPORT) : 0;
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(REPORT.toFile()))
            .start();
    try {
      process.waitFor(duration.plus(LONGEST_OVERRUN).toSeconds(), SECONDS);
    } finally {
      process.destroyForcibly();
    }
    int exitCode = process.waitFor();
    byte[] report = Files.readAllBytes(REPORT);
    String output = new String(report, start, report.length - start, UTF_8);
    Files.writeString(directory.resolve("report.txt"), output);
    return new Run(directory, exitCode, output);
  }
}
