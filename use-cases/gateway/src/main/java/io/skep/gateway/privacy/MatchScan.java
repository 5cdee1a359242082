package io.skep.gateway.privacy;

import static io.skep.gateway.privacy.Blocking.await;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads whole items page by page, for a caller that excludes more of them after each page.
///
/// A partition answers with about a megabyte at a time, and tests all values again for each answer.
/// The pages of former values are therefore short while they repeat the same variables, so that an
/// exclusion applies to the partition's next answer.
final class MatchScan {
  private static final int FIRST_FORMER_VALUES = 8;
  private static final long SHORT_PAGE_CHARS = 500_000;

  private MatchScan() {}

  /// Passes each page of hits to `taker` before it fetches the next. Blocks.
  static void run(
      Function<Search, CompletionStage<Hits>> pages,
      Entity entity,
      Condition condition,
      Consumer<List<Hit>> taker) {
    boolean isFormer = entity == Entity.VARIABLE_VALUE;
    Page page = Page.first(isFormer ? FIRST_FORMER_VALUES : Page.MAX_LIMIT);
    while (true) {
      Hits found = await(pages.apply(new Search(entity, condition, List.of(), page, true)));
      List<Hit> hits = found.hits();
      taker.accept(hits);
      if (hits.isEmpty() || (hits.size() < page.limit() && !found.isCut())) return;
      int limit = isFormer ? limitAfter(hits) : Page.MAX_LIMIT;
      page = new Page(limit, 0, Cursor.of(hits.getLast(), List.of()), null);
    }
  }

  private static int limitAfter(List<Hit> formerValues) {
    long variables =
        formerValues.stream().map(VariableValueFields.VARIABLE_KEY::of).distinct().count();
    if (2 * variables > formerValues.size()) return Page.MAX_LIMIT;
    long chars = 1;
    for (Hit hit : formerValues)
      chars += requireNonNullElse(VariableValueFields.VALUE.of(hit), "").length();
    return Math.clamp(SHORT_PAGE_CHARS * formerValues.size() / chars, 2, Page.MAX_LIMIT);
  }
}
