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
import java.util.List;
import java.util.concurrent.CompletionStage;

/// How many instances of each process version wait for messages, and for how many.
final class SubscriptionCounts implements RouteTable.Source {
  private static final Entity SUBSCRIPTION = Entity.MESSAGE_SUBSCRIPTION;

  private static final List<Field> BY =
      List.of(
          SUBSCRIPTION.field("processDefinitionId"),
          SUBSCRIPTION.field("tenantId"),
          SUBSCRIPTION.field("processDefinitionKey"));

  private static final List<Field> COLUMNS =
      List.of(
          column(0, "processDefinitionId", FieldType.TEXT),
          column(1, "tenantId", FieldType.TEXT),
          column(2, "processDefinitionKey", FieldType.KEY),
          column(3, "processInstancesWithActiveSubscriptions", FieldType.INTEGER),
          column(4, "activeSubscriptions", FieldType.INTEGER));

  private final Lookups lookups;

  @Inject
  SubscriptionCounts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Permission.LOOK)
        .post("/v2/process-definitions/statistics/message-subscriptions", ReadCall.of(this::count));
  }

  private CompletionStage<Response> count(Request request) {
    JsonNode body = ReadCall.body(request);
    Condition active =
        Condition.all(
            Condition.equal(SUBSCRIPTION, "messageSubscriptionState", "CREATED"),
            SearchReader.filterOnly(SUBSCRIPTION, body));
    Lookup lookup = lookups.of(request);
    Field instance = SUBSCRIPTION.field("processInstanceKey");
    return lookup
        .count(new Tally(SUBSCRIPTION, active, BY, null))
        .thenCombine(
            lookup.count(new Tally(SUBSCRIPTION, active, BY, instance)),
            (subscriptions, instances) -> {
              List<Hit> rows = new ArrayList<>();
              for (Tally.Group group : subscriptions) {
                var row = new ArrayList<>(group.values());
                row.add(countOf(group.values(), instances));
                row.add(group.count());
                rows.add(new Hit(rows.size(), row));
              }
              return Response.json(RowPage.of(COLUMNS, rows, body).write(COLUMNS));
            });
  }

  private static long countOf(List<Object> values, List<Tally.Group> groups) {
    for (Tally.Group group : groups) if (group.values().equals(values)) return group.count();
    return 0;
  }
}
