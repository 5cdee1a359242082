package io.skep.adapter.rest.v1;

import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Worklist;
import io.skep.port.in.query.Worklist.Wanted;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The calls of Tasklist's API.
record TasklistRoutes(Worklist worklist) {
  private static final Pattern VARIABLE_ID = Pattern.compile("([0-9]{1,18})-(.+)", Pattern.DOTALL);

  /// @param base such as `/tasklist/v1`
  void addTo(RouteTable table, String base) {
    String task = base + "/tasks/{taskId}";
    table
        .requiring(Operation.SEARCH_TASKS)
        .post(base + "/tasks/search", V1Call.ofTasklist(this::search))
        .requiring(Operation.READ_TASK)
        .get(
            task,
            V1Call.ofTasklist(
                request -> worklist.one(request.tenants(), key(request)).thenApply(TaskJson::one)))
        .post(task + "/variables/search", V1Call.ofTasklist(this::variables))
        .get(base + "/variables/{variableId...}", V1Call.ofTasklist(this::variable))
        .get(base + "/forms/{formId}", V1Call.ofTasklist(this::form))
        .requiring(Operation.ASSIGN_TASK)
        .patch(task + "/assign", V1Call.ofTasklist(this::assign))
        .requiring(Operation.UPDATE_TASK)
        .patch(task + "/unassign", V1Call.ofTasklist(this::unassign))
        .requiring(Operation.COMPLETE_TASK)
        .patch(task + "/complete", V1Call.ofTasklist(this::complete))
        .post(task + "/variables", V1Call.ofTasklist(this::saveDraft));
  }

  private static long key(Request request) {
    return request.key("taskId");
  }

  private CompletionStage<Response> search(Request request) {
    JsonBody body = request.body();
    Search search = TaskQuery.read(body);
    Wanted wanted = TaskInput.wanted(body, List.of());
    body.refuseRest();
    return worklist
        .list(request.tenants(), search, wanted)
        .thenApply(listing -> TaskJson.list(listing, search, wanted));
  }

  private CompletionStage<Response> variables(Request request) {
    long key = key(request);
    JsonBody body = request.body();
    Wanted wanted = TaskInput.wanted(body, body.texts("variableNames"));
    body.refuseRest();
    return worklist
        .variables(request.tenants(), key, wanted)
        .thenApply(values -> TaskJson.variables(key, values, wanted));
  }

  private CompletionStage<Response> variable(Request request) {
    String id = request.parameter("variableId");
    Problem missing =
        Problem.notFound(
            "Expected a variable of a task with id '%s', but there is none".formatted(id));
    Matcher parts = VARIABLE_ID.matcher(id);
    if (!parts.matches()) throw missing;
    long key = Long.parseLong(parts.group(1));
    return worklist
        .variables(request.tenants(), key, new Wanted(List.of(parts.group(2)), _ -> true))
        .thenApply(
            values ->
                TaskJson.variable(key, values.stream().findFirst().orElseThrow(() -> missing)));
  }

  private CompletionStage<Response> form(Request request) {
    long process = number(request, "processDefinitionKey");
    if (process == 0)
      throw Problem.invalid("Expected the parameter processDefinitionKey, but there is none");
    return worklist
        .form(request.tenants(), process, request.parameter("formId"), number(request, "version"))
        .thenApply(form -> TaskJson.form(form, process));
  }

  /// 0 if there is none. The JavaScript SDK sends an empty one for `null`.
  private static long number(Request request, String name) {
    String text = requireNonNullElse(request.query(name), "");
    try {
      return text.isEmpty() ? 0 : Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw Problem.unreadable(
          "Expected %s to be a whole number, but it is '%s'".formatted(name, text));
    }
  }

  private CompletionStage<Response> assign(Request request) {
    JsonBody body = request.body();
    String assignee = body.text("assignee");
    boolean allowOverride = body.bool("allowOverrideAssignment", true);
    body.refuseRest();
    return worklist
        .assign(request.tenants(), request.caller(), key(request), assignee, allowOverride)
        .thenApply(TaskJson::one);
  }

  private CompletionStage<Response> unassign(Request request) {
    return worklist
        .unassign(request.tenants(), request.caller(), key(request))
        .thenApply(TaskJson::one);
  }

  private CompletionStage<Response> complete(Request request) {
    return worklist
        .complete(request.tenants(), request.caller(), key(request), entered(request))
        .thenApply(TaskJson::one);
  }

  private CompletionStage<Response> saveDraft(Request request) {
    return worklist
        .saveDraft(request.tenants(), request.caller(), key(request), entered(request))
        .thenApply(_ -> Response.done());
  }

  private static JsonObject entered(Request request) {
    JsonObject variables = TaskInput.variables(request.body());
    request.body().refuseRest();
    return variables;
  }
}
