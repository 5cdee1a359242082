package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Records in the indices of Zeebe's Elasticsearch or OpenSearch exporter. It only searches, so the
/// privilege `read` is enough, and it leaves no scroll open.
final class IndexFeed implements Feed {
  static final String DEFAULT_PREFIX = "zeebe-record";
  static final int DEFAULT_PAGE_SIZE = 1_000;

  /// How often the partitions are asked for what has come meanwhile.
  private static final int MAX_TURNS = 4;

  /// Large, and of no use here.
  private static final List<String> LEFT_OUT =
      List.of("DEPLOYMENT", "JOB_BATCH", "DECISION_EVALUATION", "VARIABLE_DOCUMENT");

  private final Endpoint server;
  private final String prefix;
  private final int pageSize;

  /// The last position that was read, by partition.
  private final Map<Integer, Long> reached = new TreeMap<>();

  IndexFeed(Endpoint server, String prefix, int pageSize) {
    this.server = server;
    this.prefix = prefix;
    this.pageSize = pageSize;
  }

  @Override
  public String name() {
    return "records in %s_* at %s".formatted(prefix, server.base());
  }

  @Override
  public void read(Consumer<JsonNode> records, Coverage coverage) {
    for (int turn = 0; turn < MAX_TURNS; turn++) if (!readNew(records)) return;
    coverage.warn(
        "Zeebe is still exporting: its further progress is not imported, and that work would be repeated here. Stop it first");
  }

  /// @return whether there was anything new
  private boolean readNew(Consumer<JsonNode> records) {
    boolean isAny = false;
    for (int partition = after(0); partition > 0; partition = after(partition))
      isAny |= readNew(partition, records);
    return isAny;
  }

  /// The next partition that has records; 0 if there is none.
  private int after(int partition) {
    ObjectNode request = request("partitionId", partition, 1);
    request.putArray("_source").add("partitionId");
    return search(request).path(0).path("_source").path("partitionId").asInt();
  }

  private boolean readNew(int partition, Consumer<JsonNode> records) {
    long before = reached.getOrDefault(partition, -1L);
    long position = before;
    for (boolean isFull = true; isFull; ) {
      ObjectNode request = request("position", position, pageSize);
      filters(request).addObject().putObject("term").put("partitionId", partition);
      JsonNode hits = search(request);
      long from = position;
      for (JsonNode hit : hits) {
        JsonNode record = hit.path("_source");
        if (!Feed.isRecord(record) || record.path("position").asLong() <= from) throw foreign(hit);
        records.accept(record);
        position = Math.max(position, record.path("position").asLong());
      }
      isFull = hits.size() >= pageSize;
    }
    reached.put(partition, position);
    return position > before;
  }

  /// For the first records above a value of a field.
  private static ObjectNode request(String field, long above, int size) {
    ObjectNode request = Json.object().put("size", size).put("track_total_hits", false);
    request.putArray("sort").addObject().putObject(field).put("order", "asc");
    filters(request).addObject().putObject("range").putObject(field).put("gt", above);
    ArrayNode types =
        request
            .withArray("/query/bool/must_not")
            .addObject()
            .putObject("terms")
            .putArray("valueType");
    LEFT_OUT.forEach(types::add);
    return request;
  }

  private static ArrayNode filters(ObjectNode request) {
    return request.withArray("/query/bool/filter");
  }

  private JsonNode search(ObjectNode request) {
    JsonNode answer =
        server.post(
            "/%s_*/_search?allow_partial_search_results=false".formatted(Endpoint.encoded(prefix)),
            request);
    if (!answer.path("hits").isObject())
      throw new ClientException(
          "Expected Elasticsearch or OpenSearch at %s, but its answer to a search has no hits"
              .formatted(server.base()));
    if (answer.path("timed_out").asBoolean() || answer.path("_shards").path("failed").asInt() > 0)
      throw new ClientException(
          "Expected all shards of %s_* to answer, but some have not. Try again when the cluster is healthy"
              .formatted(prefix));
    return answer.path("hits").path("hits");
  }

  private static ClientException foreign(JsonNode hit) {
    return new ClientException(
        "Expected exported records in the order of their positions, but document '%s' of index '%s' is something else. Use --index-prefix to select the exporter's indices"
            .formatted(hit.path("_id").asText(), hit.path("_index").asText()));
  }
}
