package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "limit",
    description = {
      "Lists limits and pauses of jobs, or sets the limit of a type in place of the one before.",
      "A limit holds over the whole cluster."
    })
public final class Limit implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "TYPE", description = "The job type")
  private @Nullable String type;

  @Option(
      names = "--max-active",
      paramLabel = "N",
      description = "How many jobs workers may have at once")
  private @Nullable Long maxActive;

  @Option(names = "--rate", paramLabel = "N", description = "How many are handed out in any period")
  private @Nullable Long rate;

  @Option(names = "--period", paramLabel = "SPAN", description = "Of the rates, such as 1m: 1s")
  private @Nullable String period;

  @Option(
      names = "--key",
      paramLabel = "VARIABLE",
      description = "Jobs take turns by its value, such as order.customerId")
  private @Nullable String key;

  @Option(
      names = "--max-active-per-key",
      paramLabel = "N",
      description = "As --max-active, for each value of the key")
  private @Nullable Long maxActivePerKey;

  @Option(
      names = "--rate-per-key",
      paramLabel = "N",
      description = "As --rate, for each value of the key")
  private @Nullable Long ratePerKey;

  @Option(names = "--remove", description = "Removes the limit of the type")
  private boolean remove;

  @Mixin private Tenant tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode limit = limit();
    if (limit.isEmpty() && !remove) list();
    else if (type == null) throw new Problem.Misuse("Expected a TYPE, but there is none");
    else if (remove && !limit.isEmpty())
      throw new Problem.Misuse("Expected either --remove or a limit, but got both");
    else change(type, limit);
  }

  private ObjectNode limit() {
    ObjectNode limit = JsonNodeFactory.instance.objectNode();
    if (maxActive != null) limit.put("maxActive", maxActive);
    if (rate != null) limit.put("rate", rate);
    if (period != null) limit.put("period", TimeSpans.parse("--period", period));
    if (key != null) limit.put("key", key);
    if (maxActivePerKey != null) limit.put("maxActivePerKey", maxActivePerKey);
    if (ratePerKey != null) limit.put("ratePerKey", ratePerKey);
    return limit;
  }

  private void change(String type, ObjectNode limit) {
    String path = JobControls.path("job-types", type, "/limit", tenant);
    if (!output.tookJson(remove ? server.delete(path) : server.put(path, limit)))
      output.say("%s the limit of %s", remove ? "Removed" : "Set", Table.printable(type));
  }

  private void list() {
    JsonNode all = server.get("/job-types");
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.put("isComplete", all.path("isComplete").asBoolean());
    var items = answer.putArray("items");
    var processes = answer.putArray("pausedProcesses");
    var table = new Table("TYPE", "TENANT", "STATE", "LIMIT", "ACTIVE", "IN PERIOD", "WAITING");
    for (JsonNode item : all.path("items")) {
      boolean isSet = item.hasNonNull("limit") || item.path("isPaused").asBoolean();
      if (!isSet || (type != null && !type.equals(item.path("jobType").asText()))) continue;
      items.add(item);
      table.wholeRow(
          Output.text(item, "jobType"),
          Output.text(item, "tenantId"),
          state(item),
          JobControls.words(item.path("limit")),
          Output.text(item, "active"),
          Output.text(item, "recent"),
          Output.text(item, "waiting"));
    }
    all.path("pausedProcesses").forEach(processes::add);
    if (output.tookJson(answer)) return;
    output.page(answer, table, "No such job type is limited or paused");
    if (!all.path("isComplete").asBoolean())
      output.say("The counts lack a partition that does not answer");
    for (JsonNode process : processes)
      output.say(
          "The jobs of process %s (%s) are paused",
          Table.printable(Output.text(process, "processDefinitionId")),
          Table.printable(Output.text(process, "tenantId")));
  }

  private static String state(JsonNode item) {
    if (item.path("isPaused").asBoolean()) return "paused";
    if (item.path("isHeldBack").asBoolean()) return "at its limit";
    long keys = item.path("heldBackKeys").asLong();
    return keys == 0 ? "open" : "keys at their limit: " + keys;
  }
}
