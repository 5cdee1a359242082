package io.skep.adapter.rest.job;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.command.OperationReferences;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.instance.ElementRoutes;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.policy.access.PollGuard;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.List;

/// Routes for job workers.
public final class JobRoutes implements RouteTable.Source {
  private static final String JOB = "/v2/jobs/{jobKey}";
  private static final List<String> CORRECTABLE =
      List.of(
          "assignee", "candidateGroups", "candidateUsers", "dueDate", "followUpDate", "priority");

  private final CommandGateway commands;
  private final JobActivation activation;
  private final RestSettings settings;
  private final PollGuard polls;

  @Inject
  public JobRoutes(
      CommandGateway commands, JobActivation activation, RestSettings settings, Access access) {
    polls = new PollGuard(access);
    this.commands = commands;
    this.activation = activation;
    this.settings = settings;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.ACTIVATE_JOBS)
        .post("/v2/jobs/activation", this::activate)
        .requiring(Operation.UPDATE_INSTANCE)
        .post(JOB + "/completion", CommandCall.done(commands, JobRoutes::complete))
        .post(JOB + "/failure", CommandCall.done(commands, JobRoutes::fail))
        .post(JOB + "/error", CommandCall.done(commands, JobRoutes::throwError))
        .patch(JOB, CommandCall.done(commands, JobRoutes::update))
        .requiring(Operation.REPAIR_INSTANCE)
        .post(JOB + "/retry", CommandCall.done(commands, JobRoutes::retry));
  }

  private static long key(Request request) {
    return request.key("jobKey");
  }

  private void activate(Request request, Client client) {
    JsonBody body = request.body();
    for (String needed : List.of("timeout", "maxJobsToActivate"))
      if (!body.has(needed)) throw body.missing(needed);
    var command =
        new ActivateJobs(
            body.neededText("type"),
            body.text("worker", ""),
            body.number("timeout", 0),
            body.smallNumber("maxJobsToActivate", 0),
            body.texts("fetchVariable"),
            Tenants.ofMany(request),
            settings.maxJobBytes(),
            OnlyProcesses.updatedBy(request.tenants().grants()),
            body.bool("withLease", false),
            false);
    long requestTimeoutMs = body.number("requestTimeout", 0);
    body.refuseRest();
    request.rate().count();
    new JobsCall(command, commands, client, settings.maxBodyBytes())
        .start(activation, requestTimeoutMs, receiver -> polls.guard(request.caller(), receiver));
  }

  private static Command complete(Request request) {
    JsonBody body = request.body();
    JsonObject variables = body.object("variables");
    JobResult result = body.has("result") ? result(body.child("result")) : null;
    return new CompleteJob(
        key(request), variables, result, leaseToken(body), body.text("businessId", ""));
  }

  /// Clients from before the release of 8.10 call it `leaseToken`.
  private static String leaseToken(JsonBody body) {
    String former = body.text("leaseToken", "");
    String token = body.text("jobLeaseToken", "");
    if (!token.isEmpty() && !former.isEmpty() && !token.equals(former))
      throw Problem.invalid(
          "Expected jobLeaseToken and leaseToken to be the same, but they differ: send one of them");
    return token.isEmpty() ? former : token;
  }

  private static JobResult result(JsonBody result) {
    String type = result.text("type", "userTask");
    if (!type.equals("userTask") && !type.equals("adHocSubProcess"))
      throw result.unreadable("type", "userTask or adHocSubProcess");
    return new JobResult(
        result.bool("denied", false),
        result.text("deniedReason", ""),
        corrections(result.child("corrections")),
        ElementRoutes.activities(result, "activateElements"),
        result.bool("isCompletionConditionFulfilled", false),
        result.bool("isCancelRemainingInstances", false));
  }

  /// What is not given stays as it is, and an empty list says that there is to be none.
  private static JsonObject corrections(JsonBody given) {
    var corrections = new JsonObject.Builder();
    for (String attribute : CORRECTABLE) {
      byte[] value = given.value(attribute);
      if (value != null) corrections.append(attribute, value);
    }
    return corrections.build();
  }

  private static Command fail(Request request) {
    JsonBody body = request.body();
    return new FailJob(
        key(request),
        body.smallNumber("retries", 0),
        Math.max(0, body.number("retryBackOff", 0)),
        body.text("errorMessage", ""),
        body.object("variables"),
        leaseToken(body));
  }

  private static Command throwError(Request request) {
    JsonBody body = request.body();
    return new ThrowError(
        key(request),
        body.neededText("errorCode"),
        body.text("errorMessage", ""),
        body.object("variables"),
        leaseToken(body));
  }

  private static Command retry(Request request) {
    return OperationReferences.of(request.body(), new EndBackoff(key(request)));
  }

  private static Command update(Request request) {
    JsonBody body = request.body();
    JobChanges changes = changes(body);
    return OperationReferences.of(body, changes.of(key(request), leaseToken(body)));
  }

  /// Reads the `changeset` of an update.
  ///
  /// @throws Problem if it changes nothing
  public static JobChanges changes(JsonBody body) {
    JsonBody given = body.child("changeset");
    JobChanges changes = JobChanges.NONE;
    if (given.has("retries")) changes = changes.withRetries(given.smallNumber("retries", 0));
    if (given.has("timeout")) changes = changes.withTimeout(given.number("timeout", 0));
    if (given.has("priority")) changes = changes.withPriority(given.smallNumber("priority", 0));
    if (!changes.isEmpty()) return changes;
    throw Problem.invalid(
        "Expected new retries, a new timeout or a new priority in the changeset, but got none of them");
  }
}
