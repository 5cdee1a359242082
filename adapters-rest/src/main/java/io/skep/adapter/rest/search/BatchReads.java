package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.HitOrder;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// Batch operations, each put together out of what the partitions know of their parts. There are
/// few of them, so all are looked at.
final class BatchReads implements RouteTable.Source {
  private static final Entity BATCH = Entity.BATCH_OPERATION;
  private static final Field STATE = BATCH.field("state");
  private static final Field END = BATCH.field("endDate");

  /// The first that one of the parts has is the state of the whole.
  private static final List<String> STATES = List.of("ACTIVE", "SUSPENDED", "CANCELED");

  private final Lookups lookups;

  @Inject
  BatchReads(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Permission.LOOK)
        .post("/v2/batch-operations/search", ReadCall.of(this::search))
        .get("/v2/batch-operations/{key}", ReadCall.of(this::get));
  }

  private CompletionStage<Response> search(Request request) {
    JsonNode body = ReadCall.body(request);
    Condition filter = SearchReader.read(BATCH, body, false).condition();
    var check = new ConditionCheck(_ -> List.of());
    return batches(request, Condition.ALWAYS)
        .thenApply(
            all -> {
              List<Hit> found = all.stream().filter(each -> check.holds(filter, each)).toList();
              return Response.json(RowPage.of(BATCH.fields(), found, body).write(BATCH));
            });
  }

  private CompletionStage<Response> get(Request request) {
    long key = request.key("key");
    return batches(request, Condition.equal(BATCH, "batchOperationKey", key))
        .thenApply(
            found -> {
              if (found.isEmpty()) throw ReadCall.notFound("batch operation", key);
              return Response.json(PageWriter.item(BATCH, found.getFirst()));
            });
  }

  private CompletionStage<List<Hit>> batches(Request request, Condition condition) {
    return BatchParts.read(lookups.of(request)::search, condition)
        .thenApply(
            parts -> {
              Map<Long, Hit> byKey = new LinkedHashMap<>();
              for (Hit part : parts) byKey.merge(part.id(), part, BatchReads::together);
              return List.copyOf(byKey.values());
            });
  }

  private static Hit together(Hit a, Hit b) {
    var values = new ArrayList<>(a.values());
    for (Field field : BATCH.fields()) {
      if (field.name().endsWith("Count"))
        values.set(field.index(), (long) a.value(field) + (long) b.value(field));
    }
    for (String state : STATES.reversed())
      if (state.equals(a.value(STATE)) || state.equals(b.value(STATE)))
        values.set(STATE.index(), state);
    boolean isOver = a.value(END) != null && b.value(END) != null;
    boolean isLater = HitOrder.compareValues(a.value(END), b.value(END)) > 0;
    values.set(END.index(), isOver ? (isLater ? a : b).value(END) : null);
    return new Hit(a.id(), values);
  }
}
