package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Tally;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/// How often each element of a diagram was entered, and what became of it.
final class ElementCounts implements RouteTable.Source {
  private static final Entity ELEMENT = Entity.ELEMENT_INSTANCE;
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity WAIT_STATE = Entity.WAIT_STATE;
  private static final List<Field> BY =
      List.of(ELEMENT.field("elementId"), ELEMENT.field("state"), ELEMENT.field("hasIncident"));

  private final Lookups lookups;

  @Inject
  ElementCounts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Permission.LOOK)
        .get(
            "/v2/process-instances/{key}/statistics/element-instances",
            ReadCall.of(this::ofInstance))
        .get(
            "/v2/process-instances/{key}/statistics/wait-states",
            ReadCall.of(this::waitingInInstance))
        .post(
            "/v2/process-definitions/{key}/statistics/element-instances",
            ReadCall.of(this::ofDefinition));
  }

  private CompletionStage<Response> ofInstance(Request request) {
    long key = request.key("key");
    Lookup lookup = lookups.of(request);
    return lookup
        .one(INSTANCE, "process instance", key)
        .thenCompose(_ -> count(lookup, Condition.equal(ELEMENT, "processInstanceKey", key)));
  }

  private CompletionStage<Response> waitingInInstance(Request request) {
    long key = request.key("key");
    var waiting =
        new Tally(
            WAIT_STATE,
            Condition.equal(WAIT_STATE, "processInstanceKey", key),
            List.of(WAIT_STATE.field("elementId")),
            null);
    Lookup lookup = lookups.of(request);
    return lookup
        .one(INSTANCE, "process instance", key)
        .thenCompose(_ -> lookup.count(waiting))
        .thenApply(
            groups -> {
              var counts = new TreeMap<String, Long>();
              for (Tally.Group group : groups)
                counts.merge((String) group.values().getFirst(), group.count(), Long::sum);
              var out = new JsonWriter().open().openArray("items");
              counts.forEach(
                  (element, count) ->
                      out.open().text("elementId", element).number("waitingCount", count).close());
              return Response.json(out.closeArray().close());
            });
  }

  /// Over the running instances, unless the filter asks for others.
  private CompletionStage<Response> ofDefinition(Request request) {
    long key = request.key("key");
    JsonNode body = ReadCall.body(request);
    Condition instances = SearchReader.filter(INSTANCE, body);
    boolean hasState = body != null && body.path("filter").has("state");
    if (!hasState) instances = Condition.all(Lookup.RUNNING, instances);
    return count(
        lookups.of(request),
        Condition.all(
            Condition.equal(ELEMENT, "processDefinitionKey", key),
            new Condition.Related(
                INSTANCE, INSTANCE.key(), ELEMENT.field("processInstanceKey"), instances)));
  }

  private CompletionStage<Response> count(Lookup lookup, Condition condition) {
    return lookup.count(new Tally(ELEMENT, condition, BY, null)).thenApply(ElementCounts::response);
  }

  private static Response response(List<Tally.Group> groups) {
    Map<String, Counts> byElement = new TreeMap<>();
    for (Tally.Group group : groups) {
      String element = (String) group.values().getFirst();
      byElement.computeIfAbsent(element, _ -> new Counts()).add(group);
    }
    var out = new JsonWriter().open().openArray("items");
    byElement.forEach((element, counts) -> counts.write(element, out));
    return Response.json(out.closeArray().close());
  }

  /// What became of one element.
  private static final class Counts {
    private long active;
    private long incidents;
    private long completed;
    private long canceled;

    private void add(Tally.Group group) {
      switch ((String) group.values().get(1)) {
        case "ACTIVE" -> {
          if (Boolean.TRUE.equals(group.values().get(2))) incidents += group.count();
          else active += group.count();
        }
        case "COMPLETED" -> completed += group.count();
        default -> canceled += group.count();
      }
    }

    private void write(String element, JsonWriter out) {
      out.open()
          .text("elementId", element)
          .number("active", active)
          .number("canceled", canceled)
          .number("incidents", incidents)
          .number("completed", completed)
          .close();
    }
  }
}
