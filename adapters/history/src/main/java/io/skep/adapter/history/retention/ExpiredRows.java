package io.skep.adapter.history.retention;

import io.skep.adapter.history.retention.HeldCopies.Skipped;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.ExpiredInstances;
import io.skep.adapter.history.store.FileSpace;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Block;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.pack.EncodedBlock;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.RunItem;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentRemovals;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.AuditVolume;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/// Finds expired items in the files, oldest first. Changes nothing: the leader puts the result into
/// the log, and [Retention] drops the items.
public final class ExpiredRows {
  /// No further batch operation is taken once there are so many items.
  private static final int BATCH_ITEMS = 10_000;

  private static final int BATCH_SIZE =
      Table.of(Entity.BATCH_OPERATION).column(BatchOperationFields.OPERATIONS_TOTAL_COUNT);
  private static final Condition HAS_ENDED = ProcessInstanceFields.END_DATE.exists(true);
  private static final Condition IS_ALONE =
      DecisionInstanceFields.PROCESS_INSTANCE_KEY.exists(false);

  private final Contents files;
  private final Segments segments;
  private final OpenSearch open;

  /// What to leave out of each of the [Oldest#lists].
  private final List<Skipped> skipped;

  /// The oldest entries of the audit log.
  ///
  /// @param volumes the entries of each [AuditVolume], by its number
  public record AuditEntries(List<Found> volumes) {
    public List<Long> ids() {
      return volumes.stream().flatMap(found -> found.ids().stream()).toList();
    }

    public boolean isFull() {
      return volumes.stream().anyMatch(Found::isFull);
    }

    /// These rows as cuts for the log. Empty if there are no rows, which earlier versions can read.
    public List<Expiry.Cut> cuts() {
      return ids().isEmpty() ? List.of() : volumes.stream().map(Found::cut).toList();
    }
  }

  /// The oldest rows of a table.
  ///
  /// @param rows each has the time that determines its expiry as its end
  /// @param isFull whether more rows may have expired
  public record Found(List<ArchiveBatch.Instance> rows, boolean isFull) {
    /// No row.
    public static final Found NONE = new Found(List.of(), false);

    public List<Long> ids() {
      return rows.stream().map(ArchiveBatch.Instance::key).toList();
    }

    /// These rows as a cut for the log.
    public Expiry.Cut cut() {
      if (rows.isEmpty()) return Expiry.Cut.NONE;
      long lastMs = rows.getLast().endMs();
      return new Expiry.Cut(
          lastMs,
          rows.stream()
              .filter(row -> row.endMs() == lastMs)
              .map(ArchiveBatch.Instance::key)
              .toList());
    }
  }

  public ExpiredRows(Contents files) {
    this(files, Collections.nCopies(Oldest.LISTS, Skipped.NONE));
  }

  private ExpiredRows(Contents files, List<Skipped> skipped) {
    this.skipped = skipped;
    this.files = files;
    segments = files.segments();
    open = new OpenSearch(files.live(), files.open());
  }

  /// A view whose [#instances], [#decisions] and [#audit] begin after some rows.
  ExpiredRows skipping(List<Skipped> rows) {
    return new ExpiredRows(files, rows);
  }

  private List<Segment> visible() throws SQLException {
    return segments.catalog().all().stream().filter(each -> each.visible() > 0).toList();
  }

  /// The instances in blocks and segments.
  private long closedInstances() throws SQLException {
    return visible().stream().mapToLong(Segment::visible).sum() + files.blocks().liveInstances();
  }

  /// Whether at most a number of ended instances are outside blocks, where they take much longer to
  /// delete.
  public boolean areUnpackedAtMost(long instances) throws SQLException {
    return open.count(Entity.PROCESS_INSTANCE, HAS_ENDED)
            + segments.ofRows().stream().mapToLong(Segment::visible).sum()
        <= instances;
  }

  /// Whether a segment's file has kept expired instances for too long. Any expiry replaces it.
  public boolean isSegmentOverdue(long nowMs) throws SQLException {
    return visible().stream().anyMatch(segment -> SegmentRemovals.isOverdue(segment, nowMs));
  }

  /// The number of ended instances beyond `keepInstances`.
  ///
  /// @param withRoots whether called instances are kept as long as their root; those of a running
  ///   root then do not count
  public long surplus(long keepInstances, boolean withRoots) throws SQLException {
    long[] surplus = {
      open.count(Entity.PROCESS_INSTANCE, HAS_ENDED) + closedInstances() - keepInstances
    };
    if (surplus[0] <= 0 || !withRoots) return surplus[0];
    open.each(
        Entity.PROCESS_INSTANCE,
        Condition.all(HAS_ENDED, ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY.exists(true)),
        called -> {
          if (!ExpiredInstances.deciding(called, files.open()).has(Layout.END)) surplus[0]--;
        });
    return surplus[0];
  }

  /// Estimates how many process instances occupy the given bytes: at least 1, and [Long#MAX_VALUE]
  /// if the whole history is no larger.
  public long instancesIn(long bytes) throws SQLException {
    long used = usedBytes();
    if (used <= bytes) return Long.MAX_VALUE;
    long instances = open.count(Entity.PROCESS_INSTANCE, Condition.ALWAYS) + closedInstances();
    return Math.max(1, (long) ((double) instances * bytes / used));
  }

  /// The size of the files without free pages, hidden items and dead rows.
  public long usedBytes() throws SQLException {
    return FileSpace.usedBytes(files.live())
        + visible().stream().mapToLong(Segment::visibleBytes).sum()
        + files.open().runs().liveBytes()
        + files.blocks().unwritten().stream().mapToLong(EncodedBlock::bytes).sum();
  }

  /// Finds the instances that ended before a time, and further ones until the surplus is covered.
  ///
  /// @param beforeMs epoch milliseconds
  /// @param withRoots whether called instances are omitted, and counted with their roots
  /// @param limit the most instances; the last root's called instances may exceed it
  public Found instances(long beforeMs, long surplus, boolean withRoots, int limit)
      throws SQLException {
    var oldest = new OldestRows(beforeMs, surplus, limit, skipped.get(Oldest.INSTANCES));
    var selection = Blocks.Selection.endedBy(oldest.latestMs(), withRoots);
    Blocks.Visitor<List<Block>> ofBlocks = blocks -> oldest.add(blocks, withRoots);
    for (Segment segment : visible()) {
      long fromMs =
          Math.max(segments.ranges(segment).ends().lowest(), withRoots ? segment.expiredMs() : 0);
      if (!oldest.mayTake(fromMs)) continue;
      if (segment.isPacked()) files.blocks().read(segment, selection, ofBlocks);
      else
        segments.readRows(
            segment,
            rows -> addInstances(oldest, new OpenSearch(files.live(), rows), fromMs, withRoots));
    }
    files.blocks().read(null, selection, ofBlocks);
    return addInstances(oldest, open, 1, withRoots).found();
  }

  private static OldestRows addInstances(
      OldestRows oldest, OpenSearch search, long fromMs, boolean withRoots) {
    TypedField<Long> end = ProcessInstanceFields.END_DATE;
    return oldest.add(
        search,
        Entity.PROCESS_INSTANCE,
        end.compare(Operator.GREATER_OR_EQUAL, fromMs),
        end,
        OldestRows.ofInstances(search.items(), withRoots));
  }

  /// Finds standalone decisions from before a time in epoch milliseconds.
  public Found decisions(long beforeMs, int limit) {
    return addDecisions(new OldestRows(beforeMs, 0, limit, skipped.get(Oldest.DECISIONS)), _ -> 1)
        .found();
  }

  private OldestRows addDecisions(OldestRows oldest, ToLongFunction<Item> weights) {
    return oldest.add(
        open, Entity.DECISION_INSTANCE, IS_ALONE, DecisionInstanceFields.EVALUATION_DATE, weights);
  }

  private OldestRows addMessages(OldestRows oldest, ToLongFunction<Item> weights) {
    return oldest.add(open, Entity.MESSAGE, Condition.ALWAYS, MessageFields.END_DATE, weights);
  }

  /// Adds the messages that ended before a time in epoch milliseconds to the decisions, with which
  /// they share a cut. If more decisions remain, their cut already covers messages of that age.
  public Found withMessages(Found decisions, long beforeMs, int limit) {
    if (decisions.isFull()) return decisions;
    Found messages = addMessages(new OldestRows(beforeMs, 0, limit), _ -> 1).found();
    var both = new ArrayList<>(decisions.rows());
    both.addAll(messages.rows());
    both.sort(Comparator.comparingLong(ArchiveBatch.Instance::endMs));
    return new Found(both, messages.isFull());
  }

  /// Finds the oldest standalone decisions and ended messages, up to about the given size.
  ///
  /// @param limit the most items
  public Found aloneIn(int bytes, int limit) {
    ToLongFunction<Item> sizes =
        item -> item instanceof RunItem stored ? stored.bytes() : 1 + RowTables.charsOf(item);
    List<ArchiveBatch.Instance> rows =
        addMessages(addDecisions(new OldestRows(0, bytes, bytes), sizes), sizes).found().rows();
    return new Found(rows.subList(0, Math.min(limit, rows.size())), rows.size() >= limit);
  }

  /// Batch operations that ended before a time in epoch milliseconds.
  public Found batches(long beforeMs) {
    return new OldestRows(beforeMs, 0, BATCH_ITEMS)
        .add(
            open,
            Entity.BATCH_OPERATION,
            Condition.ALWAYS,
            BatchOperationFields.END_DATE,
            each -> 1 + each.number(BATCH_SIZE))
        .found();
  }

  /// The condition for the audit entries of the [AuditVolume] with a number.
  static Condition isOfVolume(int volume) {
    return AuditLogFields.VOLUME.equalTo(
        AuditVolume.valueOf(AuditLogFields.VOLUME.choices().get(volume)));
  }

  /// How many audit entries can be added before a volume exceeds its limit; negative if one already
  /// does.
  public long auditRoom(long keepEntries) {
    long most = 0;
    for (int volume = 0; volume < AuditVolume.values().length; volume++)
      most = Math.max(most, open.count(Entity.AUDIT_LOG, isOfVolume(volume)));
    return keepEntries - most;
  }

  /// Finds audit entries from before a time, and further ones of each volume that has too many.
  ///
  /// @param beforeMs epoch milliseconds
  /// @param keepEntries the limit per volume; [Long#MAX_VALUE] skips the counting
  /// @param limit the most entries to return per volume
  public AuditEntries audit(long beforeMs, long keepEntries, int limit) {
    var volumes = new ArrayList<Found>();
    for (int volume = 0; volume < AuditVolume.values().length; volume++) {
      long surplus =
          keepEntries == Long.MAX_VALUE
              ? 0
              : open.count(Entity.AUDIT_LOG, isOfVolume(volume)) - keepEntries;
      volumes.add(
          new OldestRows(beforeMs, surplus, limit, skipped.get(Oldest.FIRST_VOLUME + volume))
              .add(open, Entity.AUDIT_LOG, isOfVolume(volume), AuditLogFields.TIMESTAMP, _ -> 1)
              .found());
    }
    return new AuditEntries(volumes);
  }
}
