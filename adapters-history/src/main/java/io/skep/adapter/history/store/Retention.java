package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.segment.SegmentRemovals;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Drops rows as the log says: those that users have deleted, and those that a leader has found
/// expired, see [ExpiredRows]. It asks no clock and no setting, so all replicas drop the same.
public final class Retention {
  /// Of a process instance `p` that goes by its own end: a root, or one whose root is gone.
  static final String IS_ON_ITS_OWN =
      "(p.rootProcessInstanceKey IS NULL OR NOT EXISTS("
          + "SELECT 1 FROM process_instance r WHERE r.id = p.rootProcessInstanceKey))";

  /// So many keys go into one statement.
  private static final int TOGETHER = 2_000;

  private final Connection connection;
  private final ValueCleaning values;
  private final InstanceCounts counts;
  private final ItemSums sums;
  private final boolean isMoving;
  private final @Nullable SegmentRemovals segments;

  /// Makes one for a file without segments.
  public Retention(Connection connection, boolean isMoving) throws SQLException {
    this(connection, isMoving, null);
  }

  /// @param isMoving whether instances go elsewhere from here, so that deletions have to be noted
  ///   until they are done there, too
  public Retention(Connection connection, boolean isMoving, @Nullable Segments segments)
      throws SQLException {
    this.segments = segments == null ? null : new SegmentRemovals(segments);
    this.connection = connection;
    this.values = new ValueCleaning(connection);
    this.counts = new InstanceCounts(connection);
    this.sums = new ItemSums(connection);
    this.isMoving = isMoving;
  }

  /// Removes the instances that former versions have marked as deleted, by an end in 1970.
  public void removeMarked() throws SQLException {
    removeInstances(ids("SELECT id FROM process_instance WHERE endDate = 0"));
  }

  /// Does what a batch says of dropped rows, in its order, after its own rows were written and
  /// within the same transaction.
  public void apply(Batch batch) throws SQLException {
    int done = 0;
    for (Batch.Expired each : batch.expiries()) {
      delete(batch.removals().subList(done, each.removalsBefore()));
      done = each.removalsBefore();
      expire(each.expiry());
    }
    delete(batch.removals().subList(done, batch.removals().size()));
    if (!batch.part(Entity.MESSAGE).rows.isEmpty()) EndedMessages.trim(connection);
  }

  private void delete(List<Removal> removals) throws SQLException {
    removeInstances(List.of(Removal.of(Removal.Kind.PROCESS_INSTANCE, removals)));
    if (segments != null) segments.delete(removals);
    if (isMoving) Removals.add(connection, removals);
  }

  /// The process instances in one file that an expiry takes.
  ///
  /// @param fromMs none that goes by its own end has ended before this time; 0 if that is not known
  public static List<Long> expiredInstances(Connection file, Expiry expiry, long fromMs)
      throws SQLException {
    String select = "SELECT id FROM process_instance p WHERE ";
    String ended = select + (fromMs == 0 ? "" : "endDate >= " + fromMs + " AND ");
    if (expiry.isMoved()) return ids(file, ended, "endDate", expiry.instances());
    List<Long> instances =
        ids(file, ended + IS_ON_ITS_OWN + " AND ", "endDate", expiry.instances());
    for (String roots : lists(List.copyOf(instances)))
      instances.addAll(
          Statements.numbers(
              file, select + "endDate IS NOT NULL AND rootProcessInstanceKey IN " + roots));
    return instances;
  }

  private void expire(Expiry expiry) throws SQLException {
    List<Long> instances = expiredInstances(connection, expiry, 0);
    removeInstances(instances);
    if (segments != null) instances.addAll(segments.expire(expiry));
    if (expiry.isMoved()) {
      // Items of later batch operations have not been moved.
      remove(
          Entity.BATCH_OPERATION_ITEM,
          "NOT EXISTS(SELECT 1 FROM batch_operation b WHERE b.id = batch_operation_item.batchOperationKey AND b.startDate > %d) AND processInstanceKey"
              .formatted(expiry.atMs()),
          instances);
    }
    String alone = "SELECT id FROM decision_instance WHERE processInstanceKey IS NULL AND ";
    remove(Entity.DECISION_INSTANCE, "id", ids(alone, "evaluationDate", expiry.decisions()));
    remove(
        Entity.MESSAGE, "id", ids("SELECT id FROM message WHERE ", "endDate", expiry.decisions()));
    List<Long> batches = ids("SELECT id FROM batch_operation WHERE ", "endDate", expiry.batches());
    remove(Entity.BATCH_OPERATION_ITEM, "batchOperationKey", batches);
    remove(Entity.BATCH_OPERATION, "id", batches);
    for (int volume = 0; volume < expiry.audit().size(); volume++) {
      String entries = "SELECT id FROM audit_log WHERE volume = %d AND ".formatted(volume);
      remove(Entity.AUDIT_LOG, "id", ids(entries, "timestamp", expiry.audit().get(volume)));
    }
    Removals.done(connection, expiry.erased().stream().map(Removal::of).toList());
  }

  /// Items of batch operations stay: they tell what was done to the instance.
  public void removeInstances(List<Long> keys) throws SQLException {
    if (keys.isEmpty()) return;
    sums.subtractItemsOf(keys);
    for (Entity entity : Entity.values()) {
      if (!Table.of(entity).isOfInstances() || entity == Entity.BATCH_OPERATION_ITEM) continue;
      // Most tables are empty for most users, and a statement with its keys costs the same.
      if (ids("SELECT id FROM %s LIMIT 1".formatted(Table.of(entity).name())).isEmpty()) continue;
      int removed = remove(entity, "processInstanceKey", keys);
      if (entity == Entity.VARIABLE) values.removed(removed);
    }
    counts.subtract(keys);
    remove(Entity.PROCESS_INSTANCE, "id", keys);
  }

  /// The rows of a cut.
  ///
  /// @param select ends where a condition can follow
  private static List<Long> ids(Connection file, String select, String time, Expiry.Cut cut)
      throws SQLException {
    if (cut.isEmpty()) return new ArrayList<>();
    List<Long> ids = Statements.numbers(file, select + time + " < " + cut.beforeMs());
    for (String named : lists(cut.ids()))
      ids.addAll(
          Statements.numbers(
              file, "%s+%s = %d AND id IN %s".formatted(select, time, cut.beforeMs(), named)));
    return ids;
  }

  private List<Long> ids(String select, String time, Expiry.Cut cut) throws SQLException {
    return ids(connection, select, time, cut);
  }

  private List<Long> ids(String sql) throws SQLException {
    return Statements.numbers(connection, sql);
  }

  /// Removes rows, and tells how many.
  ///
  /// @param column may have conditions and `AND` before it
  private int remove(Entity entity, String column, List<Long> keys) throws SQLException {
    int removed = 0;
    for (String list : lists(keys)) {
      try (Statement statement = connection.createStatement()) {
        removed +=
            statement.executeUpdate(
                "DELETE FROM %s WHERE %s IN %s".formatted(Table.of(entity).name(), column, list));
      }
    }
    return removed;
  }

  /// Keys as lists of SQL, none of which is too long.
  public static List<String> lists(List<Long> keys) {
    var lists = new ArrayList<String>();
    for (int from = 0; from < keys.size(); from += TOGETHER) {
      var list = new StringJoiner(",", "(", ")");
      for (long key : keys.subList(from, Math.min(keys.size(), from + TOGETHER)))
        list.add(Long.toString(key));
      lists.add(list.toString());
    }
    return lists;
  }
}
