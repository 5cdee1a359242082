package io.skep.devtools.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.Finding;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.check.Rule;
import io.skep.analysis.sandbox.ParsedModels;
import io.skep.devtools.ToolShell;
import io.skep.domain.Seeds;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the search with random runs of generated models. `-Dseeds=N` sets the number of models,
/// and `-DfirstSeed=N` the first one.
@Tag("slow")
class RandomRunsTest {
  private static final long FIRST_SEED = Seeds.first();
  private static final int MODELS = Integer.getInteger("seeds", 40);
  private static final int RUNS = 20;

  /// A path does not say which of several tokens at one element moves.
  private static final int ATTEMPTS = 2_000;

  private static final Resource CALLED = Sketch.of("s>t>e").file("called");
  private static final Set<Rule> FATAL = Set.of(Rule.DEADLOCK, Rule.NO_END, Rule.CONDITION_GAP);

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void shouldReportEveryStateFromWhichRunsNeverEndAndNoOthers() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + MODELS; seed++) {
      // given
      var random = new SplittableRandom(seed);
      List<Resource> files = List.of(TangledModel.generate(random), CALLED);
      var reader = new ParsedModels(ToolShell.READER);
      Supplier<RandomRun> runs = () -> new RandomRun(files, reader, random);

      // when
      CheckReport report = ModelCheck.run(files, reader);

      // then
      String context =
          "-DfirstSeed=%d -Dseeds=1%n%s%s"
              .formatted(seed, CheckText.of(report), new String(files.getFirst().content(), UTF_8));
      assertFalse(report.hasErrors(), context);
      for (Finding finding : report.findings()) {
        if (!FATAL.contains(finding.rule())) continue;
        assertTrue(
            Stream.generate(runs)
                .limit(ATTEMPTS)
                .filter(run -> run.reaches(finding))
                .limit(RUNS)
                .anyMatch(run -> run.staysAt(finding)),
            "no run confirms the finding at " + finding.elementId() + ": " + context);
        count("confirmed " + finding.rule().id());
      }
      if (!report.searches().getFirst().isComplete()) count("incomplete searches");
      else for (int i = 0; i < RUNS; i++) assertExplained(runs.get(), report, context);
    }
    System.out.println(MODELS + " models: " + counts);
    if (MODELS < 40) return;
    assertTrue(counts.containsKey("runs that end") && counts.containsKey("runs that never end"));
    assertTrue(counts.getOrDefault("incomplete searches", 0) < MODELS / 2);
  }

  private void assertExplained(RandomRun run, CheckReport report, String context) {
    boolean ends = run.wander();
    count(ends ? "runs that end" : "runs that never end");
    assertTrue(
        ends || !Collections.disjoint(run.lastPlaces, elements(report, FATAL)),
        "the search missed that a run never gets beyond " + run.lastPlaces + ": " + context);
    for (Set<String> joins : run.deadlocks)
      assertFalse(
          Collections.disjoint(joins, elements(report, Set.of(Rule.DEADLOCK))),
          "the search missed a deadlock at " + joins + ": " + context);
    assertTrue(
        Collections.disjoint(run.entered, elements(report, Set.of(Rule.UNREACHABLE_ELEMENT))),
        "a run has entered an element that is reported as unreachable: " + context);
  }

  private void count(String name) {
    counts.merge(name, 1, Integer::sum);
  }

  private static Set<String> elements(CheckReport report, Set<Rule> rules) {
    return report.findings().stream()
        .filter(finding -> rules.contains(finding.rule()))
        .map(Finding::elementId)
        .collect(toSet());
  }
}
