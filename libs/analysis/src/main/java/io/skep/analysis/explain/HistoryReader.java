package io.skep.analysis.explain;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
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
record HistoryReader(Queries queries, TenantScope scope, Share memory) {
  /// Of one entity in one request.
  static final int MAX_ITEMS = 5_000;

  Hit one(Entity entity, long key) {
    return await(queries.one(scope, entity, key));
  }

  /// Up to [#MAX_ITEMS] in the order of their keys. A cut page without hits if they would leave
  /// less than a quarter of the memory, which single elements need.
  Hits some(Entity entity, Condition condition) {
    Hits found = search(entity, condition, MAX_ITEMS, false);
    long bytes = bytesOf(found);
    boolean fits =
        bytes == 0
            || (memory.bytes() + bytes <= memory.limitBytes() / 4 * 3 && memory.tryTake(bytes));
    return fits ? found : new Hits(List.of(), found.total(), found.isTotalOpen(), true);
  }

  /// @throws QueryRejectedException as [#take] does
  Hits page(Entity entity, Condition condition, int limit, boolean whole) {
    Hits found = search(entity, condition, limit, whole);
    take(bytesOf(found));
    return found;
  }

  /// @throws QueryRejectedException if the request would exceed its memory
  void take(long bytes) {
    if (memory.tryTake(bytes)) return;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected the process instance to take at most %d MB of memory in this view, but it is too large. Increase SKEP_MEMORY"
            .formatted(memory.limitBytes() >> 20));
  }

  private static long bytesOf(Hits found) {
    return found.hits().stream().mapToLong(AnalysisMemory::bytesOf).sum();
  }

  private Hits search(Entity entity, Condition condition, int limit, boolean whole) {
    var search = new Search(entity, condition, List.of(), Page.first(limit), whole);
    return await(queries.search(scope, search));
  }

  /// The first items in the order of their keys, which take no share of the memory.
  List<Hit> first(Entity entity, Condition condition, int limit) {
    return search(entity, condition, limit, false).hits();
  }

  /// All items, for a condition that bounds their number. They take no share of the memory.
  List<Hit> all(Entity entity, Condition condition) {
    return await(queries.all(scope, entity, condition, false));
  }

  List<Tally.Group> count(Tally tally) {
    return await(queries.count(scope, tally));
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
