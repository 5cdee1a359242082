package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Losses;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Removals;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Answers searches and counts from a connection to a partition's live file, and from all that
/// belongs to that file. Use it within a [SegmentFiles#hold]. Not thread-safe.
public final class Searcher {
  private final Connection connection;
  private final Database database;
  private final int mostCounted;
  private final StatementInterrupt interruption;

  /// What the open transaction sees, `null` if there is none.
  private @Nullable ContentSearch current;

  /// Creates a searcher. The connection must not be in a transaction.
  public Searcher(Connection connection, Database database) throws SQLException {
    this(connection, database, ResultReader.MOST_COUNTED);
  }

  /// Creates a searcher with a custom count limit.
  Searcher(Connection connection, Database database, int mostCounted) throws SQLException {
    this.connection = connection;
    this.database = database;
    this.mostCounted = mostCounted;
    interruption = new StatementInterrupt(connection);
    FoldFunction.addTo(connection);
    NumberOrderFunction.addTo(connection);
    WildcardFunction.addTo(connection, () -> cancellation().isCancelled());
  }

  /// A read operation on the files.
  @FunctionalInterface
  public interface Reading<T> {
    T read() throws SQLException;
  }

  /// The cancellation of the search that is using the connection.
  public Cancellation cancellation() {
    return interruption.cancellation();
  }

  /// Runs a read that fails as soon as it is cancelled.
  public <T> T until(Cancellation cancellation, Reading<T> reading) throws SQLException {
    return interruption.during(cancellation, reading);
  }

  /// Runs a read in one transaction, so that all its parts see the same position.
  public <T> T atOnce(Reading<T> reading) throws SQLException {
    boolean isOutermost = current == null;
    try (Contents contents = isOutermost ? Contents.read(connection, database) : null) {
      if (contents != null)
        current =
            new ContentSearch(
                contents,
                new ResultReader(connection, SqliteDialect.PLAIN, cancellation()),
                mostCounted);
      return reading.read();
    } catch (UncheckedSqlException e) {
      throw e.failure();
    } finally {
      if (isOutermost) {
        current = null;
        connection.setAutoCommit(true);
      }
    }
  }

  private ContentSearch current() {
    return requireNonNull(current);
  }

  /// Finds a page, and counts the hits on all pages.
  public Hits search(Search search) throws SQLException {
    return atOnce(() -> current().search(search));
  }

  /// Counts in groups.
  public List<Tally.Group> count(Tally tally) throws SQLException {
    return atOnce(() -> current().count(tally));
  }

  /// The time of the latest turn, in epoch milliseconds.
  public long timeMs() throws SQLException {
    return atOnce(() -> current().contents().timeMs());
  }

  /// The local deletions that may not have been applied to PostgreSQL yet.
  public List<Removal> removals() throws SQLException {
    return atOnce(() -> Removals.read(connection, -1));
  }

  /// See [ArchiveLedger#heads].
  public List<Long> archiveMarks() throws SQLException {
    return atOnce(() -> new ArchiveLedger(connection).heads());
  }

  /// See [Losses#within].
  public List<HistoryLoss> losses(ReadHistoryLosses wanted, long archiveExpiryMs)
      throws SQLException {
    return atOnce(() -> new Losses(connection).within(wanted, archiveExpiryMs));
  }

  /// Returns those of the given row IDs that exist.
  public List<Long> present(Entity entity, List<Long> ids) throws SQLException {
    var present = new ArrayList<Long>();
    return atOnce(
        () -> {
          current().contents().find(entity, ids, (item, _) -> present.add(item.id()));
          return present;
        });
  }

  /// The lowest row IDs of the items that meet a condition without relations, in rising order.
  public List<Long> firstIds(Entity entity, Condition condition, int limit) throws SQLException {
    var search = new Search(entity, condition, List.of(), new Page(limit, 0, null, null), false);
    return atOnce(
        () ->
            current().page(search, (item, _) -> new Hit(item.id(), List.of())).hits().stream()
                .map(Hit::id)
                .toList());
  }

  /// Passes on the row IDs of the items that meet a condition without relations, some at a time and
  /// until there are enough.
  public void eachId(
      Entity entity, Condition condition, BooleanSupplier isEnough, Blocks.Visitor<List<Long>> ids)
      throws SQLException {
    each(
        entity,
        condition,
        (items, _) -> {
          ids.visit(items.stream().map(Item::id).toList());
          return !isEnough.getAsBoolean();
        });
  }

  /// The earliest time of the items that meet a condition without relations, in epoch milliseconds;
  /// [Long#MAX_VALUE] if there is none. For process instances, it must be their end.
  public long earliest(Entity entity, Condition condition, TypedField<Long> time)
      throws SQLException {
    return atOnce(
        () -> {
          Contents contents = current().contents();
          var times = new TreeSet<>(List.of(Long.MAX_VALUE));
          Consumer<OpenSearch> add =
              search ->
                  search.inOrder(
                      entity,
                      Condition.all(condition, time.compare(Operator.GREATER, 0L)),
                      new Order(time, false),
                      ms -> ms < times.first(),
                      items ->
                          times.add(
                              items.stream()
                                  .mapToLong(item -> item.number(item.table().column(time)))
                                  .min()
                                  .orElseThrow()));
          add.accept(new OpenSearch(connection, contents.open()));
          if (entity != Entity.PROCESS_INSTANCE) return times.first();
          times.add(contents.blocks().firstEnd());
          for (Segment segment : contents.segments().ofRows())
            if (contents.segments().ranges(segment).ends().lowest() < times.first())
              contents
                  .segments()
                  .readRows(segment, rows -> add.accept(new OpenSearch(connection, rows)));
          return times.first();
        });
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
    atOnce(
        () -> {
          // Other entities are asked for by ID only for items that belong to no instance.
          if (column.equals("id") && entity != Entity.PROCESS_INSTANCE) {
            current()
                .contents()
                .find(
                    entity,
                    keys,
                    (item, relatives) -> taker.take(current().context(relatives).hit(item, true)));
            return this;
          }
          UnaryOperator<Hit> completed =
              entity == Entity.BATCH_OPERATION_ITEM
                  ? new OtherFiles(current()).rootsOf(keys)
                  : hit -> hit;
          each(
              entity,
              new Condition.Compare(
                  requireNonNull(entity.processInstanceField()), Operator.IN, List.copyOf(keys)),
              (items, context) -> {
                for (Item item : items) taker.take(completed.apply(context.hit(item, true)));
                return true;
              });
          return this;
        });
  }

  @FunctionalInterface
  private interface Visitor {
    boolean visit(List<Item> items, ItemContext context) throws SQLException;
  }

  private void each(Entity entity, Condition condition, Visitor visitor) throws SQLException {
    var sink =
        new ItemSink.Each(
            (items, context) -> {
              try {
                return visitor.visit(items, context);
              } catch (SQLException e) {
                throw new UncheckedSqlException(e);
              }
            });
    atOnce(
        () -> {
          current().visit(entity, condition, List.of(), sink);
          return this;
        });
  }
}
