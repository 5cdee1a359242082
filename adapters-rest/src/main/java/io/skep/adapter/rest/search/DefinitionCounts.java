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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// How many instances run of each process, and of each version of it.
final class DefinitionCounts implements RouteTable.Source {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  private static final List<Field> BY =
      List.of(
          INSTANCE.field("processDefinitionId"),
          INSTANCE.field("tenantId"),
          INSTANCE.field("processDefinitionVersion"),
          INSTANCE.field("processDefinitionKey"),
          INSTANCE.field("processDefinitionName"),
          INSTANCE.field("hasIncident"));

  private static final List<Field> OF_PROCESSES =
      List.of(
          column(0, "processDefinitionId", FieldType.TEXT),
          column(1, "tenantId", FieldType.TEXT),
          column(2, "latestProcessDefinitionName", FieldType.TEXT),
          column(3, "hasMultipleVersions", FieldType.BOOLEAN),
          column(4, "activeInstancesWithoutIncidentCount", FieldType.INTEGER),
          column(5, "activeInstancesWithIncidentCount", FieldType.INTEGER));

  private static final List<Field> OF_VERSIONS =
      List.of(
          column(0, "processDefinitionId", FieldType.TEXT),
          column(1, "tenantId", FieldType.TEXT),
          column(2, "processDefinitionVersion", FieldType.INTEGER),
          column(3, "processDefinitionKey", FieldType.KEY),
          column(4, "processDefinitionName", FieldType.TEXT),
          column(5, "activeInstancesWithoutIncidentCount", FieldType.INTEGER),
          column(6, "activeInstancesWithIncidentCount", FieldType.INTEGER));

  private final Lookups lookups;

  @Inject
  DefinitionCounts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/process-definitions/statistics/process-instances";
    table
        .requiring(Permission.LOOK)
        .post(path, ReadCall.of(this::byProcess))
        .post(path + "-by-version", ReadCall.of(this::byVersion));
  }

  private CompletionStage<Response> byProcess(Request request) {
    JsonNode body = ReadCall.body(request);
    return versions(request, body)
        .thenApply(
            versions ->
                Response.json(
                    RowPage.of(OF_PROCESSES, processes(versions), body).write(OF_PROCESSES)));
  }

  private CompletionStage<Response> byVersion(Request request) {
    JsonNode body = ReadCall.body(request);
    return versions(request, body)
        .thenApply(
            versions -> Response.json(RowPage.of(OF_VERSIONS, versions, body).write(OF_VERSIONS)));
  }

  /// Rows of [#OF_VERSIONS], by process and rising version.
  private CompletionStage<List<Hit>> versions(Request request, JsonNode body) {
    Condition filter = SearchReader.filterOnly(INSTANCE, body);
    Condition running = Condition.all(Lookup.RUNNING, filter);
    return lookups
        .of(request)
        .count(new Tally(INSTANCE, running, BY, null))
        .thenApply(DefinitionCounts::versions);
  }

  private static List<Hit> versions(List<Tally.Group> groups) {
    Map<List<Object>, long[]> counts = new LinkedHashMap<>();
    for (Tally.Group group : groups) {
      boolean hasIncident = Boolean.TRUE.equals(group.values().getLast());
      List<Object> version = group.values().subList(0, BY.size() - 1);
      counts.computeIfAbsent(version, _ -> new long[2])[hasIncident ? 1 : 0] += group.count();
    }
    List<Hit> rows = new ArrayList<>();
    counts.forEach(
        (version, count) -> {
          var values = new ArrayList<>(version);
          values.add(count[0]);
          values.add(count[1]);
          rows.add(new Hit(rows.size(), values));
        });
    return rows;
  }

  private static List<Hit> processes(List<Hit> versions) {
    Map<List<Object>, Hit> byProcess = new LinkedHashMap<>();
    for (Hit version : versions) {
      List<Object> process = version.values().subList(0, 2);
      Hit before = byProcess.get(process);
      long free = (long) version.values().get(5) + (before == null ? 0 : count(before, 4));
      long stuck = (long) version.values().get(6) + (before == null ? 0 : count(before, 5));
      long id = before == null ? byProcess.size() : before.id();
      // Versions rise: the last name is the newest.
      List<Object> row =
          Arrays.asList(
              process.get(0), process.get(1), version.values().get(4), before != null, free, stuck);
      byProcess.put(process, new Hit(id, row));
    }
    return List.copyOf(byProcess.values());
  }

  private static long count(Hit row, int column) {
    return (long) row.values().get(column);
  }
}
