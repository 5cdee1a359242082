package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.ChangeFilterReader;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Rejection;
import io.skep.domain.view.Entity;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.Restarts;
import io.skep.port.in.Restarts.Plan;
import io.skep.port.in.Restarts.Result;
import io.skep.port.in.access.Operation;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Routes that restart ended process instances.
public final class RestartRoutes implements RouteTable.Source {
  private static final String[] OF_PLAN = {
    "startInstructions", "processDefinitionVersion", "variables", "again"
  };

  private final Restarts restarts;

  @Inject
  RestartRoutes(Restarts restarts) {
    this.restarts = restarts;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.RESTART_INSTANCES)
        .post("/v2/process-instances/{key}/restart", ReadCall.of(this::one))
        .post("/v2/process-instances/restart", ReadCall.of(this::many))
        .post("/v2/process-instances/restart/dry-run", ReadCall.of(this::preview));
  }

  private CompletionStage<Response> one(Request request) {
    Plan plan = plan(request.body());
    request.body().refuseRest();
    return restarts
        .restart(request.tenants(), request.caller(), request.key("key"), plan)
        .thenApply(
            result -> {
              if (result instanceof Result.NotRestarted(_, Reply reply)) throw problemOf(reply);
              return Response.json(write(result, new JsonWriter()));
            });
  }

  private ChangeFilter filter(Request request) {
    return ChangeFilterReader.read(Entity.PROCESS_INSTANCE, request, OF_PLAN);
  }

  private CompletionStage<Response> preview(Request request) {
    ChangeFilter filter = filter(request);
    Plan plan = plan(request.body());
    return restarts
        .preview(request.tenants(), filter.condition())
        .thenApply(
            preview -> {
              // Refuses the values of masked variables that the restart would refuse.
              var _ = request.tenants().guard().filter(plan.variables());
              return filter.response(preview);
            });
  }

  private CompletionStage<Response> many(Request request) {
    ChangeFilter filter = filter(request);
    return restarts
        .restartAll(
            request.tenants(),
            request.caller(),
            filter.condition(),
            filter.expected(),
            plan(request.body()))
        .thenApply(
            results -> {
              var body = new JsonWriter().open().openArray("results");
              results.forEach(result -> write(result, body));
              return Response.json(body.closeArray().close());
            });
  }

  private static Plan plan(JsonBody body) {
    List<String> elementIds =
        body.children("startInstructions").stream()
            .map(each -> each.neededText("elementId"))
            .toList();
    int version = body.smallNumber("processDefinitionVersion", 0);
    if (version < -1 || (version == 0 && body.has("processDefinitionVersion")))
      throw body.unreadable("processDefinitionVersion", "1 or more, or -1 for the newest");
    return new Plan(elementIds, version, body.object("variables"), body.bool("again", false));
  }

  private static JsonWriter write(Result result, JsonWriter body) {
    body.open().key("endedProcessInstanceKey", result.endedKey());
    switch (result) {
      case Result.Restarted(_, long key) ->
          body.text("status", "RESTARTED").key("processInstanceKey", key);
      case Result.RestartedBefore(_, long key) ->
          body.text("status", "ALREADY_RESTARTED").key("processInstanceKey", key);
      case Result.NotRestarted(_, Reply reply) ->
          body.text("status", reply instanceof Reply.Refused ? "FAILED" : "REFUSED")
              .text("message", String.valueOf(problemOf(reply).getMessage()));
    }
    return body.close();
  }

  private static Problem problemOf(Reply reply) {
    return switch (reply) {
      case Reply.Refused refused -> Problems.of(refused);
      case Reply.Answered(Rejection rejection) -> Problems.of(rejection, rejection.message());
      case Reply.Answered answered ->
          throw new IllegalStateException("Expected a process instance, but got " + answered);
    };
  }
}
