package io.skep.devtools.dev;

import static java.util.stream.Collectors.joining;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.Finding;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.check.Rule;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Problem;
import io.skep.devtools.check.CheckFiles;
import io.skep.devtools.check.CheckText;
import io.skep.devtools.dev.FolderFiles.Round;
import io.skep.devtools.scenario.ScenarioFiles;
import io.skep.devtools.scenario.TestResults;
import io.skep.devtools.scenario.TestRunner;
import io.skep.devtools.scenario.TextReport;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks, deploys and tests the files of a folder, at the start and after each change.
final class DevLoop {
  private static final int MAX_NAMED_FILES = 3;

  private final Path folder;
  private final ProcessReader reader;
  private final DevBroker broker;
  private final FolderFiles files;
  private final String editorUrl;
  private final PrintWriter out;
  private final TestRunner tests;

  /// Whether the broker has the models as they are in the folder.
  private boolean isDeployed;

  DevLoop(
      Path folder,
      ProcessReader reader,
      DevBroker broker,
      FolderFiles files,
      String editorUrl,
      PrintWriter out) {
    this.folder = folder;
    this.reader = reader;
    this.broker = broker;
    this.files = files;
    this.editorUrl = editorUrl;
    this.out = out;
    tests = new TestRunner(reader);
  }

  /// Runs until the thread is interrupted.
  void run() throws InterruptedException {
    var watch =
        new FolderWatch(
            folder, file -> ModelFolder.isModel(file) || ScenarioFiles.isScenario(file));
    while (true) {
      long startNanos = System.nanoTime();
      String problem = watch.problem();
      if (problem != null) out.println(Controls.shown(problem));
      else update(watch.files().stream().filter(ModelFolder::isModel).toList());
      out.printf(
          "Done in %d ms. Waiting for changes.%n",
          Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
      out.flush();
      List<Path> changed = watch.awaitChange();
      if (changed.stream().anyMatch(ModelFolder::isModel)) isDeployed = false;
      if (changed.stream().anyMatch(ScenarioFiles::isScenario)) files.reportScenarioChange();
      out.printf(
          "%nChanged: %s%n", Controls.shown(names(changed.isEmpty() ? List.of(folder) : changed)));
    }
  }

  private void update(List<Path> models) {
    if (models.isEmpty()) {
      out.printf(
          "No .bpmn, .dmn or .form files yet. Draw one at %s, or save one in this folder.%n",
          editorUrl);
      return;
    }
    try {
      if (!isDeployed) isDeployed = deploy(CheckFiles.read(models));
      if (!isDeployed) return;
      TestResults results = tests.run(List.of(folder));
      if (results.isEmpty()) out.println("No scenarios. Add a file such as order.test.yaml.");
      else TextReport.print(results, out);
    } catch (Problem e) {
      if (!isDeployed) files.report(new Round(Map.of(), Set.of(), e.getMessage()));
      out.println(Controls.shown(String.valueOf(e.getMessage())));
    }
  }

  private boolean deploy(List<Resource> found) {
    var hashes = new HashMap<String, String>();
    var skipped = new HashSet<String>();
    var models = new ArrayList<Resource>();
    for (Resource file : found) {
      hashes.put(nameOf(file.name()), FolderFiles.hash(file.content()));
      if (reader.isSketch(file)) {
        skipped.add(nameOf(file.name()));
        out.println(
            Controls.shown("Skipped %s: no process in it is executable.".formatted(file.name())));
      } else {
        models.add(file);
      }
    }
    String rejection = models.isEmpty() ? null : checkAndDeploy(models);
    files.report(new Round(hashes, skipped, rejection));
    return !models.isEmpty() && rejection == null;
  }

  /// Returns why the models were not deployed, or `null` if they were.
  private @Nullable String checkAndDeploy(List<Resource> models) {
    CheckReport report = ModelCheck.run(models, reader);
    out.print(CheckText.of(report));
    if (report.hasErrors()) {
      out.println(
          "Not deployed, and no scenarios were run. The broker keeps the previous versions.");
      return report.findings().stream()
          .filter(finding -> finding.rule() == Rule.DEPLOYMENT)
          .map(this::describe)
          .collect(joining("\n"));
    }
    var contents = new LinkedHashMap<String, byte[]>();
    for (Resource model : models) contents.put(nameOf(model.name()), model.content());
    try {
      broker.deploy(contents);
    } catch (IllegalStateException e) {
      out.println(Controls.shown("Not deployed: " + e.getMessage()));
      return String.valueOf(e.getMessage());
    }
    out.printf("Deployed %d %s.%n", models.size(), models.size() == 1 ? "file" : "files");
    out.flush();
    return null;
  }

  private String describe(Finding error) {
    return (error.file().isEmpty() ? "" : nameOf(error.file()) + ": ")
        + (error.elementId().isEmpty() || error.namesItsPlace() ? "" : error.elementId() + ": ")
        + error.message().strip();
  }

  private String nameOf(String path) {
    return FolderPaths.nameOf(folder, Path.of(path));
  }

  private static String names(List<Path> files) {
    int more = files.size() - MAX_NAMED_FILES;
    return files.stream().limit(MAX_NAMED_FILES).map(Path::toString).collect(joining(", "))
        + (more > 0 ? " and %d more".formatted(more) : "");
  }
}
