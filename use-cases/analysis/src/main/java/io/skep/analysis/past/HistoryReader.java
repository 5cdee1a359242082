package io.skep.analysis.past;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.Scan;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The searches of one request, with the caller's tenants, permissions and masks. Explanations and
/// replays read nothing in any other way. Each call waits for its result.
public record HistoryReader(Queries queries, TenantScope scope, Share memory) {
  /// The most items that [#some] returns.
  public static final int MAX_ITEMS = 5_000;

  /// Fails as [Queries#one] does.
  public Hit one(Entity entity, long key) {
    return await(queries.one(scope, entity, key));
  }

  /// With all its details; `null` if there is none that the caller may read.
  public @Nullable Hit find(Entity entity, long key) {
    List<Hit> hits = search(Search.one(entity, key)).hits();
    return hits.isEmpty() ? null : hits.getFirst();
  }

  /// Up to [#MAX_ITEMS] in the order of their keys. A cut page without hits if they would leave
  /// less than a quarter of the memory, which single elements need.
  public Hits some(Entity entity, Condition condition) {
    Hits found = search(new Search(entity, condition, List.of(), Page.first(MAX_ITEMS), false));
    long bytes = bytesOf(found);
    boolean fits =
        bytes == 0
            || (memory.bytes() + bytes <= memory.limitBytes() / 4 * 3 && memory.tryTake(bytes));
    return fits ? found : new Hits(List.of(), found.total(), found.isTotalOpen(), true);
  }

  /// The first items in the order of their keys.
  ///
  /// @throws NotReplayable as [#take] does
  public List<Hit> page(Entity entity, Condition condition, int limit, boolean whole) {
    Hits found = search(new Search(entity, condition, List.of(), Page.first(limit), whole));
    take(bytesOf(found));
    return found.hits();
  }

  /// Takes bytes from the memory of the request.
  ///
  /// @throws NotReplayable if that is used up
  public void take(long bytes) {
    if (!memory.tryTake(bytes)) throw NotReplayable.tooLarge();
  }

  private static long bytesOf(Hits found) {
    return found.hits().stream().mapToLong(AnalysisMemory::bytesOf).sum();
  }

  /// The hits take no share of the memory.
  public Hits search(Search search) {
    return await(queries.search(scope, search));
  }

  /// The first items in the order of their keys, which take no share of the memory.
  public List<Hit> first(Entity entity, Condition condition, int limit) {
    return search(new Search(entity, condition, List.of(), Page.first(limit), false)).hits();
  }

  /// All items, for a condition that bounds their number. They take no share of the memory.
  public List<Hit> all(Entity entity, Condition condition) {
    return await(queries.all(scope, entity, condition, false));
  }

  /// Passes on all hits in the order of their keys. An exception of `taker` ends the search.
  void forEach(Entity entity, Condition condition, boolean whole, Consumer<Hit> taker) {
    await(
        new Scan(search -> queries.search(scope, search), entity, condition, whole)
            .forEachPage(
                hits -> {
                  hits.forEach(taker);
                  return completedFuture(null);
                }));
  }

  public List<Tally.Group> count(Tally tally) {
    return await(queries.count(scope, tally));
  }

  /// Runs a search that a leader may not know during an upgrade, and returns no items in that case.
  public static List<Hit> ifSupported(Supplier<List<Hit>> search) {
    try {
      return search.get();
    } catch (ReadingException e) {
      if (e.reply() instanceof Reply.Answered(Rejection rejection)
          && rejection.reason() == Rejection.Reason.INVALID_ARGUMENT) return List.of();
      throw e;
    }
  }

  /// 0 if the field has no value.
  public static long number(TypedField<Long> field, Hit hit) {
    return requireNonNullElse(field.of(hit), 0L);
  }

  /// Empty if the field has no value.
  public static String text(TypedField<String> field, Hit hit) {
    return requireNonNullElse(field.of(hit), "");
  }

  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
