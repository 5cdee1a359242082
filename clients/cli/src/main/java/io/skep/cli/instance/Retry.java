package io.skep.cli.instance;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.api.Search;
import io.skep.cli.argument.Moments;
import io.skep.cli.batch.Action;
import io.skep.cli.batch.Batch;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.time.Instant;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "retry",
    description = {
      "Retries a failed step: gives its job new retries if it has one, and resolves the incident.",
      "The exit code is 1 if an incident comes again."
    })
public final class Retry implements Runnable {
  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description = "Of an incident, or of an instance with all its incidents; else a filter")
  private @Nullable Long key;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "With a KEY: how often the job may fail: 1")
  private @Nullable Integer retries;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "With a KEY: waits so long for a worker to do the job or to fail again")
  private @Nullable Integer waitSeconds;

  @Mixin private Batch batch;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (batch.isMeant(key != null)) retryAll();
    else retry(requireNonNull(key));
  }

  private void retryAll() {
    if (retries != null || waitSeconds != null)
      throw new Problem.Misuse("Expected --retries and --wait with a KEY, but got a filter");
    String operation = batch.run(Action.RETRY, server, output);
    if (operation == null) return;
    var again =
        new Search("process-instances")
            .matching(Action.RETRY.within(JsonNodeFactory.instance.objectNode()))
            .where("batchOperationKey", operation);
    long count = again.limit(1).ask(server).at("/page/totalItems").asLong();
    if (count > 0)
      throw new Problem(
          "It has failed again in %s: see 'skep incidents'"
              .formatted(Operation.counted(count, "instance")));
  }

  private void retry(long key) {
    JsonNode incidents = incidentsOf(key);
    for (JsonNode incident : incidents) resolve(incident);
    Instant deadline = Instant.now().plusSeconds(waitSeconds == null ? 0 : waitSeconds);
    var problems = new StringJoiner("\n");
    for (JsonNode incident : incidents) {
      String problem = outcome(incident, deadline);
      if (problem != null) problems.add(problem);
    }
    if (problems.length() > 0) throw new Problem(problems.toString());
  }

  /// An instance without incidents of its own stands for those that it has called.
  private JsonNode incidentsOf(long key) {
    JsonNode found = active("incidents").where("incidentKey", key).all(server);
    if (found.isEmpty()) found = active("incidents").where("processInstanceKey", key).all(server);
    try {
      if (found.isEmpty()) found = active("process-instances/" + key + "/incidents").all(server);
    } catch (Problem.Refusal e) {
      if (!e.isNotFound()) throw e;
    }
    if (!found.isEmpty()) return found;
    throw new Problem(
        "Expected the key of an incident or of an instance that has one, but got " + key);
  }

  private void resolve(JsonNode incident) {
    String job = Output.text(incident, "jobKey");
    if (!job.isEmpty()) {
      var body = JsonNodeFactory.instance.objectNode();
      body.putObject("changeset").put("retries", retries == null ? 1 : retries);
      server.patch("/jobs/" + job, body);
    }
    String path = "/incidents/" + Output.text(incident, "incidentKey") + "/resolution";
    if (!output.tookJson(server.post(path, JsonNodeFactory.instance.objectNode())))
      output.say(
          "Tried %s again in instance %s",
          Table.printable(Output.text(incident, "elementId")),
          Output.text(incident, "processInstanceKey"));
  }

  /// What needs no worker has been tried when the incident is resolved.
  ///
  /// @return what is wrong, `null` if nothing is
  private @Nullable String outcome(JsonNode resolved, Instant deadline) {
    String job = Output.text(resolved, "jobKey");
    for (int looks = 1; ; looks++) {
      // Asked first, so that an incident which follows the job's end is seen.
      boolean isAwaited = waitSeconds != null && !job.isEmpty() && isOpen(job);
      var atElement =
          active("incidents")
              .where("elementInstanceKey", Output.text(resolved, "elementInstanceKey"));
      for (JsonNode incident : atElement.ask(server).path("items"))
        if (!incident.path("incidentKey").equals(resolved.path("incidentKey")))
          return "It has failed again, incident %s: %s"
              .formatted(
                  Output.text(incident, "incidentKey"), Output.text(incident, "errorMessage"));
      if (!isAwaited) return null;
      if (!Instant.now().isBefore(deadline))
        return "Expected a worker to do job %s within %d s, but it is still open"
            .formatted(job, waitSeconds);
      Moments.pause(looks);
    }
  }

  private boolean isOpen(String job) {
    var open = new Search("jobs").where("jobKey", job).without("endTime");
    return !open.ask(server).path("items").isEmpty();
  }

  private static Search active(String incidents) {
    return new Search(incidents).where("state", "ACTIVE");
  }
}
