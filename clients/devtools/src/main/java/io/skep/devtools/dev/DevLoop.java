package io.skep.devtools.dev;

import static java.util.stream.Collectors.joining;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.ModelCheck;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Problem;
import io.skep.devtools.check.CheckFiles;
import io.skep.devtools.check.CheckText;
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
import java.util.LinkedHashMap;
import java.util.List;

/// Checks, deploys and tests the files of a folder, at the start and after each change.
final class DevLoop {
  private static final int MAX_NAMED_FILES = 3;

  private final Path folder;
  private final ProcessReader reader;
  private final DevBroker broker;
  private final PrintWriter out;
  private final TestRunner tests;

  /// Whether the broker has the models as they are in the folder.
  private boolean isDeployed;

  DevLoop(Path folder, ProcessReader reader, DevBroker broker, PrintWriter out) {
    this.folder = folder;
    this.reader = reader;
    this.broker = broker;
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
      out.printf(
          "%nChanged: %s%n", Controls.shown(names(changed.isEmpty() ? List.of(folder) : changed)));
    }
  }

  private void update(List<Path> models) {
    if (models.isEmpty()) {
      out.println("No .bpmn, .dmn or .form files yet. Save one in this folder to deploy it.");
      return;
    }
    try {
      if (!isDeployed) isDeployed = deploy(CheckFiles.read(models));
      if (!isDeployed) return;
      TestResults results = tests.run(List.of(folder));
      if (results.isEmpty()) out.println("No scenarios. Add a file such as order.test.yaml.");
      else TextReport.print(results, out);
    } catch (Problem e) {
      out.println(Controls.shown(String.valueOf(e.getMessage())));
    }
  }

  private boolean deploy(List<Resource> found) {
    var models = new ArrayList<Resource>();
    for (Resource file : found) {
      if (!reader.isSketch(file)) models.add(file);
      else
        out.println(
            Controls.shown("Skipped %s: no process in it is executable.".formatted(file.name())));
    }
    if (models.isEmpty()) return false;
    CheckReport report = ModelCheck.run(models, reader);
    out.print(CheckText.of(report));
    if (report.hasErrors()) {
      out.println(
          "Not deployed, and no scenarios were run. The broker keeps the previous versions.");
      return false;
    }
    var files = new LinkedHashMap<String, byte[]>();
    for (Resource model : models)
      files.put(folder.normalize().relativize(Path.of(model.name())).toString(), model.content());
    try {
      broker.deploy(files);
    } catch (IllegalStateException e) {
      out.println(Controls.shown("Not deployed: " + e.getMessage()));
      return false;
    }
    out.printf("Deployed %d %s.%n", files.size(), files.size() == 1 ? "file" : "files");
    out.flush();
    return true;
  }

  private static String names(List<Path> files) {
    int more = files.size() - MAX_NAMED_FILES;
    return files.stream().limit(MAX_NAMED_FILES).map(Path::toString).collect(joining(", "))
        + (more > 0 ? " and %d more".formatted(more) : "");
  }
}
