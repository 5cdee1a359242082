package io.skep.adapter.history;

import io.skep.adapter.history.PartitionIndex.Question;
import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.postgres.PostgresSearcher;
import io.skep.adapter.history.search.EndedItems;
import io.skep.adapter.history.search.KeyLookups;
import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.Page;
import io.skep.domain.search.PageMerge;
import io.skep.domain.search.PageMerge.Ask;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.port.out.history.Cancellation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Searches a partition's local files and its archive in PostgreSQL as one history.
///
/// @param position the result includes everything up to this position
/// @param threads run the queries that read only the local files
/// @param postgres `null` if no archive is configured
record CombinedHistory(
    int partitionId,
    PartitionIndex index,
    long position,
    SearchThreads threads,
    @Nullable PostgresHistory postgres,
    Cancellation cancellation) {
  private static final int FILES = 0;
  private static final int POSTGRES = 1;

  /// A query that reads both the local files and PostgreSQL.
  @FunctionalInterface
  private interface Both<T> {
    T read(Searcher files, PostgresSearcher postgres) throws SQLException;
  }

  CompletionStage<Hits> search(Search search) {
    return answer(
        search.entity(),
        search.condition(),
        files -> files.search(search),
        (files, there) -> merge(search, files, there));
  }

  CompletionStage<List<Tally.Group>> count(Tally tally) {
    return answer(
        tally.entity(),
        tally.condition(),
        files -> files.count(tally),
        (files, there) -> sum(files.count(tally), there.count(tally)));
  }

  CompletionStage<LocalResult<Hits>> searchLocally(Search search) {
    return locally(
        search.entity(), search.condition(), files -> files.search(search), () -> search(search));
  }

  CompletionStage<LocalResult<List<Tally.Group>>> countLocally(Tally tally) {
    return locally(
        tally.entity(), tally.condition(), files -> files.count(tally), () -> count(tally));
  }

  /// Queries only the local files, if they can determine which archived rows complete the result.
  /// The gateway then has those rows read from PostgreSQL.
  @SuppressWarnings("NullAway") // The question answers null if they cannot.
  private <T> CompletionStage<LocalResult<T>> locally(
      Entity entity, Condition condition, Question<T> ofFiles, Supplier<CompletionStage<T>> whole) {
    if (!needsPostgres(entity, condition)) return whole.get().thenApply(LocalResult::whole);
    Search owner = owner(entity, condition);
    Question<LocalResult<T>> local =
        files -> {
          if (owner != null && has(files, owner)) return LocalResult.whole(ofFiles.ask(files));
          ArchiveShare rest = postgres.share(partitionId, files, entity, owner == null);
          return rest == null ? null : new LocalResult<>(ofFiles.ask(files), rest);
        };
    return ask(threads, KeyLookups.isLookup(entity, condition), local)
        .thenCompose(
            found ->
                found != null
                    ? CompletableFuture.completedStage(found)
                    : whole.get().thenApply(LocalResult::whole));
  }

  private boolean needsPostgres(Entity entity, Condition condition) {
    return postgres != null && PostgresHistory.has(entity) && EndedItems.canFulfil(condition);
  }

  /// Skips PostgreSQL whenever the local files contain the whole result.
  @SuppressWarnings("NullAway") // The first question answers null if the files lack the item.
  private <T> CompletionStage<T> answer(
      Entity entity, Condition condition, Question<T> ofFiles, Both<T> ofBoth) {
    boolean isLookup = KeyLookups.isLookup(entity, condition);
    if (!needsPostgres(entity, condition))
      return ask(
          threads,
          isLookup,
          files -> {
            index.requireWhole(entity);
            return ofFiles.ask(files);
          });
    Search owner = owner(entity, condition);
    Question<T> combined =
        files ->
            postgres.beside(
                partitionId, files, entity, owner == null, there -> ofBoth.read(files, there));
    if (owner == null) return ask(postgres.threads(), isLookup, combined);
    return ask(threads, isLookup, files -> has(files, owner) ? ofFiles.ask(files) : null)
        .thenCompose(
            found ->
                found != null
                    ? CompletableFuture.completedStage(found)
                    : ask(
                        postgres.threads(),
                        isLookup,
                        // The item may have been created since the first check.
                        files -> has(files, owner) ? ofFiles.ask(files) : combined.ask(files)));
  }

  private <T> CompletionStage<T> ask(SearchThreads where, boolean isLookup, Question<T> question) {
    return index.ask(
        position,
        where.lane(isLookup, cancellation),
        cancellation,
        files -> files.atOnce(() -> question.ask(files)));
  }

  /// Returns a search for the single item or process instance that a condition is limited to, or
  /// `null` if there is none. The local files contain either all of its rows or none.
  private static @Nullable Search owner(Entity entity, Condition condition) {
    Field key = entity.key();
    Object own = KeyLookups.isUnique(entity, key) ? EndedItems.only(key, condition) : null;
    if (own != null) return counting(entity, own);
    // Audit entries are archived by their own age, not with their instance.
    if (entity == Entity.AUDIT_LOG) return null;
    Object instance = EndedItems.only(entity.processInstanceField(), condition);
    return instance == null ? null : counting(Entity.PROCESS_INSTANCE, instance);
  }

  private static Search counting(Entity entity, Object key) {
    return new Search(entity, Search.one(entity, key).condition(), List.of(), Page.first(0), false);
  }

  private static boolean has(Searcher files, Search owner) throws SQLException {
    return files.search(owner).total() > 0;
  }

  /// Queries both databases until the page is complete; one round is usually enough.
  static Hits merge(Search search, Searcher files, PostgresSearcher postgres) throws SQLException {
    var merge = new PageMerge(search, List.of(FILES, POSTGRES), ResultReader.MOST_PAGE_CHARS);
    for (List<Ask> asks = merge.next(); !asks.isEmpty(); asks = merge.next())
      for (Ask ask : asks)
        merge.accept(
            ask.partitionId(),
            ask.partitionId() == FILES
                ? files.search(ask.search())
                : postgres.search(ask.search()));
    return merge.result();
  }

  static List<Tally.Group> sum(List<Tally.Group> here, List<Tally.Group> there) {
    Map<List<Object>, Long> counts = new HashMap<>();
    for (Tally.Group group : here) counts.merge(group.values(), group.count(), Long::sum);
    for (Tally.Group group : there) counts.merge(group.values(), group.count(), Long::sum);
    var groups = new ArrayList<Tally.Group>();
    counts.forEach((values, count) -> groups.add(new Tally.Group(values, count)));
    return groups;
  }
}
