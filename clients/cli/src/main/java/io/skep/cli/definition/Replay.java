package io.skep.cli.definition;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.api.model.ReplayResult;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.argument.TimeArguments;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.ProgressBar;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replay",
    description =
        "Runs ended instances with their recorded inputs in changed BPMN, DMN and form files, and"
            + " shows what differs from the default versions and which changes no instance reached."
            + " Deploys nothing and calls no worker.")
public final class Replay implements Runnable {
  /// The server's largest page.
  private static final int PAGE = 1_000;

  private static final int USUAL_LIMIT = 10_000;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Changed files, or directories with .bpmn, .dmn and .form files")
  private List<Path> files = List.of();

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Process of the instances (default: the only process in the files)")
  private @Nullable String process;

  @Option(names = "--version", paramLabel = "N", description = "Only instances of this version")
  private @Nullable Integer version;

  @Option(names = "--tenant", paramLabel = "ID", description = "Only instances of this tenant")
  private @Nullable String tenant;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Only instances that ended since then, such as 30d or 2026-03-01 (UTC)")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Only those that ended before then")
  private @Nullable String until;

  @Option(
      names = "--instance",
      paramLabel = "KEY",
      description = "Only this instance; can be repeated")
  private List<Long> instances = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description =
          "Replay at most this many, the latest first (default: 10000; all with --fail-on-difference)")
  private @Nullable Integer givenLimit;

  @Option(
      names = "--fail-on-difference",
      description =
          "Exit with code 1 if a difference is not accepted, the ID of a model looks mistyped, or an instance could not be compared although it followed its model")
  private boolean failsOnDifference;

  @Option(
      names = "--strict",
      description =
          "Like --fail-on-difference, and also fail if a named file has a new model that no instance calls, or if an --accept matches nothing")
  private boolean isStrict;

  @Option(
      names = "--accept",
      paramLabel = "ID",
      description =
          "An intended difference, by its ID in the report; * stands for any text. Can be repeated")
  private List<String> accepted = new ArrayList<>();

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description = "Scenario file whose workers and mocks respond where no input was recorded")
  private @Nullable Path scenario;

  private Function<Path, Map<String, String>> stubReader =
      _ -> {
        throw new IllegalStateException("Expected a reader of scenarios, but there is none");
      };

  @Mixin private Server server;
  @Mixin private Output output;
  @Mixin private ProgressBar progress;

  /// Sets the reader of `--scenario`, which returns the JSON of `workers` and `mocks` by these
  /// names.
  public void use(Function<Path, Map<String, String>> reader) {
    stubReader = reader;
  }

  @Override
  public void run() {
    boolean isGate = failsOnDifference || isStrict;
    int usualLimit = isGate ? Integer.MAX_VALUE : USUAL_LIMIT;
    int limit = givenLimit == null ? usualLimit : givenLimit;
    if (limit < 1) throw new Problem.Misuse("Use a --limit of 1 or more, not " + limit);
    ObjectNode request = request();
    var report = new ReplayReport(instances.stream().distinct().count());
    try {
      do {
        request.put("limit", Math.min(PAGE, limit - report.total()));
        var page = new ReplayResult(server.post("/process-instances/replay", request));
        report.add(page);
        request.put("after", page.endCursor());
        progress.show("Replayed", report.total(), -1);
      } while (report.hasMore() && report.total() < limit);
    } finally {
      progress.clear();
    }
    if (!output.tookJson(report.json())) ReplayText.print(report, output);
    String stale = Table.whole(String.join(", ", report.unusedAcceptances()));
    if (!stale.isEmpty()) output.warn("Warning: --accept matches no difference: " + stale);
    if (!isGate) return;
    ReplayVerdict.requireUse(report, isStrict ? namedFiles() : List.of());
    ReplayVerdict.requireNoDifference(report);
    if (isStrict && !stale.isEmpty())
      throw new Problem("Remove each --accept that matches no difference: " + stale);
  }

  /// The names of the files that are arguments themselves.
  private List<String> namedFiles() {
    return files.stream()
        .filter(file -> !Files.isDirectory(file))
        .map(file -> file.getFileName().toString())
        .toList();
  }

  private ObjectNode request() {
    ObjectNode request = Json.object();
    ArrayNode upload = request.putArray("files");
    for (Path file : files) {
      try {
        for (Path model : modelsIn(file))
          upload
              .addObject()
              .put("name", model.getFileName().toString())
              .put("content", Base64.getEncoder().encodeToString(Files.readAllBytes(model)));
      } catch (IOException e) {
        throw new Problem.Misuse("Cannot read '%s': %s".formatted(file, ClientException.reason(e)));
      }
    }
    if (upload.isEmpty()) throw new Problem.Misuse("Found no .bpmn, .dmn or .form files");
    if (scenario != null)
      stubReader
          .apply(scenario)
          .forEach((name, json) -> request.putRawValue(name, new RawValue(json)));
    Instant now = Instant.now();
    if (process != null) request.put("processDefinitionId", process);
    if (version != null) request.put("processDefinitionVersion", version);
    if (tenant != null) request.put("tenantId", tenant);
    if (since != null)
      request.put("endedFrom", TimeArguments.past("--since", since, now).toString());
    if (until != null)
      request.put("endedBefore", TimeArguments.past("--until", until, now).toString());
    if (!accepted.isEmpty()) accepted.forEach(request.putArray("accept")::add);
    ArrayNode keys = request.putArray("processInstanceKeys");
    instances.forEach(key -> keys.add(key.toString()));
    return request;
  }

  private static List<Path> modelsIn(Path file) throws IOException {
    return Files.isDirectory(file) ? ModelFolder.list(file, Replay::isModel, null) : List.of(file);
  }

  private static boolean isModel(Path file) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    return name.endsWith(".bpmn") || name.endsWith(".dmn") || name.endsWith(".form");
  }
}
