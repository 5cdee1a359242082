package io.skep.cli.definition;

import io.skep.api.ClientException;
import io.skep.api.Multipart;
import io.skep.api.model.Deployed;
import io.skep.api.model.Deployment;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "deploy",
    description = "Deploys processes, decisions and forms in one atomic deployment.")
public final class Deploy implements Runnable {
  private static final List<String> ENDINGS = List.of(".bpmn", ".dmn", ".form");

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Files, or directories with .bpmn, .dmn and .form files")
  private List<Path> files;

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var upload = new Multipart();
    upload.text("tenantId", tenant.id());
    for (Path file : all()) {
      try {
        upload.file("resources", file.getFileName().toString(), Files.readAllBytes(file));
      } catch (IOException e) {
        throw new Problem.Misuse(
            "Expected to read '%s', but %s".formatted(file, ClientException.reason(e)));
      }
    }
    var answer = new Deployment(server.upload("/deployments", upload));
    if (output.tookJson(answer)) return;
    var table = new Table("DEPLOYED", "VERSION", "KEY");
    for (var one : answer.deployments()) addRow(table, one);
    output.table(table);
    for (var warning : answer.warnings())
      output.warn(
          "Warning: element %s of %s: %s"
              .formatted(warning.elementId(), warning.processDefinitionId(), warning.message()));
  }

  private static void addRow(Table table, Deployed one) {
    var process = one.processDefinition();
    var decision = one.decisionDefinition();
    var file = one.resource();
    if (one.hasProcessDefinition())
      table.row(
          process.processDefinitionId(),
          process.processDefinitionVersion(),
          process.processDefinitionKey());
    if (one.hasDecisionDefinition())
      table.row(
          decision.decisionDefinitionId(), decision.version(), decision.decisionDefinitionKey());
    if (one.hasForm()) table.row(one.form().formId(), one.form().version(), one.form().formKey());
    if (one.hasResource()) table.row(file.resourceId(), file.version(), file.resourceKey());
  }

  private List<Path> all() {
    var all = new ArrayList<Path>();
    for (Path file : files) {
      if (!Files.isDirectory(file)) {
        all.add(file);
        continue;
      }
      try (Stream<Path> inside = Files.walk(file)) {
        int before = all.size();
        inside.filter(Deploy::isModel).sorted().forEach(all::add);
        if (all.size() == before)
          throw new Problem.Misuse(
              "Expected .bpmn, .dmn or .form files in '%s', but there are none".formatted(file));
      } catch (IOException e) {
        throw new Problem.Misuse(
            "Expected to list '%s', but %s".formatted(file, ClientException.reason(e)));
      }
    }
    return all;
  }

  private static boolean isModel(Path file) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    return Files.isRegularFile(file) && ENDINGS.stream().anyMatch(name::endsWith);
  }
}
