package io.skep.adapter.rest.statistics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.adapter.rest.search.ValueReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceStatistics;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Statistics of a diagram's elements: how often each was entered, by state.
public final class ElementCounts implements RouteTable.Source {
  private final InstanceStatistics statistics;

  @Inject
  public ElementCounts(InstanceStatistics statistics) {
    this.statistics = statistics;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_INSTANCE)
        .get(
            "/v2/process-instances/{key}/statistics/element-instances",
            ReadCall.of(this::ofInstance))
        .get(
            "/v2/process-instances/{key}/statistics/wait-states",
            ReadCall.of(this::waitingInInstance))
        .requiring(Operation.SEARCH_INSTANCES)
        .post(
            "/v2/process-definitions/{key}/statistics/element-instances",
            ReadCall.of(this::ofDefinition));
  }

  private CompletionStage<Response> ofInstance(Request request) {
    return statistics
        .elementsOfInstance(request.tenants(), request.key("key"))
        .thenApply(ElementCounts::response);
  }

  private CompletionStage<Response> waitingInInstance(Request request) {
    return statistics
        .waiting(request.tenants(), request.key("key"))
        .thenApply(
            elements -> {
              var out = new JsonWriter().open().openArray("items");
              for (InstanceStatistics.Waiting each : elements)
                out.open()
                    .text("elementId", each.elementId())
                    .number("waitingCount", each.count())
                    .close();
              return Response.json(out.closeArray().close());
            });
  }

  /// Over the running instances, unless the filter asks for others.
  private CompletionStage<Response> ofDefinition(Request request) {
    long key = request.key("key");
    JsonNode body = ReadCall.body(request);
    boolean withoutBodies = takeFlag(body, "excludeMultiInstanceBodies");
    if (body instanceof ObjectNode) SearchReader.checkNames(body, Set.of("filter"), "");
    Condition filter = SearchReader.filter(Entity.PROCESS_INSTANCE, body);
    boolean hasState = body != null && body.path("filter").has("state");
    var counts =
        withoutBodies
            ? statistics.itemsOfDefinition(request.tenants(), key, filter, hasState)
            : statistics.elementsOfDefinition(request.tenants(), key, filter, hasState);
    return counts.thenApply(ElementCounts::response);
  }

  /// Removes the property, so that the rest of the body is that of a search.
  private static boolean takeFlag(@Nullable JsonNode body, String name) {
    JsonNode value = body instanceof ObjectNode object ? object.remove(name) : null;
    return value != null && !value.isNull() && ValueReader.flag(value, name);
  }

  private static Response response(List<InstanceStatistics.OfElement> elements) {
    var out = new JsonWriter().open().openArray("items");
    for (InstanceStatistics.OfElement each : elements) {
      out.open()
          .text("elementId", each.elementId())
          .number("active", each.active())
          .number("canceled", each.canceled())
          .number("incidents", each.incidents())
          .number("completed", each.completed())
          .close();
    }
    return Response.json(out.closeArray().close());
  }
}
