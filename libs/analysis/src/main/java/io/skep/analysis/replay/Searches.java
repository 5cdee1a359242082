package io.skep.analysis.replay;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// The searches of one request, with the caller's tenants, permissions and masks. A replay reads
/// nothing in any other way. Each call waits for its result.
record Searches(Queries queries, TenantScope scope) {
  Hit one(Entity entity, long key) {
    return await(queries.one(scope, entity, key));
  }

  /// With whole values and details.
  Hits page(Entity entity, Condition condition, List<Order> orders, Page page) {
    return await(queries.search(scope, new Search(entity, condition, orders, page, true)));
  }

  /// Passes on all hits in the order of their IDs. An exception of `taker` ends the search.
  ///
  /// @param whole see [Search#whole]
  void forEach(Entity entity, Condition condition, boolean whole, Consumer<Hit> taker) {
    await(
        new Scan(search -> queries.search(scope, search), entity, condition, whole)
            .forEachPage(
                hits -> {
                  hits.forEach(taker);
                  return completedFuture(null);
                }));
  }

  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
