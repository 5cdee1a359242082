package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.FieldType;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/// Lists the names of the variables that the instances of a process definition have.
public final class VariableNameRoutes implements RouteTable.Source {
  private final Queries queries;

  @Inject
  VariableNameRoutes(Queries queries) {
    this.queries = queries;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_INSTANCES)
        .post("/v2/process-definitions/{key}/variable-names/search", ReadCall.of(this::names));
  }

  private CompletionStage<Response> names(Request request) {
    JsonNode body = ReadCall.body(request);
    var ofDefinition =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            VariableFields.PROCESS_INSTANCE_KEY,
            ProcessInstanceFields.PROCESS_DEFINITION_KEY.equalTo(request.key("key")));
    Condition wanted = Condition.all(ofDefinition, SearchReader.filterOnly(Entity.VARIABLE, body));
    var columns =
        new Columns<Tally.Group>()
            .add(
                "name", FieldType.TEXT, group -> Objects.requireNonNull(group.values().getFirst()));
    return queries
        .count(
            request.tenants(),
            new Tally(Entity.VARIABLE, wanted, List.of(VariableFields.NAME), null))
        .thenApply(groups -> columns.page(groups, body));
  }
}
