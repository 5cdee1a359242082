package io.skep.adapter.rest.search;

import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Operator;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.in.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Questions that several calls ask, for somebody who may see the things of some tenants.
final class Lookup {
  /// The configured time-out of requests.
  static final long PATIENCE_MS = Long.MAX_VALUE;

  /// Of process instances that have not ended, whether they go on or are suspended.
  static final Condition RUNNING =
      Condition.compare(Entity.PROCESS_INSTANCE.field("state"), Operator.IN, "ACTIVE", "SUSPENDED");

  private static final Entity BATCH = Entity.BATCH_OPERATION;
  private static final Entity BATCH_ITEM = Entity.BATCH_OPERATION_ITEM;

  private final Reading reading;
  private final List<String> tenantIds;

  /// @param tenantIds empty for all tenants
  Lookup(Reading reading, List<String> tenantIds) {
    this.reading = reading;
    this.tenantIds = tenantIds;
  }

  /// One by its key; fails with a [io.skep.adapter.rest.http.Problem] if there is none.
  CompletionStage<Hit> one(Entity entity, String what, Object key) {
    return search(Search.one(entity, key))
        .thenApply(
            found -> {
              if (found.hits().isEmpty()) throw ReadCall.notFound(what, key);
              return found.hits().getFirst();
            });
  }

  CompletionStage<Hits> search(Search search) {
    return visible(search.entity(), search.condition())
        .thenCompose(condition -> reading.search(search.with(condition), PATIENCE_MS));
  }

  CompletionStage<List<Tally.Group>> count(Tally tally) {
    return visible(tally.entity(), tally.condition())
        .thenCompose(condition -> reading.count(tally.with(condition), PATIENCE_MS));
  }

  // ---- tenants

  /// What fulfils a condition and is nothing of another tenant.
  private CompletionStage<Condition> visible(Entity entity, Condition condition) {
    if (tenantIds.isEmpty()) return CompletableFuture.completedFuture(condition);
    return visible(entity).thenApply(own -> Condition.all(own, condition));
  }

  private CompletionStage<Condition> visible(Entity entity) {
    if (entity == BATCH) return batches().thenApply(keys -> in(BATCH.key(), keys));
    if (entity == BATCH_ITEM)
      return batches().thenApply(keys -> in(BATCH_ITEM.field("batchOperationKey"), keys));
    Field tenant = entity.field("tenantId");
    Condition own = new Condition.Compare(tenant, Operator.IN, List.copyOf(tenantIds));
    // Some are there for all tenants.
    if (entity == Entity.CLUSTER_VARIABLE)
      own = new Condition.Any(List.of(own, Condition.compare(tenant, Operator.EXISTS, false)));
    return CompletableFuture.completedFuture(own);
  }

  /// Those that deal with nothing but things of these tenants. There are few batches, so all are
  /// looked at.
  private CompletionStage<List<Long>> batches() {
    return BatchParts.read(search -> reading.search(search, PATIENCE_MS), Condition.ALWAYS)
        .thenApply(parts -> keys(parts.stream().filter(this::isVisible).toList(), BATCH.key()));
  }

  private boolean isVisible(Hit batch) {
    var its = (List<?>) batch.value(BATCH.field("tenantIds"));
    return !its.isEmpty() && tenantIds.containsAll(its);
  }

  // ---- several

  /// All that fulfil a condition, in the order of their keys; [Page#MAX_LIMIT] at most.
  CompletionStage<List<Hit>> all(Entity entity, Condition condition, boolean whole) {
    return search(new Search(entity, condition, List.of(), Page.first(Page.MAX_LIMIT), whole))
        .thenApply(Hits::hits);
  }

  /// The keys of all that belong to one of these, and of what belongs to those, and so on; these
  /// included.
  ///
  /// @param parent the field with the key of what it belongs to
  CompletionStage<List<Long>> family(Entity entity, Field parent, List<Long> keys) {
    return descend(entity, parent, keys, new ArrayList<>(keys));
  }

  private CompletionStage<List<Long>> descend(
      Entity entity, Field parent, List<Long> from, List<Long> family) {
    if (from.isEmpty() || family.size() >= Page.MAX_LIMIT)
      return CompletableFuture.completedFuture(family);
    return all(entity, in(parent, from), false)
        .thenCompose(
            children -> {
              List<Long> keys = keys(children, entity.key());
              family.addAll(keys);
              return descend(entity, parent, keys, family);
            });
  }

  static List<Long> keys(List<Hit> hits, Field field) {
    return hits.stream().map(hit -> (Long) hit.value(field)).toList();
  }

  static Condition in(Field field, List<Long> keys) {
    return new Condition.Compare(field, Operator.IN, List.copyOf(keys));
  }
}
