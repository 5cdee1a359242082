package io.skep.gateway.explain;

import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The searches of one request, with the caller's tenants, permissions and masks. Each call waits
/// for its result.
record HistoryReader(Queries queries, TenantScope scope) {
  /// Of one entity in one request.
  static final int MAX_ITEMS = 5_000;

  Hit one(Entity entity, long key) {
    return await(queries.one(scope, entity, key));
  }

  /// Up to [#MAX_ITEMS] in the order of their keys.
  Hits some(Entity entity, Condition condition) {
    return page(entity, condition, MAX_ITEMS, false);
  }

  Hits page(Entity entity, Condition condition, int limit, boolean whole) {
    var search = new Search(entity, condition, List.of(), Page.first(limit), whole);
    return await(queries.search(scope, search));
  }

  /// With all its details; `null` if there is none that the caller may read.
  @Nullable Hit find(Entity entity, long key) {
    List<Hit> hits = await(queries.search(scope, Search.one(entity, key))).hits();
    return hits.isEmpty() ? null : hits.getFirst();
  }

  static boolean isComplete(Hits hits) {
    return !hits.isCut() && hits.hits().size() < MAX_ITEMS;
  }

  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
