package io.skep.devtools.scenario;

import static java.util.Comparator.comparing;

import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.ModelNames;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioResult;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.analysis.scenario.Stubs.Stub;
import io.skep.analysis.scenario.Stubs.Use;
import io.skep.analysis.scenario.Stubs.Verdict;
import io.skep.api.ClientException;
import io.skep.cli.output.NearestName;
import io.skep.devtools.scenario.TestResults.Coverage;
import io.skep.devtools.scenario.TestResults.OfFile;
import io.skep.devtools.scenario.TestResults.Timed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Runs scenario files. A runner parses a model again only if it has changed since the last run.
/// Not thread-safe.
public final class TestRunner {
  private final ParsedModels reader;
  private final boolean isStrict;

  public TestRunner(ProcessReader reader) {
    this(reader, false);
  }

  /// @param isStrict whether a worker or mock that matches nothing fails its scenario
  TestRunner(ProcessReader reader, boolean isStrict) {
    this.isStrict = isStrict;
    this.reader = new ParsedModels(reader);
  }

  /// Runs all scenarios. Files that cannot be read become errors in the results.
  ///
  /// @param paths scenario files, and folders to search for them
  public TestResults run(List<Path> paths) {
    return run(paths, _ -> true);
  }

  /// Runs all scenarios of a folder, with unsaved models in place of the files.
  ///
  /// @param drafts by path. A draft without a file counts as a file of its folder
  public TestResults run(Path folder, Map<Path, byte[]> drafts) {
    return run(List.of(folder), _ -> true, drafts);
  }

  /// Runs the scenarios whose names are selected.
  TestResults run(List<Path> paths, Predicate<String> isSelected) {
    return run(paths, isSelected, Map.of());
  }

  private TestResults run(
      List<Path> paths, Predicate<String> isSelected, Map<Path, byte[]> drafts) {
    var results = new ArrayList<OfFile>();
    var files = new LinkedHashMap<Path, Path>();
    for (Path path : paths) {
      try {
        for (Path file : ScenarioFiles.find(path, ScenarioFiles::isScenario))
          files.putIfAbsent(file, path);
      } catch (IOException e) {
        String message = "Cannot list the folder: " + ClientException.reason(e);
        results.add(new OfFile(path, List.of(), new Failure(1, message)));
      }
    }
    var models = new TestModels(reader, drafts);
    var warnings = new LinkedHashSet<String>();
    for (var file : files.entrySet()) {
      OfFile result = run(file.getKey(), file.getValue(), models, isSelected, warnings);
      if (result.error() != null || !result.scenarios().isEmpty()) results.add(result);
    }
    reader.retain(models.all());
    return new TestResults(
        results,
        coverage(results, models.all()),
        Stream.concat(models.warnings().stream(), warnings.stream()).toList());
  }

  private OfFile run(
      Path file,
      Path searched,
      TestModels models,
      Predicate<String> isSelected,
      Set<String> warnings) {
    try {
      ScenarioReader.Content content = ScenarioReader.read(ScenarioFiles.text(file));
      List<Scenario> all = content.scenarios();
      if (all.stream().map(Scenario::name).noneMatch(isSelected))
        return new OfFile(file, List.of(), null);
      List<Resource> resources = models.of(file, content, searched);
      var names = new ModelNames(reader, resources, models::describe, NearestName::hint);
      ProcessReader ruled = InheritedRules.applying(content.inheritedRules(), reader);
      for (InheritedRules each : content.inheritedRules())
        if (!isApplied(each, resources))
          warnings.add(
              "%s: '%s' does not inherit the rules of %s, because its file has changed, selects its own rules or is missing. Remove it from 'inheritedRules'"
                  .formatted(file, each.modelId(), each.rules().release()));
      var uses = new LinkedHashMap<Stub, Use>();
      var selected = new ArrayList<Timed>();
      for (Scenario one : all)
        if (isSelected.test(one.name()))
          selected.add(run(new ScenarioRun(one, ruled, resources, names), uses));
      // A shared worker or mock may be for a scenario that is not selected.
      if (uses.values().stream().anyMatch(use -> use.verdict() != Verdict.USED))
        for (Scenario one : all)
          if (!isSelected.test(one.name()))
            run(new ScenarioRun(one, ruled, resources, names), uses);
      List<Timed> results = selected.stream().map(one -> judged(one, uses)).toList();
      if (results.stream().allMatch(one -> one.result().passed()))
        for (Timed one : results)
          for (String message : messages(one.result(), uses, Verdict.WARNING))
            warnings.add(file + ": " + message);
      // Also after a failure, which such a worker or mock may explain.
      if (!isStrict)
        for (Timed one : results)
          for (String message : messages(one.result(), uses, Verdict.UNMATCHED))
            warnings.add(file + ": " + message);
      return new OfFile(file, results, null);
    } catch (MalformedScenario e) {
      return new OfFile(file, List.of(), new Failure(e.line(), String.valueOf(e.getMessage())));
    }
  }

  private boolean isApplied(InheritedRules inherited, List<Resource> files) {
    return files.stream()
        .anyMatch(
            file -> inherited.appliesTo(file.content(), reader.read(file.name(), file.content())));
  }

  /// @param usesInFile keeps the best use of each worker and mock
  private static Timed run(ScenarioRun run, Map<Stub, Use> usesInFile) {
    long startNanos = System.nanoTime();
    ScenarioResult result = run.run();
    result
        .uses()
        .forEach(
            (stub, use) ->
                usesInFile.merge(stub, use, BinaryOperator.minBy(comparing(Use::verdict))));
    return new Timed(result, System.nanoTime() - startNanos);
  }

  private Timed judged(Timed scenario, Map<Stub, Use> usesInFile) {
    ScenarioResult result = scenario.result();
    for (String message : messages(result, usesInFile, Verdict.ERROR))
      result = result.failing(message);
    if (isStrict)
      for (String message : messages(result, usesInFile, Verdict.UNMATCHED))
        result = result.failing(message);
    return new Timed(result, scenario.nanos());
  }

  private static List<String> messages(
      ScenarioResult result, Map<Stub, Use> usesInFile, Verdict verdict) {
    return usesInFile.entrySet().stream()
        .filter(
            use -> result.uses().containsKey(use.getKey()) && use.getValue().verdict() == verdict)
        .map(use -> use.getValue().message())
        .toList();
  }

  private List<Coverage> coverage(List<OfFile> results, List<Resource> files) {
    var visits = new HashMap<Visit, Integer>();
    for (OfFile file : results)
      for (Timed scenario : file.scenarios())
        scenario
            .result()
            .visits()
            .forEach((visit, count) -> visits.merge(visit, count, Integer::sum));
    var coverage = new ArrayList<Coverage>();
    for (Resource file : files) {
      if (!(reader.read(file.name(), file.content()) instanceof ProcessReader.Readable readable))
        continue;
      for (ProcessModel process : readable.processes()) {
        Coverage one = coverage(file, process, visits);
        if (one.elements().values().stream().anyMatch(count -> count > 0)) coverage.add(one);
      }
    }
    return coverage;
  }

  private static Coverage coverage(
      Resource file, ProcessModel process, Map<Visit, Integer> visits) {
    var elements = new LinkedHashMap<String, Integer>();
    var flows = new LinkedHashMap<String, Integer>();
    String id = process.bpmnProcessId();
    for (Element element : process.elements())
      if (Visit.isCounted(element.type()))
        elements.put(
            element.id(), visits.getOrDefault(new Visit(file.name(), id, element.id()), 0));
    for (Flow flow : process.flows())
      flows.put(flow.id(), visits.getOrDefault(new Visit(file.name(), id, flow.id()), 0));
    return new Coverage(file, process, elements, flows);
  }
}
