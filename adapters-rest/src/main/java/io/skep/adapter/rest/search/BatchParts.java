package io.skep.adapter.rest.search;

import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Operator;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Reads what the partitions know of their parts of batch operations, however many there are.
final class BatchParts {
  private static final Entity BATCH = Entity.BATCH_OPERATION;

  private final Function<Search, CompletionStage<Hits>> searching;
  private final Condition condition;
  private final List<Hit> parts = new ArrayList<>();

  private BatchParts(Function<Search, CompletionStage<Hits>> searching, Condition condition) {
    this.searching = searching;
    this.condition = condition;
  }

  /// All parts that fulfil a condition, in the order of their keys.
  static CompletionStage<List<Hit>> read(
      Function<Search, CompletionStage<Hits>> searching, Condition condition) {
    return new BatchParts(searching, condition).page(condition);
  }

  private CompletionStage<List<Hit>> page(Condition asked) {
    return searching
        .apply(new Search(BATCH, asked, List.of(), Page.first(Page.MAX_LIMIT), false))
        .thenCompose(this::take);
  }

  /// The parts of one batch have the same key, and a page may end among them: the next one begins
  /// with that key again, where a cursor would go behind it.
  private CompletionStage<List<Hit>> take(Hits found) {
    List<Hit> hits = found.hits();
    boolean isLast = hits.size() < Page.MAX_LIMIT && !found.isCut();
    if (isLast || hits.getFirst().id() == hits.getLast().id()) {
      parts.addAll(hits);
      return CompletableFuture.completedFuture(parts);
    }
    long last = hits.getLast().id();
    hits.stream().filter(hit -> hit.id() != last).forEach(parts::add);
    return page(
        Condition.all(condition, Condition.compare(BATCH.key(), Operator.GREATER_OR_EQUAL, last)));
  }
}
