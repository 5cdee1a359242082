package io.skep.cli.job;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.JobTypeSetting;
import io.skep.api.model.JobTypeSettings;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "limit",
    description = {
      "Lists job limits and pauses, or sets or replaces the limit of a job type.",
      "A limit applies to the whole cluster."
    })
public final class Limit implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "TYPE", description = "Job type")
  private @Nullable String type;

  @Option(
      names = "--max-active",
      paramLabel = "N",
      description = "Maximum number of activated jobs at a time")
  private @Nullable Long maxActive;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Maximum number of activations per period")
  private @Nullable Long rate;

  @Option(
      names = "--period",
      paramLabel = "DURATION",
      description = "Period for the rates, such as 1m (default: 1s)")
  private @Nullable String period;

  @Option(
      names = "--key",
      paramLabel = "VARIABLE",
      description = "Variable whose values share the job type fairly, such as order.customerId")
  private @Nullable String key;

  @Option(
      names = "--max-active-per-key",
      paramLabel = "N",
      description = "Like --max-active, for each value of the key")
  private @Nullable Long maxActivePerKey;

  @Option(
      names = "--rate-per-key",
      paramLabel = "N",
      description = "Like --rate, for each value of the key")
  private @Nullable Long ratePerKey;

  @Option(names = "--remove", description = "Remove the limit of the job type")
  private boolean remove;

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode limit = limit();
    if (limit.isEmpty() && !remove) list();
    else change(requireNonNull(type), limit);
  }

  private ObjectNode limit() {
    ObjectNode limit = Json.object();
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
    boolean hasNone =
        remove
            && SettingsBefore.read(server, tenant).isAlready(false, type, JobTypeSetting::hasLimit);
    if (output.tookJson(remove ? server.delete(path) : server.put(path, limit))) return;
    if (hasNone) output.say("Nothing to do: %s has no limit", Table.printable(type));
    else output.say("%s the limit of %s", remove ? "Removed" : "Set", Table.printable(type));
  }

  private void list() {
    var all = new JobTypeSettings(server.get("/job-types"));
    ObjectNode answer = Json.object();
    answer.put("isComplete", all.isComplete());
    var items = answer.putArray("items");
    answer.set("pausedProcesses", Json.array(all.pausedProcesses()));
    var table = new Table("TYPE", "TENANT", "STATE", "LIMIT", "ACTIVE", "IN PERIOD", "WAITING");
    for (var item : all.items()) {
      boolean isSet = item.hasLimit() || item.isPaused();
      if (!isSet || (type != null && !type.equals(item.jobType()))) continue;
      items.add(item.json());
      table.wholeRow(
          item.jobType(),
          item.tenantId(),
          state(item),
          JobControls.words(item.limit()),
          item.hasActive() ? item.active() : "",
          item.hasRecent() ? item.recent() : "",
          item.waiting());
    }

    if (output.tookJson(answer)) return;
    output.table(table, "No matching job type is limited or paused");
    if (!all.isComplete())
      output.say("The counts are incomplete because a partition is not responding");
    for (var process : all.pausedProcesses())
      output.say(
          "The jobs of process %s (%s) are paused",
          Table.printable(process.processDefinitionId()), Table.printable(process.tenantId()));
  }

  private static String state(JobTypeSetting item) {
    if (item.isPaused()) return "paused";
    if (item.isHeldBack()) return "limited, at its limit";
    long keys = item.heldBackKeys();
    return keys == 0 ? "limited" : "limited, keys at their limit: " + keys;
  }
}
