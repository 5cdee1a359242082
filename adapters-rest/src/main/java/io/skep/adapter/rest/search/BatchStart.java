package io.skep.adapter.rest.search;

import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.port.in.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Begins a batch for all that fulfils a condition.
final class BatchStart {
  private final Lookups lookups;
  private final Batches batches;

  BatchStart(Lookups lookups, Batches batches) {
    this.lookups = lookups;
    this.batches = batches;
  }

  /// Answers with the key of the batch.
  ///
  /// @param instance the field with the process instance that an item belongs to
  CompletionStage<Response> run(
      Request request, BatchWork work, Entity entity, Condition condition, Field instance) {
    return collect(lookups.of(request), entity, condition, instance, null, new ArrayList<>())
        .thenCompose(items -> begin(request, work, items))
        .thenApply(
            key ->
                Response.json(
                    new JsonWriter()
                        .open()
                        .key("batchOperationKey", key)
                        .text("batchOperationType", work.type().name())
                        .close()));
  }

  /// Begins a batch in the name of the caller.
  CompletionStage<Long> begin(Request request, BatchWork work, List<BatchItem> items) {
    long reference = request.body().number("operationReference", 0);
    return batches.create(
        work.referenced(reference), items, request.tenants().tenantIds(), request.caller().name());
  }

  /// Keeps the keys alone: so many hits with all their texts may not fit into memory.
  private CompletionStage<List<BatchItem>> collect(
      Lookup lookup,
      Entity entity,
      Condition condition,
      Field instance,
      Cursor after,
      List<BatchItem> found) {
    var page = new Page(Page.MAX_LIMIT, 0, after, null);
    return lookup
        .search(new Search(entity, condition, List.of(), page, false))
        .thenCompose(
            hits -> {
              for (Hit hit : hits.hits()) found.add(item(hit, instance));
              // The total does not tell: counting stops early.
              if (found.size() > Batches.MAX_ITEMS) {
                throw Problem.invalid(
                    "Expected a filter for at most %d items, but it finds more: narrow it down"
                        .formatted(Batches.MAX_ITEMS));
              }
              boolean isLast = hits.hits().size() < Page.MAX_LIMIT && !hits.isCut();
              if (isLast || hits.hits().isEmpty()) return CompletableFuture.completedFuture(found);
              Cursor last = Cursor.of(hits.hits().getLast(), List.of());
              return collect(lookup, entity, condition, instance, last, found);
            });
  }

  static BatchItem item(Hit hit, Field instance) {
    Object processInstanceKey = hit.value(instance);
    return new BatchItem(
        hit.id(), processInstanceKey == null ? hit.id() : (long) processInstanceKey);
  }
}
