package io.skep.port.in.query;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Iterates over all items that match a condition, page by page in the order of the IDs. A page
/// that ends early because of its size in bytes is not mistaken for the last page.
///
/// @param pages fetches one page
/// @param whole see [Search#whole]
public record Scan(
    Function<Search, CompletionStage<Hits>> pages,
    Entity entity,
    Condition condition,
    boolean whole) {

  /// Creates a scan that does not read long values in full.
  public static Scan of(Queries queries, TenantScope scope, Entity entity, Condition condition) {
    return new Scan(search -> queries.search(scope, search), entity, condition, false);
  }

  /// Collects one part of each hit, because all hits with their texts may not fit into memory.
  public <T> CompletionStage<List<T>> map(Function<Hit, T> part) {
    var found = new ArrayList<T>();
    return forEachPage(
            hits -> {
              for (Hit hit : hits) found.add(part.apply(hit));
              return completedFuture(null);
            })
        .thenApply(_ -> found);
  }

  /// Passes each page of hits to a function.
  ///
  /// @param taker the next page is read once its stage has completed, and none if that fails
  public CompletionStage<Void> forEachPage(Function<List<Hit>, CompletionStage<Void>> taker) {
    return from(null, taker);
  }

  private CompletionStage<Void> from(
      @Nullable Cursor after, Function<List<Hit>, CompletionStage<Void>> taker) {
    var page = new Page(Page.MAX_LIMIT, 0, after, null);
    return pages
        .apply(new Search(entity, condition, List.of(), page, whole))
        .thenCompose(
            found -> {
              CompletionStage<Void> taken = taker.apply(found.hits());
              if (isLast(found)) return taken;
              Cursor last = Cursor.of(found.hits().getLast(), List.of());
              return taken.thenCompose(_ -> from(last, taker));
            });
  }

  /// Whether a page that was requested with [Page#MAX_LIMIT] is the last one. The total cannot
  /// decide this, because counting stops early.
  public static boolean isLast(Hits page) {
    return page.hits().isEmpty() || (page.hits().size() < Page.MAX_LIMIT && !page.isCut());
  }
}
