package io.skep.adapter.rest.search;

import static io.skep.adapter.rest.search.RowPage.column;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.FieldType;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Tally;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// How many instances wait for a person: by what went wrong, and by process.
final class IncidentCounts implements RouteTable.Source {
  private static final Entity INCIDENT = Entity.INCIDENT;
  private static final Entity PROCESS = Entity.PROCESS_DEFINITION;

  private static final List<Field> OF_ERRORS =
      List.of(
          column(0, "errorHashCode", FieldType.INTEGER),
          column(1, "errorMessage", FieldType.TEXT),
          column(2, "activeInstancesWithErrorCount", FieldType.INTEGER));

  private static final List<Field> OF_DEFINITIONS =
      List.of(
          column(0, "processDefinitionId", FieldType.TEXT),
          column(1, "processDefinitionKey", FieldType.KEY),
          column(2, "processDefinitionName", FieldType.TEXT),
          column(3, "processDefinitionVersion", FieldType.INTEGER),
          column(4, "tenantId", FieldType.TEXT),
          column(5, "activeInstancesWithErrorCount", FieldType.INTEGER));

  private final Lookups lookups;

  @Inject
  IncidentCounts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/incidents/statistics/process-instances-by-";
    table
        .requiring(Permission.LOOK)
        .post(path + "error", ReadCall.of(this::byError))
        .post(path + "definition", ReadCall.of(this::byDefinition));
  }

  private CompletionStage<List<Tally.Group>> count(Lookup lookup, Condition filter, Field... by) {
    Condition active = Condition.all(Condition.equal(INCIDENT, "state", "ACTIVE"), filter);
    Field instance = INCIDENT.field("processInstanceKey");
    return lookup.count(new Tally(INCIDENT, active, List.of(by), instance));
  }

  private CompletionStage<Response> byError(Request request) {
    JsonNode body = ReadCall.body(request);
    Condition filter = SearchReader.filterOnly(INCIDENT, body);
    return count(
            lookups.of(request),
            filter,
            INCIDENT.field("errorHashCode"),
            INCIDENT.field("errorMessage"))
        .thenApply(
            groups -> {
              List<Hit> rows = new ArrayList<>();
              for (Tally.Group group : groups) {
                Object hash = group.values().get(0);
                Object message = group.values().get(1);
                rows.add(new Hit(rows.size(), Arrays.asList(hash, message, group.count())));
              }
              return Response.json(RowPage.of(OF_ERRORS, rows, body).write(OF_ERRORS));
            });
  }

  private CompletionStage<Response> byDefinition(Request request) {
    JsonNode body = ReadCall.body(request);
    Condition filter = SearchReader.filterOnly(INCIDENT, body);
    Lookup lookup = lookups.of(request);
    return count(lookup, filter, INCIDENT.field("processDefinitionKey"))
        .thenCompose(
            groups -> {
              Map<Long, Long> counts = new HashMap<>();
              for (Tally.Group group : groups)
                counts.put((Long) group.values().getFirst(), group.count());
              return lookup
                  .all(PROCESS, Lookup.in(PROCESS.key(), List.copyOf(counts.keySet())), false)
                  .thenApply(definitions -> definitions(definitions, counts));
            })
        .thenApply(
            rows -> Response.json(RowPage.of(OF_DEFINITIONS, rows, body).write(OF_DEFINITIONS)));
  }

  private static List<Hit> definitions(List<Hit> definitions, Map<Long, Long> counts) {
    return definitions.stream()
        .map(
            found ->
                new Hit(
                    found.id(),
                    Arrays.asList(
                        found.value(PROCESS.field("processDefinitionId")),
                        found.value(PROCESS.key()),
                        found.value(PROCESS.field("name")),
                        found.value(PROCESS.field("version")),
                        found.value(PROCESS.field("tenantId")),
                        counts.get((Long) found.value(PROCESS.key())))))
        .toList();
  }
}
