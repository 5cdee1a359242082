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
      "Lists retry policies, or sets or replaces the policy of a job type.",
      "The policy overrides the model's policy. A worker's backoff overrides both."
    })
public final class RetryPolicies implements Runnable {
  @Parameters(arity = "0..1", paramLabel = "TYPE", description = "Job type")
  private @Nullable String type;

  @Option(
      names = "--backoff",
      paramLabel = "DURATION",
      split = ",",
      description =
          "Delay after the first failure, such as 10s, or after each failure in turn: 1m,5m,1h")
  private List<String> backoffs = new ArrayList<>();

  @Option(
      names = "--multiplier",
      paramLabel = "N",
      description = "Factor by which the last backoff grows with each further failure (default: 1)")
  private @Nullable BigDecimal multiplier;

  @Option(names = "--max-backoff", paramLabel = "DURATION", description = "Maximum backoff")
  private @Nullable String maxBackoff;

  @Option(
      names = "--jitter",
      paramLabel = "SHARE",
      description =
          "Fraction by which a backoff may be randomly shortened, from 0 to 1 (default: 0)")
  private @Nullable BigDecimal jitter;

  @Option(
      names = "--no-retry-on",
      paramLabel = "TEXT",
      description =
          "Raise an incident immediately if the error message contains this text; can be repeated")
  private List<String> noRetryOn = new ArrayList<>();

  @Option(
      names = "--max-timeouts",
      paramLabel = "N",
      description = "Raise an incident when a job has timed out N times")
  private @Nullable Integer maxTimeouts;

  @Option(names = "--remove", description = "Remove the policy of the job type")
  private boolean remove;

  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode policy = policy();
    if (policy.isEmpty() && !remove) list();
    else change(requireNonNull(type), policy);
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
    if (maxTimeouts != null) policy.put("maxTimeouts", maxTimeouts);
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
    boolean hasNone =
        remove
            && SettingsBefore.read(server, tenant)
                .isAlready(false, type, JobTypeSetting::hasRetryPolicy);
    if (output.tookJson(remove ? server.delete(path) : server.put(path, policy))) return;
    if (hasNone) output.say("Nothing to do: %s has no retry policy", Table.printable(type));
    else output.say("%s the retry policy of %s", remove ? "Removed" : "Set", Table.printable(type));
  }

  private void list() {
    ObjectNode answer = Json.object();
    var items = answer.putArray("items");
    var table =
        new Table(
            "TYPE",
            "TENANT",
            "BACKOFF",
            "MULTIPLIER",
            "MAX",
            "JITTER",
            "MAX TIMEOUTS",
            "NO RETRY ON");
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
          policy.hasMaxTimeouts() ? policy.maxTimeouts() : "",
          String.join("\n", policy.noRetryOn()));
    }
    if (!output.tookJson(answer))
      output.table(table, "No matching retry policies. Models may define their own");
  }
}
