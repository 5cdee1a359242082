package io.skep.cli.definition;

import io.skep.api.ClientException;
import io.skep.api.Multipart;
import io.skep.api.model.Deployed;
import io.skep.api.model.Deployment;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import io.skep.cli.rollout.RunningRollouts;
import io.skep.cli.rollout.Staging;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "deploy",
    description = {
      "Deploys processes, decisions and forms in one atomic deployment.",
      "In a directory, skips hidden files and those in target, node_modules and Gradle's build. Marks unchanged files, and prints warnings."
    })
public final class Deploy implements Runnable {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Files, or directories with .bpmn, .dmn and .form files")
  private List<Path> files;

  @Option(
      names = "--staged",
      description =
          "Create versions that get no instances until you roll them out or promote them; see 'skep process set-rollout'")
  private boolean isStaged;

  @Option(
      names = "--rules",
      paramLabel = "[NAME=]RELEASE",
      description =
          "Give the processes and decisions the rules of a release, such as 0.6, also if their files are unchanged; with NAME, only those in the file of that name")
  private List<String> rules = List.of();

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var upload = new Multipart();
    upload.text("tenantId", tenant.id());
    if (isStaged) upload.text("staged", "true");
    for (String each : rules) upload.text("rules", withoutFolder(each));
    List<Path> all = all();
    for (Path file : all) {
      try {
        upload.file("resources", file.getFileName().toString(), Files.readAllBytes(file));
      } catch (IOException e) {
        throw new Problem.Misuse("Cannot read '%s': %s".formatted(file, ClientException.reason(e)));
      }
    }
    var staging = new Staging(server, output);
    if (isStaged) staging.requireSupport();
    var rollouts = isStaged ? RunningRollouts.NONE : RunningRollouts.read(server);
    var answer = send(upload, all);
    if (!output.tookJson(answer)) print(answer);
    if (isStaged) staging.report(answer);
    else rollouts.warnOfEnded(answer, output);
  }

  /// The server knows a file only by its name.
  private static String withoutFolder(String choice) {
    int slash = Math.max(choice.lastIndexOf('/'), choice.lastIndexOf(File.separatorChar));
    return choice.indexOf('=', slash) < 0 ? choice : choice.substring(slash + 1);
  }

  private void print(Deployment answer) {
    var table = new Table("DEPLOYED", "VERSION", "KEY", "");
    for (var one : answer.deployments()) addRow(table, one, answer);
    output.table(table);
    for (var warning : answer.warnings())
      output.warn(
          warning.hasDecisionDefinitionId()
              ? "Warning: decision %s: %s"
                  .formatted(warning.decisionDefinitionId(), warning.message())
              : "Warning: element %s of %s: %s"
                  .formatted(
                      warning.elementId(), warning.processDefinitionId(), warning.message()));
  }

  /// The server knows only the names of the files, so its errors get their paths added.
  private Deployment send(Multipart upload, List<Path> all) {
    try {
      return new Deployment(server.upload("/deployments", upload));
    } catch (Problem.Refusal e) {
      String message = String.valueOf(e.getMessage());
      String paths =
          all.stream()
              .filter(file -> file.getParent() != null)
              .filter(file -> message.contains("'" + file.getFileName() + "'"))
              .map(file -> "\n  " + file.normalize())
              .collect(Collectors.joining());
      if (paths.isEmpty()) throw e;
      throw new Problem(message.stripTrailing() + "\nFiles:" + paths, e);
    }
  }

  private static void addRow(Table table, Deployed one, Deployment answer) {
    List<String> unchanged = answer.unchangedKeys();
    String mark = answer.isStaged() ? "staged" : "";
    var process = one.processDefinition();
    var decision = one.decisionDefinition();
    var form = one.form();
    var file = one.resource();
    Row row =
        (id, version, key) ->
            table.row(id, version, key, unchanged.contains(key) ? "unchanged" : mark);
    if (one.hasProcessDefinition())
      row.add(
          process.processDefinitionId(),
          process.processDefinitionVersion(),
          process.processDefinitionKey());
    if (one.hasDecisionDefinition())
      row.add(
          decision.decisionDefinitionId(), decision.version(), decision.decisionDefinitionKey());
    if (one.hasForm()) row.add(form.formId(), form.version(), form.formKey());
    if (one.hasResource()) row.add(file.resourceId(), file.version(), file.resourceKey());
  }

  private interface Row {
    void add(String id, long version, String key);
  }

  private List<Path> all() {
    var all = new ArrayList<Path>();
    for (Path file : files) {
      try {
        if (Files.isDirectory(file)) all.addAll(ModelFolder.list(file, ModelFolder::isModel, null));
        else all.add(file);
      } catch (IOException e) {
        throw new Problem.Misuse("Cannot list '%s': %s".formatted(file, ClientException.reason(e)));
      }
    }
    return all;
  }
}
