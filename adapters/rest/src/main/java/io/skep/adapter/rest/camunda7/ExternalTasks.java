package io.skep.adapter.rest.camunda7;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.JobState;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The calls with which a worker ends an external task or changes its lock.
record ExternalTasks(
    V2Calls v2, CommandTargets targets, CommandGateway commands, FetchAndLock fetch) {
  /// A job has one error text, in which this separates `errorMessage` from `errorDetails`.
  static final String BEFORE_DETAILS = "\n\n";

  private static final String JOB = "/v2/jobs/{jobKey}";

  void addTo(Endpoints endpoints) {
    add(endpoints, "complete", this::complete);
    add(endpoints, "failure", this::fail);
    add(endpoints, "bpmnError", this::throwError);
    add(endpoints, "lock", this::lock);
    add(endpoints, "extendLock", this::extendLock);
    add(endpoints, "unlock", this::unlock);
  }

  /// As in `/v2`, no rate limit keeps a worker from ending its work.
  private static void add(Endpoints endpoints, String action, Function<Request, Response> work) {
    endpoints.addCommand(
        Operation.UPDATE_INSTANCE,
        "POST /external-task/{id}/" + action,
        request -> missing(request).ifNotFound(() -> work.apply(request.uncounted())));
  }

  private static EngineError missing(Request request) {
    return new EngineError(
        404,
        EngineError.REST,
        "External task with id %s does not exist".formatted(request.parameter("id")));
  }

  /// Reads a duration of 1 ms or more.
  static long duration(JsonBody body, String name) {
    long ms = body.number(name, 0);
    if (ms < 1) throw body.unreadable(name, "a duration of 1 ms or more");
    return ms;
  }

  private Response complete(Request request) {
    JsonObject variables = TypedValueReader.variables(request, "variables");
    JsonObject local = TypedValueReader.variables(request, "localVariables");
    Hit job = ownJob(request);
    v2.setVariables(request, elementOf(job), local, true);
    v2.send(
        request,
        "POST " + JOB + "/completion",
        job.id(),
        new JsonWriter().open().json("variables", withoutOldTypes(request, job, variables)));
    return Response.done();
  }

  private Response fail(Request request) {
    JsonBody body = request.body();
    int retries = body.smallNumber("retries", 0);
    if (retries < 0) throw body.unreadable("retries", "0 or more");
    String details = body.text("errorDetails", "");
    JsonWriter failure =
        new JsonWriter()
            .open()
            .number("retries", retries)
            .number("retryBackOff", body.number("retryTimeout", 0))
            .text(
                "errorMessage",
                body.text("errorMessage", "") + (details.isEmpty() ? "" : BEFORE_DETAILS + details))
            .json("variables", TypedValueReader.variables(request, "localVariables"));
    JsonObject variables = TypedValueReader.variables(request, "variables");
    Hit job = ownJob(request);
    v2.setVariables(request, elementOf(job), withoutOldTypes(request, job, variables), false);
    v2.send(request, "POST " + JOB + "/failure", job.id(), failure);
    return Response.done();
  }

  private Response throwError(Request request) {
    JsonBody body = request.body();
    JsonWriter error =
        new JsonWriter()
            .open()
            .text("errorCode", body.neededText("errorCode"))
            .text("errorMessage", body.text("errorMessage", ""));
    JsonObject variables = TypedValueReader.variables(request, "variables");
    Hit job = ownJob(request);
    error.json("variables", withoutOldTypes(request, job, variables));
    v2.send(request, "POST " + JOB + "/error", job.id(), error);
    return Response.done();
  }

  private Response extendLock(Request request) {
    long ms = duration(request.body(), "newDuration");
    return prolong(request, ownJob(request), ms);
  }

  private Response prolong(Request request, Hit job, long ms) {
    JsonWriter change = new JsonWriter().open().open("changeset").number("timeout", ms).close();
    v2.send(request, "PATCH " + JOB, job.id(), change);
    return Response.done();
  }

  /// As in Camunda 7, a worker may lock its own task again.
  private Response lock(Request request) {
    String worker = request.body().neededText("workerId");
    long ms = duration(request.body(), "lockDuration");
    Dtos.refuseUnread(request.body());
    Hit job = job(request);
    String holder = JobFields.IS_RELEASED.of(job) == null ? lastWorkerOf(job) : null;
    if (worker.equals(holder)) return prolong(request, job, ms);
    if (holder == null && fetch.lock(request, job, worker, ms)) return Response.done();
    throw new EngineError(
        400,
        EngineError.REST,
        "Expected the external task %d to be available, but it %s"
            .formatted(
                job.id(),
                holder == null
                    ? "waits for a retry, has an incident, is suspended or paused, or has just been locked"
                    : "is locked by worker '%s'".formatted(holder)));
  }

  /// A job that was unlocked keeps the name of its worker, but has no deadline.
  private static @Nullable String lastWorkerOf(Hit job) {
    return JobFields.DEADLINE.of(job) == null ? null : JobFields.WORKER.of(job);
  }

  /// The search has checked the caller's tenant and permission, which this command does not carry.
  private Response unlock(Request request) {
    var activation = new Activation(job(request).id(), Activation.ANY);
    Reply reply = commands.ask(new YieldJobs(List.of(activation)), 0).join();
    if (reply instanceof Reply.Answered(var answer) && !(answer instanceof Rejection))
      return Response.done();
    throw Problems.ofFailure(reply);
  }

  /// The job, if the request's worker was the last to lock it. Call this after reading the body.
  private Hit ownJob(Request request) {
    String worker = request.body().neededText("workerId");
    Dtos.refuseUnread(request.body());
    Hit job = job(request);
    String holder = lastWorkerOf(job);
    if (worker.equals(holder)) return job;
    throw new EngineError(
        400,
        EngineError.REST,
        "Expected the external task %d to be locked by worker '%s', but it is %s"
            .formatted(
                job.id(),
                worker,
                holder == null || holder.isEmpty()
                    ? "not locked"
                    : "locked by worker '%s'".formatted(holder)));
  }

  private Hit job(Request request) {
    EngineError missing = missing(request);
    Search search = Search.one(Entity.JOB, missing.keyOf(request.parameter("id")));
    return ReadCall.await(targets.search(request.tenants(), search)).stream()
        .filter(job -> JobFields.STATE.of(job) != JobState.COMPLETED)
        .filter(job -> JobFields.STATE.of(job) != JobState.CANCELED)
        .findFirst()
        .orElseThrow(() -> missing);
  }

  private JsonObject withoutOldTypes(Request request, Hit job, JsonObject variables) {
    long instanceKey = requireNonNull(JobFields.PROCESS_INSTANCE_KEY.of(job));
    return new ReplacedTypes(targets).clear(request, instanceKey, variables);
  }

  private static long elementOf(Hit job) {
    return requireNonNull(JobFields.ELEMENT_INSTANCE_KEY.of(job));
  }
}
