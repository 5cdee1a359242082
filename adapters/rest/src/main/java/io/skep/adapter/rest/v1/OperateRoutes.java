package io.skep.adapter.rest.v1;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.FieldType;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.InstanceDeletion;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.Queries;
import java.util.concurrent.CompletionStage;

/// The calls of Operate's API.
record OperateRoutes(Queries queries, InstanceStatistics statistics, InstanceDeletion deletion) {
  /// @param base such as `/operate/v1`
  /// @param v2 has the routes of models, whose answers are the same
  void addTo(RouteTable table, String base, RouteTable v2) {
    for (OperateObject object : OperateObject.values()) {
      String path = base + "/" + object.path;
      // Tasklist has variables at the same path, with ids that are no numbers.
      String key = object == OperateObject.VARIABLE ? "/{key.digits}" : "/{key}";
      table
          .requiring(object.search)
          .post(path + "/search", V1Call.ofOperate(request -> search(object, request)))
          .requiring(object.read)
          .get(path + key, V1Call.ofOperate(request -> get(object, request)));
    }
    String instance = base + "/process-instances/{key}";
    table
        .requiring(Operation.READ_INSTANCE)
        .get(instance + "/statistics", V1Call.ofOperate(this::elementCounts))
        .get(instance + "/sequence-flows", V1Call.ofOperate(this::flows))
        .requiring(Operation.DELETE_INSTANCE)
        .delete(instance, V1Call.ofOperate(this::delete));
    addModel(
        table, base + "/process-definitions/{key}/xml", v2, "/v2/process-definitions/{key}/xml");
    addModel(table, base + "/drd/{key}/xml", v2, "/v2/decision-requirements/{key}/xml");
  }

  private static void addModel(RouteTable table, String path, RouteTable v2, String pathOfV2) {
    RouteTable.Route route =
        v2.routes().stream().filter(each -> each.path().equals(pathOfV2)).findFirst().orElseThrow();
    table.requiring(route.operation()).get(path, V1Call.of(route.handler(), true));
  }

  private CompletionStage<Response> search(OperateObject object, Request request) {
    Search search = OperateQuery.read(object, request.body());
    return queries
        .search(request.tenants(), search)
        .thenApply(hits -> OperateJson.results(object, search, hits));
  }

  private CompletionStage<Response> get(OperateObject object, Request request) {
    Object key =
        object.entity.key().type() == FieldType.KEY
            ? (Object) request.key("key")
            : request.parameter("key");
    return queries
        .one(request.tenants(), object.entity, key)
        .thenApply(hit -> OperateJson.one(object, hit));
  }

  private CompletionStage<Response> elementCounts(Request request) {
    return statistics
        .elementsOfInstance(request.tenants(), request.key("key"))
        .thenApply(
            elements -> {
              var out = new JsonWriter().openArray();
              for (InstanceStatistics.OfElement each : elements) {
                out.open()
                    .text("activityId", each.elementId())
                    .number("active", each.active())
                    .number("canceled", each.canceled())
                    .number("incidents", each.incidents())
                    .number("completed", each.completed())
                    .close();
              }
              return Response.json(out.closeArray());
            });
  }

  private CompletionStage<Response> flows(Request request) {
    long key = request.key("key");
    Condition its = SequenceFlowFields.PROCESS_INSTANCE_KEY.equalTo(key);
    return queries
        .one(request.tenants(), Entity.PROCESS_INSTANCE, key)
        .thenCompose(_ -> queries.all(request.tenants(), Entity.SEQUENCE_FLOW, its, false))
        .thenApply(
            flows ->
                Response.json(
                    JsonWriter.of(flows.stream().map(SequenceFlowFields.ELEMENT_ID::of).toList())));
  }

  private CompletionStage<Response> delete(Request request) {
    return deletion
        .delete(request.tenants(), request.caller(), request.key("key"))
        .thenApply(
            _ ->
                Response.json(
                    new JsonWriter()
                        .open()
                        .text("message", "Deleted 1 process instance with its data")
                        .number("deleted", 1)
                        .close()));
  }
}
