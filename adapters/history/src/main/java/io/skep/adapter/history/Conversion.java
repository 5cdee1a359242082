package io.skep.adapter.history;

import io.skep.adapter.history.retention.OldestRows;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.ExpiredInstances;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.OpenItems;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.pack.Packer;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.adapter.history.store.run.Runs;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings items into their usual form, in small steps that change no search result: packs the ended
/// families that no window has packed, and moves the rows of earlier releases into blocks and runs.
/// Each step follows from the stored items, so a crash repeats at most one. Only the writer thread
/// uses it.
final class Conversion {
  private static final Logger LOG = LoggerFactory.getLogger(Conversion.class);

  private static final int ROOTS_AT_ONCE = 1_024;

  private final Database database;
  private final Segments segments;
  private final RunStore store;
  private final Packer packer;
  private final Mover mover;

  /// The families in the store that were tried; `null` while none is left to try.
  private @Nullable Progression sweep = new Progression(0);

  private Progression inSegment = new Progression(0);
  private boolean isDue = true;
  private boolean isLogged;
  private Consumer<String> log = LOG::info;

  /// About how long a step takes, while the writer does nothing else.
  private Duration stepTime = Duration.ofMillis(150);

  /// Adds an item to the runs.
  @FunctionalInterface
  interface Mover {
    void move(Item item) throws SQLException;
  }

  /// Goes through ended instances in the order of their ends, as all replicas do.
  private final class Progression {
    final long segment;
    private final Deque<ArchiveBatch.Instance> next = new ArrayDeque<>();
    private ArchiveBatch.Instance last = new ArchiveBatch.Instance(0, 0, 1);

    Progression(long segment) {
      this.segment = segment;
    }

    boolean isFresh() {
      return last.key() == 0;
    }

    /// Returns the key of the next instance that expires by its own end, or 0 if there is none.
    long next(OpenItems items, long beforeMs) {
      if (next.isEmpty()) {
        TypedField<Long> end = ProcessInstanceFields.END_DATE;
        ToLongFunction<Item> isNext =
            each ->
                (each.number(Layout.END) > last.endMs() || each.id() > last.key())
                        && ExpiredInstances.deciding(each, items).id() == each.id()
                    ? 1
                    : 0;
        next.addAll(
            new OldestRows(beforeMs, 0, ROOTS_AT_ONCE)
                .add(
                    new OpenSearch(segments.live(), items),
                    Entity.PROCESS_INSTANCE,
                    end.compare(Operator.GREATER_OR_EQUAL, last.endMs()),
                    end,
                    isNext)
                .found()
                .rows());
      }
      if (next.isEmpty()) return 0;
      last = next.removeFirst();
      return last.key();
    }
  }

  Conversion(Database database, Segments segments, RunStore store, Packer packer, Mover mover) {
    this.database = database;
    this.segments = segments;
    this.store = store;
    this.packer = packer;
    this.mover = mover;
  }

  void logTo(Consumer<String> lines) {
    log = lines;
  }

  void limitSteps(Duration time) {
    stepTime = time;
  }

  /// Has the next steps look for work again.
  void restart() {
    sweep = new Progression(0);
    isDue = true;
  }

  /// Has the next step look for segments that must be replaced.
  void checkSegments() {
    isDue = true;
  }

  /// Whether [#step] may have work.
  boolean isDue() {
    return isDue;
  }

  /// Does one step within the open transaction. The batch must be empty.
  void step() throws SQLException {
    long endNanos = System.nanoTime() + stepTime.toNanos();
    BooleanSupplier isOver = () -> System.nanoTime() - endNanos >= 0;
    // Until the cluster packs, a segment is kept unless it has deleted items.
    List<Segment> ofRows =
        segments.ofRows().stream().filter(each -> packer.isEnabled() || each.isStale()).toList();
    boolean hasRows = !store.items().rows().isEmpty();
    log(hasRows || !ofRows.isEmpty(), ofRows);
    if (!ofRows.isEmpty())
      convert(
          ofRows.stream().filter(Segment::isStale).findFirst().orElse(ofRows.getFirst()), isOver);
    else if (sweep != null) sweep(sweep, isOver);
    else if (hasRows) moveRows(isOver);
    else isDue = false;
  }

  private void log(boolean isConverting, List<Segment> left) {
    if (isConverting == isLogged) return;
    isLogged = isConverting;
    if (isConverting)
      log.accept(
          "Started converting the history of an earlier release in '%s'".formatted(database)
              + (left.isEmpty()
                  ? ""
                  : ", and in %d segments with %d instances"
                      .formatted(left.size(), left.stream().mapToLong(Segment::visible).sum())));
    else log.accept("Finished converting the history in '%s'".formatted(database));
  }

  private void sweep(Progression families, BooleanSupplier isOver) throws SQLException {
    do {
      long root = packer.isEnabled() ? families.next(store.items(), packer.closedAtMs()) : 0;
      if (root == 0) {
        sweep = null;
        break;
      }
      if (isRoot(root, store.items())) packer.pack(root, store.items(), true);
    } while (!isOver.getAsBoolean() || !packer.isAtBlockEnd());
    packer.endBlock();
  }

  /// A called instance whose root is gone stays in runs.
  private static boolean isRoot(long key, Items items) {
    Item instance = items.find(Entity.PROCESS_INSTANCE, key);
    return instance != null && !instance.has(Layout.ROOT);
  }

  private void convert(Segment segment, BooleanSupplier isOver) throws SQLException {
    if (inSegment.segment != segment.number()) {
      // Rows have no checksums of their own.
      segments.verify(segment);
      inSegment = new Progression(segment.number());
    }
    var converted = new LinkedHashSet<Long>();
    boolean[] isDone = {false};
    segments.readRows(
        segment,
        rows -> {
          var items = new OpenItems(Runs.NONE, rows);
          do {
            long root = inSegment.next(items, Long.MAX_VALUE);
            if (root == 0) break;
            List<Long> family = rows.family(root);
            if (!packer.isEnabled() || !isRoot(root, rows) || !packer.pack(root, rows, false))
              for (long key : family) move(rows, key);
            converted.addAll(family);
          } while (!isOver.getAsBoolean() || !packer.isAtBlockEnd());
          isDone[0] = converted.isEmpty();
        });
    packer.endBlock();
    // A deletion may have turned an earlier instance into a family of its own.
    boolean isLeft = isDone[0] && !inSegment.isFresh();
    if (isDone[0]) inSegment = new Progression(0);
    segments.catalog().converted(segment, List.copyOf(converted), isDone[0] && !isLeft);
  }

  /// Moves the family of an instance out of a segment of rows, ahead of its turn and within the
  /// open transaction.
  ///
  /// @return whether such a segment had the instance
  boolean moveToRuns(long instanceKey) throws SQLException {
    for (Segment segment : segments.ofRows()) {
      var family = new ArrayList<Long>();
      if (!segments.ranges(segment).within(Entity.PROCESS_INSTANCE, List.of(instanceKey)).isEmpty())
        segments.readRows(
            segment,
            rows -> {
              Item instance = rows.find(Entity.PROCESS_INSTANCE, instanceKey);
              if (instance == null) return;
              family.addAll(rows.family(ExpiredInstances.deciding(instance, rows).id()));
              for (long key : family) move(rows, key);
            });
      if (family.isEmpty()) continue;
      segments.catalog().converted(segment, family, false);
      restart();
      return true;
    }
    return false;
  }

  private void move(RowTables rows, long instanceKey) {
    rows.allOf(
        instanceKey,
        item -> {
          try {
            mover.move(item);
          } catch (SQLException e) {
            throw new UncheckedSqlException(e);
          }
          return true;
        });
  }

  private void moveRows(BooleanSupplier isOver) throws SQLException {
    RowTables rows = store.items().rows();
    for (Table table : Table.OF_RUNS) {
      for (List<Item> some = rows.first(table); !some.isEmpty(); some = rows.first(table)) {
        rows.remove(table, some.getFirst().id(), some.getLast().id());
        for (Item item : some) mover.move(item);
        if (isOver.getAsBoolean()) return;
      }
    }
    store.dropRows();
  }
}
