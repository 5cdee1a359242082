package io.skep.adapter.rest.camunda7;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.api.camunda7.TypeVariables;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.JobState;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.policy.access.PollGuard;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.JobSelection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// `POST /external-task/fetchAndLock`: activates the jobs whose types are the topics.
record FetchAndLock(
    JobActivation activation,
    JobSelection selection,
    CommandGateway commands,
    CommandTargets targets,
    PollGuard polls,
    int maxBytes) {

  /// As in Camunda 7.
  private static final long MAX_WAIT_MS = 30 * 60_000;

  private static final int MAX_TOPICS = 500;
  private static final int MAX_TASKS = 1_000;

  void addTo(Endpoints endpoints) {
    endpoints.addHandler(
        Operation.ACTIVATE_JOBS,
        "POST /external-task/fetchAndLock",
        (request, client) -> {
          var poll =
              new TopicPoll(
                  source(request), commands, receiver -> polls.guard(request.caller(), receiver));
          client.onGone(poll::abandon);
          client.onStop(poll::stop);
          endpoints.run(request, client, _ -> fetch(request, poll));
        });
  }

  private TopicPoll.Source source(Request request) {
    return (topic, command, waitMs, receiver) -> {
      JobSelection.Criteria criteria = topic.criteria();
      return criteria == null
          ? activation.activate(command, waitMs, receiver)
          : selection.activate(request.tenants(), command, criteria, waitMs, receiver);
    };
  }

  /// Activates one job for a worker. Returns false if the job is not available.
  boolean lock(Request request, Hit job, String worker, long durationMs) {
    var command =
        new ActivateJobs(
            requireNonNull(JobFields.TYPE.of(job)),
            worker,
            durationMs,
            1,
            List.of(TypeVariables.SUFFIX),
            List.of(requireNonNull(JobFields.TENANT_ID.of(job))),
            maxBytes,
            OnlyProcesses.updatedBy(request.tenants().grants()),
            false,
            false);
    var byKey = new JobSelection.Criteria(JobFields.JOB_KEY.equalTo(job.id()), List.of(), false);
    var topic = new Topic(command, false, false, false, byKey);
    return !new TopicPoll(source(request), commands, UnaryOperator.identity())
        .collect(List.of(topic), 1, 0)
        .isEmpty();
  }

  private Response fetch(Request request, TopicPoll poll) {
    JsonBody body = request.body();
    String worker = body.neededText("workerId");
    int maxTasks = body.smallNumber("maxTasks", 0);
    if (maxTasks < 0) throw body.unreadable("maxTasks", "0 or more");
    long waitMs = body.number("asyncResponseTimeout", 0);
    if (waitMs > MAX_WAIT_MS)
      throw body.unreadable("asyncResponseTimeout", "at most %d ms".formatted(MAX_WAIT_MS));
    List<JsonBody> asked = body.children("topics");
    if (asked.size() > MAX_TOPICS)
      throw body.unreadable("topics", "at most %d topics".formatted(MAX_TOPICS));
    List<Order> orders = orders(body);
    var topics = new ArrayList<Topic>();
    for (JsonBody each : asked)
      topics.add(Topic.read(request, each, worker, maxTasks, maxBytes, orders));
    Dtos.refuseUnread(body);
    request.rate().count();
    if (maxTasks == 0) return response(request, List.of());

    topics.removeIf(topic -> !topic.canHaveJobs());
    // A backlog in one topic must not starve the others.
    Collections.shuffle(topics);
    List<TopicPoll.Batch> batches = poll.collect(topics, Math.min(maxTasks, MAX_TASKS), waitMs);
    try {
      return response(request, batches);
    } catch (RuntimeException e) {
      poll.abandon();
      throw e;
    }
  }

  /// Empty for the order of the engine: within each partition by priority, and then the oldest
  /// first.
  private static List<Order> orders(JsonBody body) {
    boolean usesPriority = body.bool("usePriority", false);
    var directions = new ArrayList<String>();
    for (JsonBody order : body.children("sorting")) {
      if (!order.text("sortBy", "").equals("createTime"))
        throw order.unreadable("sortBy", "createTime");
      directions.add(order.text("sortOrder", "").toLowerCase(Locale.ROOT));
      if (!directions.getLast().matches("asc|desc"))
        throw order.unreadable("sortOrder", "asc or desc");
    }
    var orders = new ArrayList<Order>();
    if (directions.isEmpty()) return orders;
    boolean isDescending = directions.getFirst().equals("desc");
    if (usesPriority) orders.add(new Order(JobFields.PRIORITY, true));
    orders.add(new Order(JobFields.CREATION_TIME, isDescending));
    orders.add(new Order(JobFields.JOB_KEY, isDescending));
    return orders;
  }

  private Response response(Request request, List<TopicPoll.Batch> batches) {
    Map<Long, Hit> recorded = recorded(request, batches);
    var variables = new HashMap<Long, Map<String, byte[]>>();
    for (TopicPoll.Batch batch : batches) {
      if (!batch.topic().wantsVariables()) continue;
      for (ActivatedJob job : batch.jobs())
        variables.put(job.elementInstanceKey(), TypedValueWriter.byName(job.variables()));
    }
    LoopCounters.countFromZero(request, targets, variables);
    var out = new JsonWriter().openArray();
    for (TopicPoll.Batch batch : batches)
      for (ActivatedJob job : batch.jobs()) {
        Map<String, byte[]> own = variables.getOrDefault(job.elementInstanceKey(), Map.of());
        write(job, own, batch.topic(), recorded.get(job.key()), out);
      }
    return Response.json(out.closeArray());
  }

  /// Only the history knows when a job was created, and whether it has failed before.
  private Map<Long, Hit> recorded(Request request, List<TopicPoll.Batch> batches) {
    List<Long> keys =
        batches.stream().flatMap(batch -> batch.jobs().stream()).map(ActivatedJob::key).toList();
    var byKey = new HashMap<Long, Hit>();
    if (keys.isEmpty()) return byKey;
    var search =
        new Search(
            Entity.JOB, JobFields.JOB_KEY.in(keys), List.of(), Page.first(keys.size()), false);
    for (Hit job : ReadCall.await(targets.search(request.tenants(), search)))
      byKey.put(job.id(), job);
    return byKey;
  }

  private static void write(
      ActivatedJob job,
      Map<String, byte[]> variables,
      Topic topic,
      @Nullable Hit recorded,
      JsonWriter out) {
    out.open()
        .key("id", job.key())
        .text("topicName", job.type())
        .text("workerId", job.worker())
        .text("lockExpirationTime", EngineDates.format(job.deadlineMs()))
        .text(
            "createTime",
            recorded == null ? null : EngineDates.format(JobFields.CREATION_TIME.of(recorded)))
        .text("activityId", job.elementId())
        .text("activityInstanceId", job.elementId() + ":" + job.elementInstanceKey())
        .key("executionId", job.elementInstanceKey())
        .key("processInstanceId", job.processInstanceKey())
        .text(
            "processDefinitionId",
            Dtos.definitionId(
                job.bpmnProcessId(), job.processDefinitionVersion(), job.processDefinitionKey()))
        .text("processDefinitionKey", job.bpmnProcessId())
        .nothing("processDefinitionVersionTag")
        .textOrNull("businessKey", job.businessId())
        .text("tenantId", Dtos.shownTenant(job.tenantId()))
        .number("priority", job.priority())
        .bool("suspended", false)
        .json("variables", new TypedValueWriter(variables, topic.deserializes()).all())
        .json(
            "extensionProperties",
            topic.wantsProperties() ? job.customHeaders() : JsonObject.empty());
    writeFailure(job, recorded, out);
    out.close();
  }

  /// Workers recognize the first attempt by `retries` being null.
  private static void writeFailure(ActivatedJob job, @Nullable Hit recorded, JsonWriter out) {
    String error =
        recorded == null ? "" : requireNonNullElse(JobFields.ERROR_MESSAGE.of(recorded), "");
    boolean isFirst =
        recorded != null
            && error.isEmpty()
            && requireNonNullElse(JobFields.FAILURE_COUNT.of(recorded), 0L) == 0
            && JobFields.STATE.of(recorded) != JobState.RETRIES_UPDATED;
    if (isFirst) out.nothing("retries");
    else out.number("retries", job.retries());
    String[] parts = error.split(ExternalTasks.BEFORE_DETAILS, 2);
    out.textOrNull("errorMessage", parts[0])
        .text("errorDetails", parts.length > 1 ? parts[1] : null);
  }
}
