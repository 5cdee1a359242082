package io.skep.adapter.history;

import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.LocalStart;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hits;
import io.skep.domain.search.PageMerge;
import io.skep.domain.search.PageMerge.Ask;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Searches a partition's files and what has left them for PostgreSQL, as if it were one.
///
/// @param position what has happened up to here is found
record CombinedHistory(
    int partitionId, PartitionIndex index, long position, PostgresHistory postgres) {
  private static final int HERE = 0;
  private static final int THERE = 1;

  /// The page goes through one partition's answer.
  private static final int MAX_PAGE_CHARS = 1_000_000;

  /// So often a page is begun anew because instances have left the files meanwhile.
  private static final int MOST_BEGINNINGS = 3;

  /// What the files have.
  ///
  /// @param start where they begin, `null` if they have all that is looked for
  private record Local<T>(LocalStart start, T found) {}

  CompletionStage<Hits> search(Search search) {
    return index
        .ask(position, searcher -> searcher.atOnce(() -> ifWhole(search, searcher)))
        .thenCompose(
            whole ->
                whole != null
                    ? CompletableFuture.completedStage(whole)
                    : merge(search, newMerge(search), null, 1));
  }

  /// The answer if the files have all of it, else `null`.
  private static Hits ifWhole(Search search, Searcher searcher) throws SQLException {
    if (isLocal(search.entity(), search.condition(), searcher)) return searcher.search(search);
    if (EndedItems.only(search.entity().key(), search.condition()) == null) return null;
    Hits found = searcher.search(search);
    return found.total() > 0 ? found : null;
  }

  /// Whether one process instance is meant, and it is here with all that belongs to it.
  private static boolean isLocal(Entity entity, Condition condition, Searcher searcher)
      throws SQLException {
    for (Field field : entity.fields()) {
      if (!field.name().equals("processInstanceKey")) continue;
      Object key = EndedItems.only(field, condition);
      return key != null && searcher.hasInstance((long) key);
    }
    return false;
  }

  private static PageMerge newMerge(Search search) {
    return new PageMerge(search, List.of(HERE, THERE), MAX_PAGE_CHARS);
  }

  /// Asks both until the page is complete; one round is usually enough.
  ///
  /// @param start where the files began in the first round, `null` if this is the first
  /// @param beginning how often the page was begun, this time included
  private CompletionStage<Hits> merge(
      Search search, PageMerge merge, LocalStart start, int beginning) {
    List<Ask> asks = merge.next();
    if (asks.isEmpty()) return CompletableFuture.completedStage(merge.result());
    return searchHere(asks)
        .thenCompose(
            here -> {
              boolean isMoved = start != null && here.found != null && !start.equals(here.start);
              if (isMoved && beginning < MOST_BEGINNINGS)
                return merge(search, newMerge(search), null, beginning + 1);
              LocalStart from = start == null ? here.start : start;
              return searchThere(asks, from)
                  .thenCompose(
                      there -> {
                        if (here.found != null) merge.accept(HERE, here.found);
                        if (there != null) merge.accept(THERE, there);
                        return merge(search, merge, from, beginning);
                      });
            });
  }

  private CompletionStage<Local<Hits>> searchHere(List<Ask> asks) {
    for (Ask ask : asks)
      if (ask.partitionId() == HERE)
        return index.ask(
            position,
            searcher ->
                searcher.atOnce(
                    () -> new Local<>(searcher.localStart(), searcher.search(ask.search()))));
    return CompletableFuture.completedStage(new Local<>(null, null));
  }

  private CompletionStage<Hits> searchThere(List<Ask> asks, LocalStart start) {
    for (Ask ask : asks)
      if (ask.partitionId() == THERE) return postgres.search(partitionId, start, ask.search());
    return CompletableFuture.completedStage(null);
  }

  CompletionStage<List<Tally.Group>> count(Tally tally) {
    return index
        .ask(
            position,
            searcher ->
                searcher.atOnce(
                    () ->
                        new Local<>(
                            isLocal(tally.entity(), tally.condition(), searcher)
                                ? null
                                : searcher.localStart(),
                            searcher.count(tally))))
        .thenCompose(
            here ->
                here.start == null
                    ? CompletableFuture.completedStage(here.found)
                    : postgres
                        .count(partitionId, here.start, tally)
                        .thenApply(there -> sum(here.found, there)));
  }

  private static List<Tally.Group> sum(List<Tally.Group> here, List<Tally.Group> there) {
    Map<List<Object>, Long> counts = new HashMap<>();
    for (Tally.Group group : here) counts.merge(group.values(), group.count(), Long::sum);
    for (Tally.Group group : there) counts.merge(group.values(), group.count(), Long::sum);
    var groups = new ArrayList<Tally.Group>();
    counts.forEach((values, count) -> groups.add(new Tally.Group(values, count)));
    return groups;
  }
}
