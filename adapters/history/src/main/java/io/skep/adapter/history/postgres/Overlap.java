package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Decides which archived rows of a partition a search reads from PostgreSQL, so that it finds each
/// item once. Rows are deleted from the files only after they are archived, and the files are read
/// first, so it is enough to exclude the rows that the files have.
///
/// The first search compares keys with PostgreSQL, and learns the latest archived time. From then
/// on, rows leave the files only through expiries in the log, so the files alone determine the
/// overlap: a search reads the archived rows up to the time of the last expired row, except the few
/// that are still in the files. If there are many of those, as after a restore, it compares keys
/// again.
final class Overlap {
  private static final int KEYS_AT_ONCE = 10_000;

  /// A share travels through the gateway, so it lists no more keys than this.
  static final int MOST_LISTED = 1_000;

  /// The kinds of rows that are archived in time order.
  @SuppressWarnings("ImmutableEnumChecker") // Fields and conditions do not change.
  private enum Rows {
    INSTANCES(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE, "endDate", false),
    DECISIONS(
        Entity.DECISION_INSTANCE, DecisionInstanceFields.EVALUATION_DATE, PostgresTable.END, true),
    AUDIT_ENTRIES(Entity.AUDIT_LOG, AuditLogFields.TIMESTAMP, PostgresTable.END, false);

    private final Entity entity;

    /// The field with the time, and the indexed column with it in PostgreSQL.
    private final TypedField<Long> here;

    private final String there;

    private final Condition which;

    /// A `FROM` clause for PostgreSQL, to which a condition can be appended.
    private final String from;

    /// @param areAlone whether only items without a process instance count
    Rows(Entity entity, TypedField<Long> here, String there, boolean areAlone) {
      this.entity = entity;
      this.here = here;
      this.there = there;
      which =
          areAlone ? DecisionInstanceFields.PROCESS_INSTANCE_KEY.exists(false) : Condition.ALWAYS;
      from =
          " FROM "
              + PostgresTable.usualName(entity)
              + " t WHERE "
              + (areAlone ? "processInstanceKey IS NULL AND " : "");
    }

    Condition upTo(long timeMs) {
      return Condition.all(which, here.compare(Operator.LESS_OR_EQUAL, timeMs));
    }

    /// Returns the kinds of rows that determine whether an entity's items are archived.
    static List<Rows> of(Entity entity) {
      if (entity == Entity.AUDIT_LOG) return List.of(AUDIT_ENTRIES);
      return entity == Entity.DECISION_INSTANCE
          ? List.of(INSTANCES, DECISIONS)
          : List.of(INSTANCES);
    }
  }

  private final int partitionId;

  /// Archived instances that a restore has put back into the files in an earlier state. Their times
  /// do not reveal this, so all keys in the files are compared once after each start.
  private final Set<Long> restored = ConcurrentHashMap.newKeySet();

  private volatile long comparedUpTo = Long.MIN_VALUE;

  /// The latest time of an archived row that the files lack, in epoch milliseconds. It is valid
  /// once the rows are [#compared].
  private final Map<Rows, Long> leftUpToMs = new ConcurrentHashMap<>();

  private final Set<Rows> compared = ConcurrentHashMap.newKeySet();

  Overlap(int partitionId) {
    this.partitionId = partitionId;
  }

  /// Notes rows that are about to leave the files.
  void leave(Expiry expiry) {
    leave(Rows.INSTANCES, expiry.instances().beforeMs());
    leave(Rows.DECISIONS, expiry.decisions().beforeMs());
    for (Expiry.Cut cut : expiry.audit()) leave(Rows.AUDIT_ENTRIES, cut.beforeMs());
  }

  private void leave(Rows rows, long timeMs) {
    leftUpToMs.merge(rows, timeMs, Math::max);
  }

  /// Determines the share from the files alone.
  ///
  /// @param mayOverlap `false` if the files are known to contain none of the searched items
  /// @return `null` if [#compare] is needed
  @Nullable ArchiveShare share(Searcher files, Entity entity, boolean mayOverlap)
      throws SQLException {
    var share = new Share(files, entity);
    if (mayOverlap && !compared.containsAll(Rows.of(entity))) return null;
    for (Rows rows : mayOverlap ? Rows.of(entity) : List.<Rows>of()) {
      long filesMs = files.timeMs();
      long firstMs = firstMs(rows, files, filesMs);
      // Rows older than the files are always found, even if they were loaded from a dump.
      long upToMs = Math.max(firstMs - 1, leftUpToMs.getOrDefault(rows, Long.MIN_VALUE));
      var keys = new ArrayList<Long>();
      if (upToMs >= firstMs) keys.addAll(some(rows, rows.upTo(upToMs), files));
      if (rows == Rows.INSTANCES) {

        keys.addAll(files.present(rows.entity, List.copyOf(restored)));
        // Running instances may still end and be archived before PostgreSQL is read.
        if (upToMs >= filesMs) keys.addAll(some(rows, rows.here.exists(false), files));
      }
      share.add(rows, upToMs, keys);
    }
    ArchiveShare built = share.build();
    return built.size() <= MOST_LISTED ? built : null;
  }

  private static List<Long> some(Rows rows, Condition condition, Searcher files)
      throws SQLException {
    var keys = new ArrayList<Long>();
    files.eachId(rows.entity, condition, () -> keys.size() > MOST_LISTED, keys::addAll);
    return keys;
  }

  /// Finds exactly the keys that are in both databases. The result is valid for this transaction
  /// only.
  ///
  /// @param files in a transaction that began before the one of `postgres`
  ArchiveShare compare(Searcher files, ResultReader postgres, Entity entity, boolean mayOverlap)
      throws SQLException {
    var share = new Share(files, entity);
    for (Rows rows : mayOverlap ? Rows.of(entity) : List.<Rows>of()) {
      var both = new ArrayList<Long>();
      if (rows == Rows.INSTANCES) both.addAll(running(files, postgres));
      both.addAll(ended(rows, files, postgres));
      share.add(rows, Long.MAX_VALUE, both);
      compared.add(rows);
    }
    return share.build();
  }

  /// The instances in PostgreSQL that have not ended in the files, or ended there at another time.
  private List<Long> running(Searcher files, ResultReader postgres) throws SQLException {
    compareAll(files, postgres);
    var both = new ArrayList<>(files.present(Entity.PROCESS_INSTANCE, List.copyOf(restored)));
    // These may have ended and been archived since the files were read.
    Sql since = new Sql().add("SELECT processInstanceKey FROM process_instance t WHERE ");
    since.add(PostgresTable.isOf(partitionId, "t")).add(" AND endDate >= ").add(files.timeMs());
    both.addAll(filter(postgres, since, keys -> files.present(Entity.PROCESS_INSTANCE, keys)));
    return both;
  }

  /// Compares the rows in the files that ended no later than the newest archived row.
  private List<Long> ended(Rows rows, Searcher files, ResultReader postgres) throws SQLException {
    long firstMs = firstMs(rows, files, files.timeMs());
    Sql newest = new Sql().add("SELECT " + rows.there + rows.from);
    newest.add(PostgresTable.isOf(partitionId, "t") + " AND " + rows.there + " >= ").add(firstMs);
    // Matches the sort order of the indexes.
    newest.add(" ORDER BY " + rows.there + (rows == Rows.INSTANCES ? " DESC NULLS LAST" : " DESC"));
    List<Long> last = postgres.numbers(newest.add(" LIMIT 1"));
    var both = new ArrayList<Long>();
    if (!last.isEmpty())
      files.eachId(
          rows.entity,
          rows.upTo(last.getFirst()),
          () -> false,
          keys -> both.addAll(present(rows.entity, keys, postgres)));
    // Rows are copied minutes before they leave, and a share could not list them all.
    Sql count = new Sql().add("SELECT count(*) FROM (SELECT 1" + rows.from);
    count.add(PostgresTable.isOf(partitionId, "t") + " AND " + rows.there + " >= ").add(firstMs);
    count.add(" LIMIT ").add(both.size() + 1L).add(") archived");
    boolean areAllInFiles =
        last.isEmpty()
            || (both.size() > MOST_LISTED / 2
                && postgres.numbers(count).getFirst()
                    == both.stream().filter(key -> !restored.contains(key)).count());
    leave(rows, areAllInFiles ? firstMs - 1 : last.getFirst());
    return both;
  }

  /// The earliest time that a row in the files has or can get.
  private static long firstMs(Rows rows, Searcher files, long filesMs) throws SQLException {
    return Math.min(filesMs, files.earliest(rows.entity, rows.which, rows.here));
  }

  /// Builds an [ArchiveShare]. It starts with all rows except those that users have deleted.
  private final class Share {
    private final Set<Long> instances = new TreeSet<>();
    private final Set<Long> others = new TreeSet<>();
    private long purgedUpToMs = Long.MIN_VALUE;
    private long instancesUpToMs = Long.MAX_VALUE;
    private long othersUpToMs = Long.MAX_VALUE;

    Share(Searcher files, Entity entity) throws SQLException {
      for (long mark : files.archiveMarks()) others.add(-mark);
      for (Removal removal : files.removals()) {
        switch (removal.kind()) {
          case ENDED_BY -> purgedUpToMs = Math.max(purgedUpToMs, removal.what());
          case PROCESS_INSTANCE -> {
            // Entries of the audit log stay when their instance is deleted.
            if (entity != Entity.AUDIT_LOG) instances.add(removal.what());
          }
          case DECISION_INSTANCE -> {
            if (entity == Entity.DECISION_INSTANCE) others.add(removal.what());
          }
        }
      }
    }

    void add(Rows rows, long upToMs, Collection<Long> leftOut) {
      if (rows == Rows.INSTANCES) instancesUpToMs = upToMs;
      else othersUpToMs = upToMs;
      (rows == Rows.INSTANCES ? instances : others).addAll(leftOut);
    }

    ArchiveShare build() {
      return new ArchiveShare(
          partitionId,
          purgedUpToMs,
          instancesUpToMs,
          othersUpToMs,
          List.copyOf(instances),
          List.copyOf(others));
    }
  }

  @FunctionalInterface
  private interface Presence {
    List<Long> of(List<Long> keys) throws SQLException;
  }

  /// Runs a query for keys in one database, and returns the keys that the other also has.
  private static List<Long> filter(ResultReader one, Sql keys, Presence other) throws SQLException {
    var both = new ArrayList<Long>();
    var piece = new ArrayList<Long>();
    one.read(
        keys,
        row -> {
          piece.add(row.getLong(1));
          if (piece.size() < KEYS_AT_ONCE) return true;
          both.addAll(other.of(piece));
          piece.clear();
          return true;
        });
    both.addAll(other.of(piece));
    return both;
  }

  /// Compares all instance keys. Resumes where a cancelled search has stopped.
  private void compareAll(Searcher files, ResultReader postgres) throws SQLException {
    long from = comparedUpTo;
    if (from == Long.MAX_VALUE) return;
    Sql highest = new Sql().add("SELECT max(processInstanceKey) FROM process_instance");
    highest.add(" WHERE processInstanceKey < ").add(Routing.key(partitionId + 1, 0));
    for (long last : postgres.numbers(highest)) {
      while (from < last) {
        TypedField<Long> key = ProcessInstanceFields.PROCESS_INSTANCE_KEY;
        Condition isLeft =
            Condition.all(
                key.compare(Operator.GREATER, from), key.compare(Operator.LESS_OR_EQUAL, last));
        List<Long> piece = files.firstIds(Entity.PROCESS_INSTANCE, isLeft, KEYS_AT_ONCE);
        restored.addAll(withOtherEnds(piece, files, postgres));
        from = piece.size() < KEYS_AT_ONCE ? last : piece.getLast();
        comparedUpTo = from;
      }
    }
    comparedUpTo = Long.MAX_VALUE;
  }

  /// Those of the instances in the files that PostgreSQL has with another end.
  private static Set<Long> withOtherEnds(List<Long> keys, Searcher files, ResultReader postgres)
      throws SQLException {
    if (keys.isEmpty()) return Set.of();
    Sql sql = new Sql().add("SELECT processInstanceKey, instanceEnd FROM process_instance WHERE ");
    postgres.dialect().in(sql, PostgresTable.INSTANCE, List.copyOf(keys));
    Map<Long, Long> ends = new HashMap<>();
    postgres.read(
        sql,
        row -> {
          ends.put(row.getLong(1), row.getLong(2));
          return true;
        });
    files.each(
        Entity.PROCESS_INSTANCE,
        "id",
        List.copyOf(ends.keySet()),
        hit -> ends.remove(hit.id(), ProcessInstanceFields.END_DATE.of(hit)));
    return ends.keySet();
  }

  private static List<Long> present(Entity entity, List<Long> ids, ResultReader postgres)
      throws SQLException {
    if (ids.isEmpty()) return List.of();
    String id = PostgresTable.id(entity);
    Sql sql =
        new Sql().add("SELECT " + id + " FROM " + PostgresTable.usualName(entity) + " WHERE ");
    postgres.dialect().in(sql, id, List.copyOf(ids));
    return postgres.numbers(sql);
  }
}
