package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.IncidentPage;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "fail",
    description = "Fails a job, or throws a BPMN error for it, as a worker would.")
public final class Fail implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Job key")
  private long key;

  @Option(
      names = {"--message", "-m"},
      paramLabel = "TEXT",
      description = "Error message")
  private String message = "Failed from the command line";

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "Remaining retries (default: 0, which raises an incident)")
  private @Nullable Integer retries;

  @Option(
      names = "--backoff",
      paramLabel = "DURATION",
      converter = TimeSpans.OrSeconds.class,
      description = "With --retries: the delay before the job can be activated again, such as 30s")
  private @Nullable Duration backoff;

  @Option(names = "--error", paramLabel = "CODE", description = "Throw a BPMN error with this code")
  private @Nullable String errorCode;

  @Mixin private Values variables;
  @Mixin private LeaseOverride lease;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer = send(body());
    if (output.tookJson(answer)) return;
    if (errorCode == null) output.say("Failed job %d; retries left: %d", key, retriesLeft());
    else output.say("Job %d has thrown the error %s", key, Table.whole(errorCode));
    var raised = new Search("incidents").where("jobKey", key).where("state", "ACTIVE");
    for (var incident : raised.ask(server, IncidentPage::new).items())
      output.say("Incident %s: %s", incident.incidentKey(), incident.errorMessage());
  }

  private int retriesLeft() {
    return retries == null ? 0 : retries;
  }

  private ObjectNode body() {
    ObjectNode body = Json.object().put("errorMessage", message);
    body.set("variables", variables.read());
    if (errorCode != null) {
      if (retries != null || backoff != null)
        throw new Problem.Misuse(
            "Use --error without --retries and --backoff, because an error is not retried");
      return body.put("errorCode", errorCode);
    }
    if (retriesLeft() < 0) throw new Problem.Misuse("Use --retries of 0 or more, not " + retries);
    body.put("retries", retriesLeft());
    if (backoff == null) return body;
    if (backoff.isNegative()) throw new Problem.Misuse("Use a --backoff of 0s or more");
    if (retriesLeft() == 0) throw new Problem.Misuse("Add --retries 1 or more to use --backoff");
    return body.put("retryBackOff", backoff.toMillis());
  }

  private JsonNode send(ObjectNode body) {
    try {
      return lease.post(server, "/jobs/" + key + (errorCode == null ? "/failure" : "/error"), body);
    } catch (Problem.Refusal e) {
      if (!e.isNotFound()) throw e;
      throw new Problem("No open job has the key %d. 'skep job list' lists them".formatted(key), e);
    }
  }
}
