package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Removals;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.adapter.history.store.value.PatchFunction;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Answers searches and counts from a connection to a partition's live file, and from its segments.
/// It chooses the query plan for each entity. Not thread-safe.
public final class Searcher {
  private static final SqliteDialect DIALECT = SqliteDialect.PLAIN;

  private final Connection connection;
  private final int mostCounted;
  private final StatementInterrupt interruption;

  /// `null` if only one file is searched.
  private final @Nullable Segments segments;

  /// Creates a searcher for a single file. The connection must not be in a transaction.
  public Searcher(Connection connection) throws SQLException {
    this(connection, ResultReader.MOST_COUNTED);
  }

  /// Creates a searcher for a live file and its segments. Use it within a [SegmentFiles#hold].
  public Searcher(Connection connection, SegmentFiles files) throws SQLException {
    this(connection, ResultReader.MOST_COUNTED, new Segments(connection, files));
  }

  /// Creates a searcher with a custom count limit.
  Searcher(Connection connection, int mostCounted) throws SQLException {
    this(connection, mostCounted, null);
  }

  Searcher(Connection connection, int mostCounted, @Nullable Segments segments)
      throws SQLException {
    this.segments = segments;
    this.connection = connection;
    this.mostCounted = mostCounted;
    interruption = new StatementInterrupt(connection);
    ErrorPatternFunction.addTo(connection);
    PatchFunction.addTo(connection);
    FoldFunction.addTo(connection);
    NumberOrderFunction.addTo(connection);
    WildcardFunction.addTo(connection, () -> interruption.cancellation().isCancelled());
    ContainsFunction.addTo(connection, () -> interruption.cancellation().isCancelled());
  }

  /// A read operation on the files.
  @FunctionalInterface
  public interface Reading<T> {
    T read() throws SQLException;
  }

  /// Runs a read that fails as soon as it is cancelled.
  public <T> T until(Cancellation cancellation, Reading<T> reading) throws SQLException {
    return interruption.during(cancellation, reading);
  }

  /// Runs a read in one transaction, so that all its statements see the same snapshot.
  public <T> T atOnce(Reading<T> reading) throws SQLException {
    if (!connection.getAutoCommit()) return reading.read();
    connection.setAutoCommit(false);
    try {
      return reading.read();
    } finally {
      connection.setAutoCommit(true);
    }
  }

  /// Returns a reader for running statements on this connection.
  public ResultReader reader() {
    return new ResultReader(connection, DIALECT, interruption.cancellation());
  }

  /// The work done by all searches so far, see [StatementInterrupt#steps].
  long steps() {
    return interruption.steps();
  }

  /// Finds a page, and counts the hits on all pages.
  public Hits search(Search search) throws SQLException {
    return atOnce(
        () -> {
          SegmentedSearch all = segmented();
          return all == null ? page(search) : all.search(search);
        });
  }

  /// Returns `null` if this file has everything. To be called within a transaction.
  private @Nullable SegmentedSearch segmented() throws SQLException {
    if (segments == null) return null;
    List<Segment> visible = segments.visible();
    return visible.isEmpty() && !new Blocks(segments).exist()
        ? null
        : new SegmentedSearch(this, segments, visible);
  }

  Searcher forSegment(Connection other) throws SQLException {
    return new Searcher(other, mostCounted);
  }

  int mostCounted() {
    return mostCounted;
  }

  /// Like [#search], without segments.
  Hits searchFile(Search search) throws SQLException {
    return atOnce(() -> page(search));
  }

  private Hits page(Search search) throws SQLException {
    Entity entity = search.entity();
    if (entity == Entity.PROCESS_INSTANCE && !KeyLookups.isLookup(entity, search.condition()))
      return new InstanceSearch(reader(), interruption, mostCounted, search).run();
    Hits summed = entity == Entity.JOB ? new JobSearch(reader(), mostCounted, search).run() : null;
    if (summed != null) return summed;
    SearchSql all = SearchSql.of(SqliteDialect.of(search.condition()), entity, search.condition());
    // Rows of views cannot be looked up by ID.
    boolean isNoted = relates(search.condition()) && !Table.of(entity).isView();
    Counted counted =
        Counted.read(
            reader(), all.ids(isNoted ? Counted.WITH_IDS : Counted.TOTAL, mostCounted + 1));
    SearchSql hits = all;
    if (counted.total() > mostCounted)
      hits = SearchSql.of(SqliteDialect.FREQUENT, entity, search.condition());
    else if (counted.ids() != null)
      hits = new SearchSql(DIALECT, entity, Counted.among(counted.ids()));
    return reader().page(hits, search, counted.total(), mostCounted);
  }

  /// Whether a condition reads other tables, which is too expensive to repeat for the page.
  static boolean relates(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().anyMatch(Searcher::relates);
      case Condition.Any(List<Condition> any) -> any.stream().anyMatch(Searcher::relates);
      case Condition.Related _, Condition.Unrelated _ -> true;
      case Condition.Compare _, Condition.Member _ -> false;
    };
  }

  /// Counts in groups.
  public List<Tally.Group> count(Tally tally) throws SQLException {
    return atOnce(
        () -> {
          SegmentedSearch all = segmented();
          return all == null ? countFile(tally) : all.count(tally);
        });
  }

  /// Like [#count], without segments.
  List<Tally.Group> countFile(Tally tally) throws SQLException {
    if (InstanceGroups.answer(tally))
      return reader().groups(new InstanceGroups(tally.condition()).count(tally.by()), tally);
    SumCondition test = SumCondition.of(tally.entity(), tally.condition());
    if (test != null && test.table().summedUpTo(connection) >= 0) {
      var items = new SummedItems(reader(), tally.condition(), test);
      if (items.canCount(tally)) return atOnce(() -> items.count(tally));
    }
    SqliteDialect dialect = SqliteDialect.of(tally.condition());
    return reader().groups(SearchSql.of(dialect, tally.entity(), tally.condition()), tally);
  }

  /// Returns those of the given row IDs that exist in the live file, a segment or a block.
  public List<Long> present(Entity entity, List<Long> ids) throws SQLException {
    if (ids.isEmpty()) return List.of();
    Sql sql = new Sql().add("SELECT id FROM " + DIALECT.table(entity) + " WHERE ");
    DIALECT.in(sql, "id", List.copyOf(ids));
    var present = new ArrayList<Long>();
    atOnce(
        () -> {
          eachFile(entity, file -> present.addAll(file.numbers(sql)));
          if (segments != null)
            new Blocks(segments).find(entity, ids, (_, _, found) -> present.addAll(found));
          return this;
        });
    return present;
  }

  /// Runs statements on one file.
  @FunctionalInterface
  public interface FileVisitor {
    void visit(ResultReader file) throws SQLException;
  }

  /// Visits the rows of the live file and of each segment that has items of an entity, but no
  /// blocks. The counts and sums of the files must not be used.
  public void eachFile(Entity entity, FileVisitor visitor) throws SQLException {
    atOnce(
        () -> {
          SegmentedSearch all = segmented();
          visitor.visit(reader());
          if (all != null) all.visit(entity, visitor);
          return this;
        });
  }

  /// Passes on the keys of the packed process instances that match a condition, a block at a time.
  public void eachPacked(
      Condition condition, BooleanSupplier isEnough, Blocks.Visitor<List<Long>> keys)
      throws SQLException {
    eachPacked(
        Entity.PROCESS_INSTANCE,
        condition,
        isEnough,
        (items, indexes) -> keys.visit(IntStream.of(indexes).mapToObj(items.cells()::id).toList()));
  }

  private void eachPacked(
      Entity entity, Condition condition, BooleanSupplier isEnough, PackedSearch.Matches matches)
      throws SQLException {
    PackedSearch packed =
        segments == null
            ? null
            : PackedSearch.of(segments, entity, condition, interruption.cancellation());
    if (packed != null) packed.each(isEnough, matches);
  }

  /// See [Blocks#firstEnd].
  public long firstPackedEnd() throws SQLException {
    return segments == null ? Long.MAX_VALUE : new Blocks(segments).firstEnd();
  }

  /// The local deletions that may not have been applied to PostgreSQL yet.
  public List<Removal> removals() throws SQLException {
    return Removals.read(connection, -1);
  }

  /// Receives the found items one by one.
  @FunctionalInterface
  public interface Taker extends ResultReader.Taker {}

  /// Passes each item with one of the keys to `taker`, untruncated and without a page limit.
  ///
  /// @param column `id`, or the column with the key of the process instance
  public void each(Entity entity, String column, Collection<Long> keys, Taker taker)
      throws SQLException {
    if (keys.isEmpty()) return;
    SearchSql.Where where = sql -> DIALECT.in(sql, "t." + column, List.copyOf(keys));
    var statements = new SearchSql(DIALECT, entity, where);
    atOnce(
        () -> {
          SegmentedSearch all = entity == Entity.BATCH_OPERATION_ITEM ? segmented() : null;
          UnaryOperator<Hit> completed =
              all == null ? hit -> hit : new OtherFiles(all).rootsOf(keys);
          eachFile(entity, file -> file.each(statements, hit -> taker.take(completed.apply(hit))));
          // Other entities are asked for by ID only for items that belong to no instance.
          if (PackedItems.exist(entity)
              && (entity == Entity.PROCESS_INSTANCE || !column.equals("id"))) {
            var ofInstances =
                new Condition.Compare(
                    requireNonNull(entity.processInstanceField()), Operator.IN, List.copyOf(keys));
            eachPacked(
                entity,
                ofInstances,
                () -> false,
                (items, indexes) -> {
                  for (int index : indexes) taker.take(items.hit(index, true));
                });
          }
          return this;
        });
  }
}
