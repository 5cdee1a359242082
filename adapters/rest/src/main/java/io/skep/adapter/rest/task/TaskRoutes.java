package io.skep.adapter.rest.task;

import io.skep.adapter.rest.http.ActingUser;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.task.Postponements;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Routes for tasks of both implementations, other than the search: they return what a user needs
/// to work on a task, and complete it.
public final class TaskRoutes implements RouteTable.Source {
  private static final String TASK = "/v2/tasks/{key}";
  private static final int MOST_TASKS = 100;
  private static final int MOST_NAMES = 10;
  private static final int MOST_MEMBERS = 100;
  private static final int MOST_STEPS = 32;

  private final Inbox inbox;
  private final Tasks tasks;
  private final Postponements postponements;
  private final CommandGateway commands;

  @Inject
  TaskRoutes(Inbox inbox, Tasks tasks, Postponements postponements, CommandGateway commands) {
    this.postponements = postponements;
    this.inbox = inbox;
    this.tasks = tasks;
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_TASK)
        .get(TASK + "/form", ReadCall.of(this::form))
        .get(TASK + "/documentation", ReadCall.of(this::documentation))
        .get(TASK + "/diagram", ReadCall.of(this::diagram))
        .post(TASK + "/effective-variables/search", ReadCall.of(this::variablesOfOne))
        .requiring(Operation.SEARCH_TASKS)
        .post("/v2/tasks/variables", ReadCall.of(this::variablesOfMany))
        .get("/v2/task-processes", ReadCall.of(this::processes))
        .requiring(Operation.COMPLETE_TASK)
        .post(TASK + "/completion", ReadCall.of(this::complete))
        .put(TASK + "/postponement", ReadCall.of(this::postpone))
        .delete(TASK + "/postponement", ReadCall.of(this::endPostponement))
        .put(TASK + "/follow-up-date", ReadCall.of(this::setFollowUpDate));
  }

  private CompletionStage<Response> form(Request request) {
    return tasks
        .form(request.tenants(), request.key("key"))
        .thenApply(form -> form.map(TaskRoutes::json).orElseGet(Response::done));
  }

  static Response json(Tasks.Form form) {
    return Response.json(write(form, new JsonWriter().open()).close());
  }

  /// Writes the members of a form into an open object.
  static JsonWriter write(Tasks.Form form, JsonWriter out) {
    return out.keyOrNull("formKey", form.formKey())
        .text("formId", form.formId())
        .number("version", form.version())
        .text("tenantId", form.tenantId())
        .text("schema", form.schema());
  }

  private CompletionStage<Response> documentation(Request request) {
    return tasks
        .documentation(request.tenants(), request.key("key"))
        .thenApply(
            text ->
                Response.json(
                    new JsonWriter().open().text("documentation", text.orElse(null)).close()));
  }

  private CompletionStage<Response> diagram(Request request) {
    return tasks
        .diagram(request.tenants(), request.key("key"))
        .thenApply(
            xml -> Response.json(new JsonWriter().open().text("xml", xml.orElse(null)).close()));
  }

  private CompletionStage<Response> processes(Request request) {
    return inbox
        .processes(request.tenants())
        .thenApply(
            processes -> {
              var out = new JsonWriter().open().openArray("items");
              for (Inbox.TaskProcess each : processes) {
                out.open()
                    .text("processDefinitionId", each.processDefinitionId())
                    .text("name", each.name())
                    .close();
              }
              return Response.json(out.closeArray().close());
            });
  }

  private CompletionStage<Response> variablesOfOne(Request request) {
    long key = request.key("key");
    Search search =
        SearchReader.read(Entity.VARIABLE, ReadCall.body(request), ReadCall.wantsWhole(request));
    return inbox
        .effectiveVariables(request.tenants(), Entity.TASK, key, search)
        .thenApply(hits -> PageWriter.response(search, hits));
  }

  private CompletionStage<Response> variablesOfMany(Request request) {
    JsonBody body = request.body();
    List<Long> keys =
        atMost(MOST_TASKS, "userTaskKeys", body).stream().map(key -> key(key, body)).toList();
    List<String> names = atMost(MOST_NAMES, "names", body);
    body.refuseRest();
    return tasks.variables(request.tenants(), keys, names).thenApply(TaskRoutes::json);
  }

  private static List<String> atMost(int most, String name, JsonBody body) {
    if (!body.has(name)) throw body.missing(name);
    List<String> texts = body.texts(name).stream().distinct().toList();
    if (texts.size() <= most) return texts;
    throw Problem.invalid(
        "Expected at most %d %s, but there are %d: split the request"
            .formatted(most, name, texts.size()));
  }

  private static long key(String text, JsonBody body) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw body.unreadable("userTaskKeys", "an array of keys");
    }
  }

  private static Response json(List<Tasks.Seen> variables) {
    var out = new JsonWriter().open().openArray("items");
    for (Tasks.Seen each : variables) {
      out.open()
          .key("userTaskKey", each.taskKey())
          .text("name", VariableFields.NAME.of(each.variable()))
          .text("value", VariableFields.VALUE.of(each.variable()))
          .bool("isTruncated", Boolean.TRUE.equals(VariableFields.IS_TRUNCATED.of(each.variable())))
          .close();
    }
    return Response.json(out.closeArray().close());
  }

  private CompletionStage<Response> complete(Request request) {
    long key = request.key("key");
    JsonBody body = request.body();
    JsonObject variables = body.object("variables");
    List<Tasks.MemberUpdate> members =
        body.children("memberUpdates").stream().map(TaskRoutes::member).toList();
    if (members.size() > MOST_MEMBERS) {
      throw Problem.invalid(
          "Expected at most %d memberUpdates, but there are %d"
              .formatted(MOST_MEMBERS, members.size()));
    }
    String username = ActingUser.of(request, "completedBy");
    boolean allowOverride = body.bool("allowOverride", false);
    body.refuseRest();
    return tasks
        .completion(request.tenants(), key, variables, members, username, allowOverride)
        .thenApply(request.caller()::attribute)
        .thenCompose(this::send);
  }

  private CompletionStage<Response> postpone(Request request) {
    JsonBody body = request.body();
    if (!body.has("until")) throw body.missing("until");
    long untilMs = body.time("until", 0);
    body.refuseRest();
    return postponements
        .postpone(request.tenants(), request.caller().name(), request.key("key"), untilMs)
        .thenCompose(this::send);
  }

  private CompletionStage<Response> endPostponement(Request request) {
    return send(postponements.end(request.tenants(), request.caller().name(), request.key("key")));
  }

  private CompletionStage<Response> setFollowUpDate(Request request) {
    JsonBody body = request.body();
    if (!body.names().contains("followUpDate")) throw body.missing("followUpDate");
    String date = body.text("followUpDate", "");
    body.refuseRest();
    return postponements
        .setFollowUpDate(request.tenants(), request.caller().name(), request.key("key"), date)
        .thenCompose(all -> sendInTurn(all.stream().map(request.caller()::attribute).toList()));
  }

  private CompletionStage<Response> sendInTurn(List<Command> all) {
    CompletionStage<Response> sent = send(all.getFirst());
    for (Command next : all.subList(1, all.size())) sent = sent.thenCompose(_ -> send(next));
    return sent;
  }

  private static Tasks.MemberUpdate member(JsonBody update) {
    List<String> path = update.texts("path");
    if (path.size() < 2 || path.size() > MOST_STEPS) {
      throw Problem.invalid(
          "Expected the path of a member update to have 2 to %d names, the variable's first, but it has %d"
              .formatted(MOST_STEPS, path.size()));
    }
    if (!update.names().contains("value")) throw update.missing("value");
    byte[] value = update.value("value");
    return new Tasks.MemberUpdate(
        path, value == null ? "null" : new String(value, StandardCharsets.UTF_8));
  }

  private CompletionStage<Response> send(Command command) {
    return commands.ask(command, 0).thenApply(reply -> response(reply, command));
  }

  private static Response response(Reply reply, Command command) {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) -> throw Problems.of(rejection, command.itself());
      case Reply.Answered _ -> Response.done();
      case Reply.Refused refused -> throw Problems.of(refused);
    };
  }
}
