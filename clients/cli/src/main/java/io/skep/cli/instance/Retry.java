package io.skep.cli.instance;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.BatchOperation;
import io.skep.api.model.Incident;
import io.skep.api.model.IncidentPage;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstancePage;
import io.skep.cli.argument.TimeArguments;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.batch.Action;
import io.skep.cli.batch.Batch;
import io.skep.cli.batch.Confirmation;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.incident.IncidentBatch;
import io.skep.cli.incident.IncidentSelection;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "retry",
    description = {
      "Resolves an incident and retries the failed step. A failed job gets new retries.",
      "The exit code is 1 if the incident occurs again.",
      "--group, --process, --element, --error, --instance and --tenant select exactly the incidents that 'skep incident list' shows.",
      "Any other filter selects instances. Then it resolves all their incidents and those of called instances, at any depth. Skips those that you may not read and update, and warns if incidents remain. The exit code is 1 if that leaves nothing to retry."
    })
public final class Retry implements Runnable {
  private static final int SAMPLE = 10;

  /// The properties of an instance filter that an incident has too.
  private static final Set<String> OF_INCIDENTS =
      Set.of("processDefinitionId", "tenantId", "elementId", "errorMessage");

  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description =
          "Incident key, or a process instance key for all of its incidents; omit it to use a filter")
  private @Nullable Long key;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "With a KEY: the number of retries to give the job (default: 1)")
  private @Nullable Integer retries;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      converter = TimeSpans.OrSeconds.class,
      description =
          "With a KEY: how long to wait for the job to complete or fail again, such as 30s")
  private @Nullable Duration waitTime;

  @Option(
      names = "--current-inputs",
      description =
          "Evaluate the element's input mappings again, so that the retry uses corrected variables")
  private boolean withCurrentInputs;

  @Option(names = "--group", paramLabel = "ID", description = IncidentSelection.GROUP)
  private @Nullable String group;

  @Option(
      names = "--instance",
      paramLabel = "KEY",
      description = "Filter by the key of the incident's own process instance")
  private @Nullable Long instance;

  @Mixin private Batch batch;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean namesIncidents = group != null || instance != null;
    if (namesIncidents) Confirmation.check("incidents", key != null, true, false);
    else if (!batch.isMeant(key != null)) {
      retry(requireNonNull(key));
      return;
    }
    if (retries != null || waitTime != null)
      throw new Problem.Misuse("Use --retries and --wait with a KEY, not with a filter");
    // The state belongs to --element.
    ObjectNode filter = batch.filter().read().without("elementInstanceState");
    List<String> names = filter.propertyStream().map(Map.Entry::getKey).toList();
    if (OF_INCIDENTS.containsAll(names)) retrySelected(filter);
    else if (!namesIncidents && !names.contains("elementId") && !names.contains("errorMessage"))
      retryAll();
    else
      throw new Problem.Misuse(
          "Combine --group, --element, --error and --instance only with each other, --process and --tenant. The other filters select instances, with all their incidents");
  }

  private void retrySelected(ObjectNode filter) {
    if (instance != null) filter.put("processInstanceKey", instance.toString());
    ObjectNode selected = IncidentSelection.inGroup(group, filter, server);
    var sample =
        active("incidents").matching(selected).limit(SAMPLE).ask(server, IncidentPage::new);
    new StaleInputs(server, output).warnOfRetry(sample.items(), withCurrentInputs);
    new IncidentBatch(batch.confirmation(), server, output).retry(selected, resolution());
  }

  private void retryAll() {
    new StaleInputs(server, output).warnOfRetry(someIncidents(), withCurrentInputs);
    String operation = batch.run(Action.RETRY, resolution(), server, output);
    if (operation == null) return;
    if (new BatchOperation(server.get("/batch-operations/" + operation)).operationsTotalCount()
        == 0)
      throw new Problem(
          "No incident was retried. Either they were resolved in the meantime, or they are in instances that you may not read and update, such as called instances");
    // The items of the operation are incidents, so their instances have them as their own.
    var again =
        new Search("process-instances")
            .matching("errorMessage", Json.object().put("$exists", true))
            .where("batchOperationKey", operation);
    long count = again.limit(1).ask(server, ProcessInstancePage::new).page().totalItems();
    if (count > 0)
      throw new Problem(
          "The retry failed in %s: see 'skep incident list'"
              .formatted(Operation.counted(count, "instance")));
    warnOfRemainingIncidents();
  }

  /// Incidents of the first few instances that the filter selects.
  private List<Incident> someIncidents() {
    try {
      var instances =
          new Search("process-instances")
              .matching(Action.RETRY.within(batch.filter().read()))
              .limit(SAMPLE)
              .ask(server, ProcessInstancePage::new)
              .items();
      if (instances.isEmpty()) return List.of();
      var keys = Json.object();
      var among = keys.putArray("$in");
      instances.forEach(each -> among.add(each.processInstanceKey()));
      var incidents = active("incidents").matching("processInstanceKey", keys).limit(SAMPLE);
      return incidents.ask(server, IncidentPage::new).items();
    } catch (Problem.Refusal _) {
      // They only serve a warning. The operation reports what is wrong with the request.
      return List.of();
    }
  }

  private ObjectNode resolution() {
    return withCurrentInputs ? Json.object().put("withCurrentInputs", true) : Json.object();
  }

  /// An instance shows that one it has called has an incident, even if the caller cannot read it.
  private void warnOfRemainingIncidents() {
    var remaining =
        new Search("process-instances").matching(Action.RETRY.within(batch.filter().read()));
    var page = remaining.limit(1).ask(server, ProcessInstancePage::new).page();
    if (page.totalItems() > 0)
      output.warn(
          "Incidents remain in %s. Either they are new, or they are in instances that you may not read and update, such as called instances"
              .formatted(Confirmation.counted(page, "instance")));
  }

  private void retry(long key) {
    var incidents = incidentsOf(key);
    new StaleInputs(server, output).warnOfRetry(incidents, withCurrentInputs);
    for (var incident : incidents) resolve(incident);
    Instant deadline = Instant.now().plus(waitTime == null ? Duration.ZERO : waitTime);
    var problems = new StringJoiner("\n");
    for (var incident : incidents) {
      String problem = outcome(incident, deadline);
      if (problem != null) problems.add(problem);
    }
    if (problems.length() > 0) throw new Problem(problems.toString());
  }

  /// An instance without incidents of its own stands for those that it has called.
  private List<Incident> incidentsOf(long key) {
    var found = active("incidents").where("incidentKey", key).all(server, Incident::new);
    if (found.isEmpty())
      found = active("incidents").where("processInstanceKey", key).all(server, Incident::new);
    try {
      if (found.isEmpty())
        found = active("process-instances/" + key + "/incidents").all(server, Incident::new);
    } catch (Problem.Refusal e) {
      if (!e.isNotFound()) throw e;
    }
    if (!found.isEmpty()) return found;
    throw new Problem(
        "%d is not the key of an incident, or of an instance that has one. 'skep incident list' lists them"
            .formatted(key));
  }

  private void resolve(Incident incident) {
    String job = incident.jobKey();
    // With current inputs, the engine gives the job a retry, unless it rejects the request.
    boolean setsRetries = !job.isEmpty() && (retries != null || !withCurrentInputs);
    if (setsRetries) {
      var body = Json.object();
      body.putObject("changeset").put("retries", retries == null ? 1 : retries);
      server.patch("/jobs/" + job, body);
    }
    String path = "/incidents/" + incident.incidentKey() + "/resolution";
    JsonNode resolved;
    try {
      resolved = server.post(path, resolution());
    } catch (Problem.Refusal e) {
      // Setting the retries after the resolution instead would race with the job's worker.
      if (setsRetries)
        output.warn(
            "The retries of job %s were set to %d, but the retry was rejected"
                .formatted(job, retries == null ? 1 : retries));
      throw e;
    }
    if (!output.tookJson(resolved))
      output.say(
          "Retried %s in instance %s",
          Table.printable(incident.elementId()), incident.processInstanceKey());
  }

  /// What needs no worker has been tried when the incident is resolved.
  ///
  /// @return what is wrong, `null` if nothing is
  private @Nullable String outcome(Incident resolved, Instant deadline) {
    String job = resolved.jobKey();
    for (int looks = 1; ; looks++) {
      // Asked first, so that an incident which follows the job's end is seen.
      boolean isAwaited = waitTime != null && !job.isEmpty() && isOpen(job);
      var atElement =
          active("incidents").where("elementInstanceKey", resolved.elementInstanceKey());
      for (var incident : atElement.ask(server, IncidentPage::new).items())
        if (!incident.incidentKey().equals(resolved.incidentKey()))
          return "The retry failed with incident %s: %s"
              .formatted(incident.incidentKey(), incident.errorMessage());
      if (!isAwaited) return null;
      if (!Instant.now().isBefore(deadline))
        return "No worker has completed job %s within %s. It is still open"
            .formatted(job, TimeSpans.text(requireNonNull(waitTime).toMillis()));
      TimeArguments.pause(looks);
    }
  }

  private boolean isOpen(String job) {
    var open = new Search("jobs").where("jobKey", job).without("endTime");
    return open.first(server, Job::new) != null;
  }

  private static Search active(String incidents) {
    return new Search(incidents).where("state", "ACTIVE");
  }
}
