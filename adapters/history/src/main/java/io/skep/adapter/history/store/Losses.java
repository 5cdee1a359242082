package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.search.HistoryLoss.Cause;
import io.skep.domain.view.ProcessInstanceFields;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The live file's record of when the instances ran that have left the history. It has no keys or
/// values of instances. Methods that write work within the open transaction.
public record Losses(Connection live) {
  /// In place of a [Cause]: the instances have moved to the archive.
  private static final int ARCHIVED = 0;

  /// In place of a tenant or process that is not known.
  private static final String ANY = "";

  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final int START = Layout.INSTANCES.column(ProcessInstanceFields.START_DATE);

  /// One row. It covers all instances of its kind, tenant and process that ended on the same day.
  ///
  /// @param kind the number of a [Cause], or 0 for instances in the archive
  /// @param fromMs as in [HistoryLoss], like `toMs`
  public record Entry(int kind, String tenantId, String processId, long fromMs, long toMs) {}

  static void createTable(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS loss(kind INTEGER, tenantId TEXT, processId TEXT, day INTEGER,"
            + " fromTime INTEGER, toTime INTEGER, PRIMARY KEY(kind, tenantId, processId, day))"
            + " WITHOUT ROWID");
  }

  /// Forgets everything, because nothing is missing after a purge.
  public void clear() throws SQLException {
    Statements.execute(live, "DELETE FROM loss");
  }

  /// Stores an entry, or widens the row that it belongs to.
  public void add(Entry entry) throws SQLException {
    Sql sql = new Sql().add("INSERT INTO loss VALUES(").add(entry.kind).add(", ");
    sql.bind(entry.tenantId).add(", ").bind(entry.processId).add(", ");
    sql.add(entry.fromMs == 0 ? 0 : entry.toMs / DAY_MS).add(", ");
    sql.add(entry.fromMs).add(", ").add(entry.toMs);
    sql.add(") ON CONFLICT DO UPDATE SET fromTime = min(fromTime, excluded.fromTime),");
    Statements.update(live, sql.add(" toTime = max(toTime, excluded.toTime)"));
  }

  /// Records that the instances which ended by a time, in epoch milliseconds, have left the files.
  ///
  /// @param isArchived whether the archive has them
  public void expired(long upToMs, boolean isArchived) throws SQLException {
    if (upToMs <= 0) return;
    // The expiry covers the periods of earlier losses.
    String isCovered = "kind <> " + ARCHIVED + " AND toTime <= " + upToMs;
    if (!isArchived) Statements.execute(live, "DELETE FROM loss WHERE " + isCovered);
    add(new Entry(isArchived ? ARCHIVED : Cause.RETENTION.number(), ANY, ANY, 0, upToMs));
  }

  /// Records that the archive drops the instances which ended by a time, in epoch milliseconds.
  public void expiredInArchive(long upToMs) throws SQLException {
    expired(Math.min(upToMs, archivedUpToMs()), false);
  }

  /// Records the deletion of a process instance.
  public void deleted(Item instance) throws SQLException {
    long endMs = instance.number(Layout.END);
    long startMs = instance.has(START) ? Math.min(instance.number(START), endMs) : endMs;
    String[] owner = {ANY, ANY};
    Statements.query(
        live,
        "SELECT coalesce(tenantId, ''), coalesce(processDefinitionId, '') FROM place WHERE id = "
            + instance.number(instance.table().placeColumn()),
        row -> {
          owner[0] = row.getString(1);
          owner[1] = row.getString(2);
        });
    add(new Entry(Cause.DELETION.number(), owner[0], owner[1], startMs, endMs));
  }

  /// Records the deletion of an archived instance, whose process and dates the files do not have.
  public void deletedInArchive() throws SQLException {
    long upToMs = archivedUpToMs();
    if (upToMs > 0) add(new Entry(Cause.DELETION.number(), ANY, ANY, 0, upToMs));
  }

  private long archivedUpToMs() throws SQLException {
    return Statements.number(live, "SELECT toTime FROM loss WHERE kind = " + ARCHIVED);
  }

  /// All rows, and the gaps of the files.
  public List<Entry> all() throws SQLException {
    return read(0, Long.MAX_VALUE, Coverage.gaps(live));
  }

  private List<Entry> read(long fromMs, long toMs, List<HistoryGap> gaps) throws SQLException {
    var entries = new ArrayList<Entry>();
    Statements.query(
        live,
        "SELECT kind, tenantId, processId, fromTime, toTime FROM loss WHERE toTime >= "
            + fromMs
            + " AND fromTime < "
            + toMs,
        row ->
            entries.add(
                new Entry(
                    row.getInt(1),
                    row.getString(2),
                    row.getString(3),
                    row.getLong(4),
                    row.getLong(5))));
    for (HistoryGap gap : gaps)
      entries.add(new Entry(Cause.GAP.number(), ANY, ANY, gap.fromMs(), gap.toMs()));
    return entries;
  }

  /// Finds the losses in a period, including gaps of any age.
  ///
  /// @param archiveExpiryMs up to which end the archive has dropped its instances, in epoch
  ///   milliseconds; [Long#MAX_VALUE] if there is no archive
  public List<HistoryLoss> within(ReadHistoryLosses wanted, long archiveExpiryMs)
      throws SQLException {
    var gaps = new ArrayList<>(Coverage.gaps(live));
    gaps.addAll(new ArchiveLedger(live).gaps());
    return HistoryLoss.joined(
        read(wanted.fromMs(), wanted.toMs(), gaps).stream()
            .filter(each -> isAmong(each.tenantId, wanted.tenantIds()))
            .filter(each -> isAmong(each.processId, wanted.processIds()))
            .map(each -> lossOf(each, archiveExpiryMs))
            .filter(loss -> loss.overlaps(wanted.fromMs(), wanted.toMs()))
            .toList());
  }

  private static boolean isAmong(String id, List<String> wanted) {
    return id.equals(ANY) || wanted.isEmpty() || wanted.contains(id);
  }

  private static HistoryLoss lossOf(Entry entry, long archiveExpiryMs) {
    return entry.kind == ARCHIVED
        ? new HistoryLoss(Cause.RETENTION, 0, Math.min(entry.toMs, archiveExpiryMs))
        : new HistoryLoss(Numbered.of(entry.kind, Cause.values()), entry.fromMs, entry.toMs);
  }
}
