package io.skep.adapter.rest.setting;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.Answer.GlobalListenersRead;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.DeleteGlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.ReadGlobalListeners;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.UpdateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Routes for global listeners, which listen to the user tasks of all processes.
public final class GlobalListenerRoutes implements RouteTable.Source {
  private static final String ALL = "/v2/global-task-listeners";
  private static final String ONE = ALL + "/{id}";

  private final CommandGateway commands;

  @Inject
  public GlobalListenerRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.CREATE_GLOBAL_LISTENER)
        .post(
            ALL,
            CommandCall.of(
                commands,
                request ->
                    new CreateGlobalListener(read(request.body(), request.body().neededText("id"))),
                GlobalListenersRead.class,
                answer -> changed(answer, 201)))
        .requiring(Operation.UPDATE_GLOBAL_LISTENER)
        .put(
            ONE,
            CommandCall.of(
                commands,
                request -> new UpdateGlobalListener(read(request.body(), request.parameter("id"))),
                GlobalListenersRead.class,
                answer -> changed(answer, 200)))
        .requiring(Operation.DELETE_GLOBAL_LISTENER)
        .delete(
            ONE,
            CommandCall.of(
                commands,
                request -> new DeleteGlobalListener(request.parameter("id")),
                GlobalListenersRead.class,
                _ -> Response.done()))
        .requiring(Operation.READ_GLOBAL_LISTENER)
        .get(ONE, this::get)
        .requiring(Operation.SEARCH_GLOBAL_LISTENERS)
        .post(ALL + "/search", this::search);
  }

  private static GlobalListener read(JsonBody body, String id) {
    var steps = new ArrayList<TaskStep>();
    for (String name : body.texts("eventTypes")) {
      TaskStep step = TaskStep.of(name);
      if (step == null)
        throw body.unreadable(
            "eventTypes",
            "one or more of all, creating, assigning, updating, completing and canceling, but got '%s'"
                .formatted(name));
      steps.add(step);
    }
    if (steps.isEmpty()) throw body.missing("eventTypes");
    return new GlobalListener(
        id,
        steps,
        body.neededText("type"),
        body.smallNumber("retries", GlobalListener.RETRIES),
        body.bool("afterNonGlobal", false),
        body.smallNumber("priority", GlobalListener.PRIORITY),
        ListenerSource.API);
  }

  private static Response changed(GlobalListenersRead answer, int status) {
    return Response.json(status, text(answer.listeners().getFirst()));
  }

  private void get(Request request, Client client) {
    String id = request.parameter("id");
    answer(
        request,
        client,
        listeners -> {
          for (GlobalListener listener : listeners)
            if (listener.id().equals(id)) return Response.json(text(listener));
          throw new Problem(
              404,
              "NOT_FOUND",
              "Expected a global listener with id '%s', but there is none".formatted(id));
        });
  }

  private void search(Request request, Client client) {
    var search = GlobalListenerSearch.read(request.body());
    if (Operation.SEARCH_GLOBAL_LISTENERS.isPermittedBy(request.tenants().grants()))
      answer(request, client, search::page);
    else client.answer(search.page(List.of()));
  }

  private void answer(
      Request request, Client client, Function<List<GlobalListener>, Response> respond) {
    CommandCall.of(
            commands,
            _ -> new ReadGlobalListeners(),
            GlobalListenersRead.class,
            answer -> respond.apply(answer.listeners()))
        .handle(request, client);
  }

  private static JsonWriter text(GlobalListener listener) {
    var out = new JsonWriter();
    write(listener, out);
    return out;
  }

  static void write(GlobalListener listener, JsonWriter out) {
    out.open()
        .text("id", listener.id())
        .texts("eventTypes", listener.steps().stream().map(TaskStep::text).toList())
        .text("type", listener.type())
        .number("retries", listener.retries())
        .bool("afterNonGlobal", listener.afterOthers())
        .number("priority", listener.priority())
        .text("source", listener.source().name())
        .close();
  }
}
