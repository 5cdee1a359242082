package io.skep.adapter.rest.task;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.StartableProcesses;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Routes with what a person needs to start a process: its name and its start form.
public final class StartableProcessRoutes implements RouteTable.Source {
  private final StartableProcesses processes;

  @Inject
  StartableProcessRoutes(StartableProcesses processes) {
    this.processes = processes;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.CREATE_INSTANCE)
        .get("/v2/startable-processes", ReadCall.of(this::list))
        .get("/v2/startable-processes/{key}/form", ReadCall.of(this::form))
        .get("/v2/startable-processes/{key}/version", ReadCall.of(this::version));
  }

  private CompletionStage<Response> list(Request request) {
    return processes
        .list(request.caller(), request.tenants())
        .thenApply(StartableProcessRoutes::json);
  }

  private static Response json(List<Hit> processes) {
    var out = new JsonWriter().open().openArray("items");
    for (Hit each : processes) {
      out.open()
          .key("processDefinitionKey", each.id())
          .text("processDefinitionId", ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(each))
          .text("name", ProcessDefinitionFields.NAME.of(each))
          .text("tenantId", ProcessDefinitionFields.TENANT_ID.of(each))
          .close();
    }
    return Response.json(out.closeArray().close());
  }

  private CompletionStage<Response> form(Request request) {
    return processes
        .form(request.caller(), request.tenants(), request.key("key"))
        .thenApply(form -> form.map(TaskRoutes::json).orElseGet(Response::done));
  }

  private CompletionStage<Response> version(Request request) {
    return processes
        .choose(request.caller(), request.tenants(), request.key("key"))
        .thenApply(StartableProcessRoutes::json);
  }

  private static Response json(StartableProcesses.Choice choice) {
    var out =
        new JsonWriter()
            .open()
            .key("processDefinitionKey", choice.processDefinitionKey())
            .number("processDefinitionVersion", choice.version())
            .bool("startById", choice.startsById());
    choice.form().ifPresent(form -> TaskRoutes.write(form, out.open("form")).close());
    return Response.json(out.close());
  }
}
