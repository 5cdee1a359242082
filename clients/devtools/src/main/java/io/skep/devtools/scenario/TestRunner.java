package io.skep.devtools.scenario;

import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioResult;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.analysis.scenario.ScenarioRun;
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
import java.util.function.Predicate;

/// Runs scenario files. A runner parses a model again only if it has changed since the last run.
/// Not thread-safe.
public final class TestRunner {
  private final ParsedModels reader;

  public TestRunner(ProcessReader reader) {
    this.reader = new ParsedModels(reader);
  }

  /// Runs all scenarios. Files that cannot be read become errors in the results.
  ///
  /// @param paths scenario files, and folders to search for them
  public TestResults run(List<Path> paths) {
    return run(paths, _ -> true);
  }

  /// Runs the scenarios whose names are selected.
  TestResults run(List<Path> paths, Predicate<String> isSelected) {
    var results = new ArrayList<OfFile>();
    var files = new LinkedHashSet<Path>();
    for (Path path : paths) {
      try {
        files.addAll(ScenarioFiles.find(path, ScenarioFiles::isScenario));
      } catch (IOException e) {
        String message = "Expected to list the folder, but " + ClientException.reason(e);
        results.add(new OfFile(path, List.of(), new Failure(1, message)));
      }
    }
    var models = new TestModels(reader);
    for (Path file : files) {
      OfFile result = run(file, models, isSelected);
      if (result.error() != null || !result.scenarios().isEmpty()) results.add(result);
    }
    reader.retain(models.all());
    return new TestResults(results, coverage(results, models.all()), models.warnings());
  }

  private OfFile run(Path file, TestModels models, Predicate<String> isSelected) {
    try {
      ScenarioReader.Content content = ScenarioReader.read(ScenarioFiles.text(file));
      List<Scenario> selected =
          content.scenarios().stream()
              .filter(scenario -> isSelected.test(scenario.name()))
              .toList();
      List<Resource> resources = selected.isEmpty() ? List.of() : models.of(file, content.models());
      var results = new ArrayList<Timed>();
      for (Scenario scenario : selected) {
        long startNanos = System.nanoTime();
        ScenarioResult result =
            new ScenarioRun(scenario, reader, resources, NearestName::hint).run();
        results.add(new Timed(result, System.nanoTime() - startNanos));
      }
      return new OfFile(file, results, null);
    } catch (MalformedScenario e) {
      return new OfFile(file, List.of(), new Failure(e.line(), String.valueOf(e.getMessage())));
    }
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
