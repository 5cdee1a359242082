package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ChangePreview;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Restarts;
import io.skep.cli.argument.Values;
import io.skep.cli.batch.Batch;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.DryRunReport;
import io.skep.cli.batch.FilterReading;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.connection.InstanceLookup;
import io.skep.cli.connection.Lookups;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restart",
    description =
        "Restarts finished instances with their variables, from the start event or at an element.")
public final class Restart implements Runnable {
  /// How many instances go into one call.
  private static final int AT_ONCE = 100;

  /// How many instances a dry run lists.
  private static final int LISTED = 1_000;

  @Parameters(
      arity = "0..*",
      paramLabel = "KEY",
      description = "Process instance keys or business IDs; omit them to use a filter")
  private List<String> words = List.of();

  @Mixin private Batch batch;

  @Option(
      names = "--at",
      paramLabel = "ELEMENT",
      description = "Start at this element; can be repeated")
  private List<String> elementIds = List.of();

  @Option(
      names = "--to-version",
      paramLabel = "N",
      description = "Process version to run; -1 is the latest")
  private @Nullable Long version;

  @Mixin private Values values;

  @Option(names = "--again", description = "Include instances that were already restarted")
  private boolean again;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode plan = plan();
    ArrayNode results = plan.arrayNode();
    var answer = new Restarts(plan.objectNode().set("results", results));
    boolean hasFilter = batch.isMeant(!words.isEmpty());
    List<Long> keys = words.stream().map(word -> InstanceLookup.key(word, server)).toList();
    if (batch.confirmation().isDryRun()) {
      preview(plan);
      return;
    }
    try {
      if (hasFilter) restartFound(plan, results);
      else for (long key : keys) results.add(restart(key, plan));
    } finally {
      show(answer);
    }
    long failed = answer.results().stream().filter(result -> result.hasMessage()).count();
    if (failed > 0)
      throw new Problem(
          "Of %s, %,d were not restarted. You can repeat the command: without --again, it skips restarted instances"
              .formatted(Operation.counted(results.size(), "instance"), failed));
  }

  private ObjectNode plan() {
    ObjectNode plan = Json.object().put("again", again);
    for (String id : elementIds)
      plan.withArrayProperty("startInstructions").addObject().put("elementId", id);
    if (version != null) plan.put("processDefinitionVersion", version);
    return plan.set("variables", values.read());
  }

  /// One that is refused is no reason to leave out the others.
  private JsonNode restart(long key, ObjectNode plan) {
    try {
      return server.post("/process-instances/" + key + "/restart", plan);
    } catch (Problem.Refusal e) {
      return plan.objectNode()
          .put("endedProcessInstanceKey", Long.toString(key))
          .put("status", e.isPassing() ? "FAILED" : "REFUSED")
          .put("message", e.getMessage());
    }
  }

  /// Lists them first: a new instance may end at once, and must not be found in its turn.
  private List<String> find() {
    ObjectNode filter = batch.filter().read();
    filter.putObject("parentProcessInstanceKey").put("$exists", false);
    filter.withObjectProperty("endDate").put("$exists", true);
    List<String> found =
        keysOf(new Search("process-instances").matching(filter).all(server, ProcessInstance::new));
    batch.confirmation().checkCount(found.size());
    return found;
  }

  /// Lists as many as one call takes.
  private void preview(ObjectNode plan) {
    List<String> found = find();
    ObjectNode filter = batch.filter().read();
    FilterReading.print(filter, output);
    ObjectNode answer = Json.object();
    if (found.isEmpty()) answer.putArray("matches");
    else {
      ArrayNode listed = filter.putObject("processInstanceKey").putArray("$in");
      found.stream().limit(LISTED).forEach(listed::add);
      answer.setAll(
          (ObjectNode)
              server.post("/process-instances/restart/dry-run", plan.set("filter", filter)));
    }
    var preview = new ChangePreview(answer.put("selectedCount", found.size()));
    DryRunReport.ofSelection(preview, "root instances that have ended", output);
  }

  private void restartFound(ObjectNode plan, ArrayNode results) {
    ObjectNode conditions = batch.filter().read();
    List<String> found = find();
    if (found.isEmpty()) {
      if (!output.isJson())
        output.say("Nothing to do: the filter matches no root instances that have ended");
      FilterReading.print(conditions, output);
      return;
    }
    batch
        .confirmation()
        .ask(() -> "Restart " + Operation.counted(found.size(), "instance"), conditions, output);
    for (int from = 0; from < found.size(); from += AT_ONCE) {
      ObjectNode body = plan.deepCopy();
      ArrayNode some = body.putObject("filter").putObject("processInstanceKey").putArray("$in");
      found.subList(from, Math.min(found.size(), from + AT_ONCE)).forEach(some::add);
      Confirmation.confirming(some.size(), body);
      var answer = new Restarts(server.post("/process-instances/restart", body));
      results.addAll(Json.array(answer.results()));
      if (found.size() > AT_ONCE)
        output.progress("%,d of %,d".formatted(results.size(), found.size()));
    }
  }

  /// Without the restarts of others among them, which an earlier run of the command has made.
  private List<String> keysOf(List<ProcessInstance> instances) {
    Set<String> marks =
        instances.stream()
            .map(each -> Lookups.RESTART_TAG + each.processInstanceKey())
            .collect(Collectors.toSet());
    return instances.stream()
        .filter(each -> again || each.tags().stream().noneMatch(marks::contains))
        .map(ProcessInstance::processInstanceKey)
        .toList();
  }

  private void show(Restarts answer) {
    if (output.tookJson(answer) || answer.results().isEmpty()) return;
    var table = new Table("ENDED", "NEW", "RESULT");
    for (var result : answer.results()) {
      String why = result.hasMessage() ? ": " + result.message() : "";
      table.wholeRow(
          result.endedProcessInstanceKey(),
          result.processInstanceKey(),
          Output.words(result.status()) + why);
    }
    output.table(table);
  }
}
