package io.skep.cli.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.JobTypeSettings;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "retry-policy",
    description = {
      "Lists the retry policies of job types, or sets that of one in place of the one before.",
      "It comes before the model's, and after a back-off that the worker names."
    })
public final class RetryPolicies implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "TYPE", description = "The job type")
  private @Nullable String type;

  @Option(
      names = "--backoff",
      paramLabel = "SPAN",
      split = ",",
      description = "After the first failure, such as 10s; or after each in turn: 1m,5m,1h")
  private List<String> backoffs = new ArrayList<>();

  @Option(
      names = "--multiplier",
      paramLabel = "N",
      description = "By which the last back-off grows with each further failure: 1")
  private @Nullable BigDecimal multiplier;

  @Option(names = "--max-backoff", paramLabel = "SPAN", description = "The longest back-off")
  private @Nullable String maxBackoff;

  @Option(
      names = "--jitter",
      paramLabel = "SHARE",
      description = "How much of a back-off may be taken off at random, 0 to 1: 0")
  private @Nullable BigDecimal jitter;

  @Option(
      names = "--no-retry-on",
      paramLabel = "TEXT",
      description = "An error message with this text is an incident at once; may be repeated")
  private List<String> noRetryOn = new ArrayList<>();

  @Option(names = "--remove", description = "Removes the policy of the type")
  private boolean remove;

  @Mixin private Tenant tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode policy = policy();
    if (policy.isEmpty() && !remove) list();
    else if (type == null) throw new Problem.Misuse("Expected a TYPE, but there is none");
    else if (remove && !policy.isEmpty())
      throw new Problem.Misuse("Expected either --remove or a policy, but got both");
    else change(type, policy);
  }

  private ObjectNode policy() {
    ObjectNode policy = Json.object();
    if (!backoffs.isEmpty())
      policy.put(
          "backoff",
          String.join(",", backoffs.stream().map(each -> iso("--backoff", each)).toList()));
    if (multiplier != null) policy.put("multiplier", multiplier);
    if (maxBackoff != null) policy.put("maxBackoff", iso("--max-backoff", maxBackoff));
    if (jitter != null) policy.put("jitter", jitter);
    if (!noRetryOn.isEmpty()) noRetryOn.forEach(policy.putArray("noRetryOn")::add);
    return policy;
  }

  /// What is listed can be typed again.
  private static String iso(String option, String span) {
    return span.startsWith("P")
        ? span
        : Duration.ofMillis(TimeSpans.parse(option, span)).toString();
  }

  private void change(String type, ObjectNode policy) {
    String path = JobControls.path("job-types", type, "/retry-policy", tenant);
    if (!output.tookJson(remove ? server.delete(path) : server.put(path, policy)))
      output.say("%s the retry policy of %s", remove ? "Removed" : "Set", Table.printable(type));
  }

  private void list() {
    ObjectNode answer = Json.object();
    var items = answer.putArray("items");
    var table =
        new Table("TYPE", "TENANT", "BACKOFF", "MULTIPLIER", "MAX", "JITTER", "NO RETRY ON");
    for (var item : new JobTypeSettings(server.get("/job-types")).items()) {
      var policy = item.retryPolicy();
      if (!item.hasRetryPolicy() || (type != null && !type.equals(item.jobType()))) continue;
      items.add(item.json());
      table.wholeRow(
          item.jobType(),
          item.tenantId(),
          policy.backoff(),
          policy.multiplier(),
          policy.maxBackoff(),
          policy.jitter(),
          String.join("\n", policy.noRetryOn()));
    }
    if (!output.tookJson(answer))
      output.table(table, "There are no such policies; models may have their own");
  }
}
