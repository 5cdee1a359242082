package io.skep.e2e.faults;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Searches for the orders at the end of a run.
record StoredOrders(RestClient gateway) {
  private static final int PAGE_SIZE = 1_000;

  /// Returns all orders as soon as none is active, or when it is clear that some are stuck.
  List<StoredOrder> awaitAll() {
    var active = Map.of("processDefinitionId", Workload.ORDER, "state", "ACTIVE");
    // A creation with an unknown outcome may run at any time, also between two searches.
    return Await.within(ZonedCluster.PATIENCE)
        .every(200)
        .valueOrLast(
            () -> {
              Await.within(ZonedCluster.PATIENCE)
                  .every(200)
                  .isMet(() -> search("process-instances", active).isEmpty());
              return read();
            },
            orders -> orders.stream().allMatch(StoredOrder::isCompleted));
  }

  private List<StoredOrder> read() {
    // Instances come first: the variables of one that has completed no longer change.
    var instances = search("process-instances", Map.of("processDefinitionId", Workload.ORDER));
    Map<Long, String> ids = variables(Workload.ORDER);
    Map<Long, String> tokens = variables(Workload.TOKEN);
    List<Map<Long, String>> received = Workload.RECEIVED.stream().map(this::variables).toList();
    var orders = new ArrayList<StoredOrder>();
    for (JsonNode instance : instances) {
      long key = instance.get("processInstanceKey").asLong();
      orders.add(
          new StoredOrder(
              ids.getOrDefault(key, ""),
              key,
              instance.get("state").asText().equals("COMPLETED"),
              received.stream().map(each -> each.get(key)).filter(Objects::nonNull).toList(),
              tokens.getOrDefault(key, "")));
    }
    return orders;
  }

  /// The values of a variable, by the key of the instance.
  private Map<Long, String> variables(String name) {
    var values = new HashMap<Long, String>();
    for (JsonNode variable : search("variables", Map.of("name", name)))
      values.put(variable.get("processInstanceKey").asLong(), RestClient.textOf(variable));
    return values;
  }

  private List<JsonNode> search(String entity, Map<String, String> filter) {
    var items = new ArrayList<JsonNode>();
    Map<String, ?> position = Map.of("limit", PAGE_SIZE);
    while (true) {
      JsonNode page = page(entity, Map.of("filter", filter, "page", position));
      if (page.get("items").isEmpty()) return items;
      page.get("items").forEach(items::add);
      position = Map.of("limit", PAGE_SIZE, "after", page.at("/page/endCursor").asText());
    }
  }

  private JsonNode page(String entity, Map<String, ?> query) {
    return Await.within(ZonedCluster.PATIENCE)
        .every(200)
        .retry(
            () -> {
              try {
                return gateway.search(entity, query);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            failure -> failure instanceof UncheckedIOException);
  }
}
