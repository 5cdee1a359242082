package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Worklist;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The calls under `/task`.
record UserTasks(
    V2Calls v2,
    Queries queries,
    CommandTargets targets,
    Worklist worklist,
    Inbox inbox,
    NextWaitStates waitStates) {
  private static final String TASK = "/task/{id}";
  private static final String NOT_FOUND = "NotFoundException";

  void addTo(Endpoints endpoints) {
    for (String method : List.of("GET", "POST")) {
      endpoints.add(Operation.SEARCH_TASKS, method + " /task", this::list);
      endpoints.add(Operation.SEARCH_TASKS, method + " /task/count", this::count);
    }
    endpoints.add(Operation.READ_TASK, "GET " + TASK, this::get);
    endpoints.add(Operation.ASSIGN_TASK, "POST " + TASK + "/claim", this::claim);
    endpoints.add(Operation.ASSIGN_TASK, "POST " + TASK + "/assignee", this::setAssignee);
    endpoints.add(Operation.UPDATE_TASK, "POST " + TASK + "/unclaim", this::unclaim);
    endpoints.add(Operation.COMPLETE_TASK, "POST " + TASK + "/complete", this::complete);
    addVariables(endpoints, TASK + "/variables", false);
    addVariables(endpoints, TASK + "/localVariables", true);
  }

  private void addVariables(Endpoints endpoints, String path, boolean isLocal) {
    endpoints.add(
        Operation.READ_TASK, "GET " + path + "/{name}/data", request -> download(request, isLocal));
    new VariableCalls(
            (request, names) -> variables(request, names, isLocal),
            (request, variables) -> setVariables(request, variables, isLocal))
        .addTo(endpoints, path, Operation.READ_TASK);
  }

  private Response list(Request request) {
    List<Hit> tasks = listing().page(request, TaskQuery.read(request, queries, waitStates));
    Set<Long> suspended = ReadCall.await(inbox.suspendedAmong(request.tenants(), tasks));
    var out = new JsonWriter().openArray();
    for (Hit task : tasks) write(task, suspended.contains(task.id()), out);
    return Response.json(out.closeArray());
  }

  private Response count(Request request) {
    return Listing.count(listing().total(request, TaskQuery.read(request, queries, waitStates)));
  }

  private Listing listing() {
    return new Listing(queries, Entity.TASK, TaskFields.STATE);
  }

  private Response get(Request request) {
    Hit task = open(request, missing(request, 404, EngineError.INVALID_REQUEST));
    Set<Long> suspended = ReadCall.await(inbox.suspendedAmong(request.tenants(), List.of(task)));
    var out = new JsonWriter();
    write(task, !suspended.isEmpty(), out);
    return Response.json(out);
  }

  private static void write(Hit task, boolean isSuspended, JsonWriter out) {
    out.open()
        .key("id", task.id())
        .textOrNull("name", TaskFields.NAME.of(task))
        .textOrNull("assignee", TaskFields.ASSIGNEE.of(task))
        .text("created", EngineDates.format(TaskFields.CREATION_DATE.of(task)))
        .text("due", EngineDates.format(TaskFields.DUE_DATE.of(task)))
        .text("followUp", EngineDates.format(TaskFields.FOLLOW_UP_DATE.of(task)))
        .number("priority", requireNonNullElse(TaskFields.PRIORITY.of(task), 50L))
        .text("taskDefinitionKey", TaskFields.ELEMENT_ID.of(task))
        .key("executionId", requireNonNull(TaskFields.ELEMENT_INSTANCE_KEY.of(task)))
        .key("processInstanceId", requireNonNull(TaskFields.PROCESS_INSTANCE_KEY.of(task)))
        .text(
            "processDefinitionId",
            Dtos.definitionId(
                TaskFields.PROCESS_DEFINITION_ID.of(task),
                TaskFields.PROCESS_DEFINITION_VERSION.of(task),
                TaskFields.PROCESS_DEFINITION_KEY.of(task)))
        .textOrNull("formKey", TaskFields.EXTERNAL_FORM_REFERENCE.of(task))
        .bool("suspended", isSuspended)
        .text("tenantId", Dtos.shownTenant(TaskFields.TENANT_ID.of(task)));
    for (String name :
        List.of(
            "lastUpdated",
            "delegationState",
            "description",
            "owner",
            "parentTaskId",
            "caseExecutionId",
            "caseInstanceId",
            "caseDefinitionId",
            "camundaFormRef",
            "taskState")) out.nothing(name);
    out.close();
  }

  private Response claim(Request request) {
    String user = userOf(request);
    EngineError missing = missing(request, 500, EngineError.NULL_VALUE);
    try {
      return assign(request, user, false, missing);
    } catch (Problem e) {
      if (e.status() != 409) throw e;
      String assignee = TaskFields.ASSIGNEE.of(target(request, missing));
      if (assignee == null || user.isEmpty()) throw e;
      if (assignee.equals(user)) return Response.done();
      throw new EngineError(
          500,
          "TaskAlreadyClaimedException",
          "Task '%s' is already claimed by another user".formatted(request.parameter("id")));
    }
  }

  private Response setAssignee(Request request) {
    return assign(request, userOf(request), true, missing(request, 400, NOT_FOUND));
  }

  private Response unclaim(Request request) {
    return assign(request, "", true, missing(request, 400, NOT_FOUND));
  }

  private static String userOf(Request request) {
    String user = request.body().text("userId", "");
    Dtos.refuseUnread(request.body());
    return user;
  }

  /// @param user empty to unassign the task
  private Response assign(Request request, String user, boolean overrides, EngineError missing) {
    long key = missing.keyOf(request.parameter("id"));
    String route =
        user.isEmpty()
            ? "DELETE /v2/user-tasks/{userTaskKey}/assignee"
            : "POST /v2/user-tasks/{userTaskKey}/assignment";
    // Sending closes the body, so each attempt needs its own.
    change(
        missing,
        () -> {
          JsonWriter body = new JsonWriter().open();
          if (!user.isEmpty()) body.text("assignee", user).bool("allowOverride", overrides);
          v2.send(request, route, key, body);
        });
    return Response.done();
  }

  /// Camunda 7 does not require the caller to be the assignee.
  private Response complete(Request request) {
    JsonObject variables = TypedValueReader.variables(request, "variables");
    Dtos.refuseUnread(request.body());
    EngineError missing = missing(request, 500, EngineError.REST);
    Hit task = target(request, missing);
    JsonObject values = withoutOldTypes(request, task, variables);
    change(
        missing,
        () ->
            v2.send(
                request,
                "POST /v2/tasks/{key}/completion",
                task.id(),
                new JsonWriter().open().json("variables", values).bool("allowOverride", true)));
    return Response.done();
  }

  private Response download(Request request, boolean isLocal) {
    String name = request.parameter("name");
    List<String> names = TypedValueWriter.withTypes(List.of(name));
    return new TypedValueWriter(variables(request, names, isLocal), false).download(name);
  }

  private Map<String, byte[]> variables(Request request, List<String> names, boolean isLocal) {
    String type = names.isEmpty() ? EngineError.NULL_VALUE : EngineError.REST;
    Hit task = open(request, missing(request, 500, type));
    long key = task.id();
    var wanted = new Worklist.Wanted(names, _ -> true, isLocal);
    var variables = new LinkedHashMap<String, byte[]>();
    for (Worklist.Value each : ReadCall.await(worklist.variables(request.tenants(), key, wanted))) {
      if (each.isCut())
        throw Problem.invalid(
            "Expected the task's variables to fit into one response, but '%s' does not. Get them one by one"
                .formatted(each.name()));
      boolean isOnlyInDraft = each.draft() != null && each.json().equals("null");
      if (!isOnlyInDraft) variables.put(each.name(), each.json().getBytes(UTF_8));
    }
    long element = requireNonNull(TaskFields.ELEMENT_INSTANCE_KEY.of(task));
    LoopCounters.countFromZero(request, targets, Map.of(element, variables));
    return variables;
  }

  private void setVariables(Request request, JsonObject variables, boolean isLocal) {
    EngineError missing = missing(request, 500, EngineError.REST);
    Hit task = target(request, missing);
    long element = requireNonNull(TaskFields.ELEMENT_INSTANCE_KEY.of(task));
    JsonObject values = withoutOldTypes(request, task, variables);
    change(missing, () -> v2.setVariables(request, element, values, isLocal));
  }

  private JsonObject withoutOldTypes(Request request, Hit task, JsonObject variables) {
    long instanceKey = requireNonNull(TaskFields.PROCESS_INSTANCE_KEY.of(task));
    return new ReplacedTypes(targets).clear(request, instanceKey, variables);
  }

  private static void change(EngineError missing, Runnable command) {
    missing.ifNotFound(() -> TaskListeners.runAfter(command));
  }

  /// The open task, for a caller who reads it.
  private Hit open(Request request, EngineError missing) {
    long key = missing.keyOf(request.parameter("id"));
    Hit task =
        missing.ifNotFound(() -> ReadCall.await(queries.one(request.tenants(), Entity.TASK, key)));
    if (TaskFields.COMPLETION_DATE.of(task) != null) throw missing;
    return task;
  }

  /// The open task, for a command that checks the caller's permission.
  private Hit target(Request request, EngineError missing) {
    long key = missing.keyOf(request.parameter("id"));
    Hit task = missing.ifNotFound(() -> ReadCall.await(targets.task(request.tenants(), key)));
    if (TaskFields.COMPLETION_DATE.of(task) != null) throw missing;
    return task;
  }

  private static EngineError missing(Request request, int status, String type) {
    return new EngineError(status, type, "Cannot find task with id " + request.parameter("id"));
  }
}
