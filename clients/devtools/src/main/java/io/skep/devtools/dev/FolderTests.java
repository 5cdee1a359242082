package io.skep.devtools.dev;

import io.skep.analysis.scenario.ScenarioResult;
import io.skep.cli.argument.ModelFolder;
import io.skep.devtools.scenario.ScenarioFiles;
import io.skep.devtools.scenario.TestResults;
import io.skep.devtools.scenario.TestResults.OfFile;
import io.skep.devtools.scenario.TestResults.Timed;
import io.skep.devtools.scenario.TestRunner;
import io.skep.devtools.scenario.TextReport;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.dev.FolderException;
import io.skep.port.in.dev.TestReport;
import io.skep.port.in.dev.TestReport.Coverage;
import io.skep.port.in.dev.TestReport.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Runs the folder's scenarios against the console's drafts.
final class FolderTests {
  private final Path folder;
  private final TestRunner runner;

  FolderTests(Path folder, ProcessReader reader) {
    this.folder = folder;
    runner = new TestRunner(reader);
  }

  /// See [io.skep.port.in.dev.DevFolder#test].
  synchronized TestReport run(SequencedMap<String, byte[]> drafts, BooleanSupplier isAbandoned)
      throws IOException {
    // While the user draws, each request replaces the previous one.
    if (isAbandoned.getAsBoolean())
      throw new FolderException(FolderException.Reason.FAILED, "The request was canceled");
    var byPath = new LinkedHashMap<Path, byte[]>();
    for (var draft : drafts.entrySet()) {
      Path path = FolderPaths.resolve(folder, draft.getKey());
      if (!ModelFolder.isModel(path))
        throw new FolderException(
            FolderException.Reason.INVALID_NAME,
            "'%s' is not a model. Send only drafts of models".formatted(draft.getKey()));
      byPath.put(path, draft.getValue());
    }
    TestResults results = runner.run(folder, byPath);
    Path shown = byPath.firstEntry().getKey();
    var known = new HashMap<String, Boolean>();
    Predicate<String> isShown =
        name ->
            known.computeIfAbsent(name, _ -> ScenarioFiles.realPathOf(Path.of(name)).equals(shown));
    var coverage = new ArrayList<Coverage>();
    for (TestResults.Coverage one : results.coverage()) {
      if (!isShown.test(one.file().name())) continue;
      var visits = new LinkedHashMap<>(one.elements());
      visits.putAll(one.flows());
      coverage.add(new Coverage(one.process().bpmnProcessId(), one.summary(), visits));
    }
    var outcomes = new ArrayList<Outcome>();
    for (OfFile file : results.files()) {
      String name = FolderPaths.nameOf(folder, file.path());
      if (file.error() != null)
        outcomes.add(
            new Outcome(name, null, TextReport.located(Path.of(name), file.error()), Map.of()));
      for (Timed scenario : file.scenarios())
        outcomes.add(outcomeOf(name, scenario.result(), isShown));
    }
    String prefix = folder + folder.getFileSystem().getSeparator();
    List<String> warnings =
        results.warnings().stream().map(warning -> warning.replace(prefix, "")).toList();
    return new TestReport(TextReport.summary(results), outcomes, coverage, warnings);
  }

  private static Outcome outcomeOf(
      String fileName, ScenarioResult result, Predicate<String> isShown) {
    var visits = new LinkedHashMap<String, Integer>();
    result
        .visits()
        .forEach(
            (visit, count) -> {
              if (isShown.test(visit.file())) visits.put(visit.id(), count);
            });
    String details = result.passed() ? "" : TextReport.details(Path.of(fileName), result);
    return new Outcome(fileName, result.scenario().name(), details, visits);
  }
}
