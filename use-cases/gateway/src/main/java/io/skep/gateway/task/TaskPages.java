package io.skep.gateway.task;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Pages through tasks so that those without a value for the first sort field come last. An
/// ascending search puts them first, so the list is read in two parts: with the value, and without.
record TaskPages(Queries queries, TenantScope scope) {
  CompletionStage<List<Hit>> page(Search search) {
    Order first = search.orders().getFirst();
    if (first.isDescending()) return queries.search(scope, search).thenApply(Hits::hits);
    Page page = search.page();
    boolean isBackwards = page.before() != null;
    Cursor cursor = isBackwards ? page.before() : page.after();
    boolean hasValue = cursor == null || cursor.values().getFirst() != null;
    return part(search, hasValue, page)
        .thenCompose(
            found -> {
              int room = page.limit() - found.hits().size();
              if (room == 0 || found.isCut() || hasValue == isBackwards)
                return completedFuture(found.hits());
              Page rest = isBackwards ? new Page(room, 0, null, end(search)) : Page.first(room);
              return part(search, !hasValue, rest)
                  .thenApply(more -> isBackwards ? join(more, found) : join(found, more));
            });
  }

  /// Whether no task comes before a page that was found.
  CompletionStage<Boolean> beginsList(Search search, List<Hit> found) {
    boolean hasCursor = search.page().after() != null || search.page().before() != null;
    if (found.isEmpty() || !hasCursor) return completedFuture(!hasCursor);
    var before = new Page(1, 0, null, Cursor.of(found.getFirst(), search.orders()));
    return page(new Search(Entity.TASK, search.condition(), search.orders(), before, false))
        .thenApply(List::isEmpty);
  }

  private CompletionStage<Hits> part(Search search, boolean hasValue, Page page) {
    Condition its =
        Condition.compare(search.orders().getFirst().field(), Operator.EXISTS, hasValue);
    return queries.search(
        scope,
        new Search(
            Entity.TASK, Condition.all(search.condition(), its), search.orders(), page, false));
  }

  /// A cursor after all tasks that have the value.
  private static Cursor end(Search search) {
    var values = new ArrayList<@Nullable Object>(Collections.nCopies(search.orders().size(), null));
    values.set(0, Long.MAX_VALUE);
    return new Cursor(values, Long.MAX_VALUE);
  }

  private static List<Hit> join(Hits first, Hits second) {
    return Stream.concat(first.hits().stream(), second.hits().stream()).toList();
  }
}
