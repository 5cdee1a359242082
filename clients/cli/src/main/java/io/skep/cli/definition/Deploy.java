package io.skep.cli.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Multipart;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "deploy",
    description = "Deploys processes, decisions and forms, all of them or none.")
public final class Deploy implements Runnable {
  private static final List<String> ENDINGS = List.of(".bpmn", ".dmn", ".form");

  /// What a deployment may hold, the name of its key, and the name by which people know it.
  private static final Map<String, String> KINDS =
      Map.of(
          "processDefinition", "processDefinitionId",
          "decisionDefinition", "decisionDefinitionId",
          "form", "formId",
          "resource", "resourceId");

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Files, or folders whose .bpmn, .dmn and .form files are taken")
  private List<Path> files;

  @Mixin private Tenant tenant;
  @Mixin private Server server;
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
            "Expected to read '%s', but %s".formatted(file, Problem.reason(e)));
      }
    }
    JsonNode answer = server.upload("/deployments", upload);
    if (output.tookJson(answer)) return;
    var table = new Table("DEPLOYED", "VERSION", "KEY");
    for (JsonNode one : answer.path("deployments"))
      KINDS.forEach(
          (kind, id) -> {
            JsonNode made = one.path(kind);
            if (!made.isObject()) return;
            String version = made.path("processDefinitionVersion").asText("");
            table.row(
                made.path(id).asText(),
                version.isEmpty() ? made.path("version").asText() : version,
                made.path(kind + "Key").asText());
          });
    output.table(table);
    for (JsonNode warning : answer.path("warnings"))
      output.warn(
          "Warning: element %s of %s: %s"
              .formatted(
                  Output.text(warning, "elementId"),
                  Output.text(warning, "processDefinitionId"),
                  Output.text(warning, "message")));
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
            "Expected to look into '%s', but %s".formatted(file, Problem.reason(e)));
      }
    }
    return all;
  }

  private static boolean isModel(Path file) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    return Files.isRegularFile(file) && ENDINGS.stream().anyMatch(name::endsWith);
  }
}
