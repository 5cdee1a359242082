package io.skep.adapter.history.postgres;

import io.skep.adapter.history.store.Leaving;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// Writes what leaves the local files of a partition, within the transaction that is open.
///
/// Every replica brings the same instances, at its own time, and the first one does the work. Only
/// a replica whose files were built anew may know less of an instance: not what happened before
/// that, so that it seems to have started later. Whoever knows the earliest start has the last
/// word.
///
/// @param local reads the files
record PostgresWriter(Connection connection, int partitionId, LocalRows local) {
  private static final int BUFFER_CHARS = 1 << 16;

  /// For deleting alone.
  PostgresWriter(Connection connection, int partitionId) {
    this(connection, partitionId, (_, _, _, _) -> {});
  }

  /// Brings what is not there yet.
  void add(Leaving leaving) throws SQLException {
    List<Leaving.Instance> missing = missing(leaving.instances());
    if (!missing.isEmpty()) {
      Map<Long, Long> ends = new HashMap<>();
      for (Leaving.Instance each : missing) ends.put(each.key(), each.endMs());
      for (Entity entity : PostgresTable.ENTITIES) {
        Field instance = entity.field(PostgresTable.INSTANCE);
        ToLongFunction<Hit> end = hit -> ends.get((Long) hit.value(instance));
        copy(
            entity, entity == Entity.PROCESS_INSTANCE ? "id" : instance.name(), ends.keySet(), end);
      }
    }
    addDecisions(leaving.decisions());
  }

  private void addDecisions(List<Long> decisions) throws SQLException {
    if (decisions.isEmpty()) return;
    Set<Long> missing = new HashSet<>(decisions);
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT id FROM decision_instance WHERE id = ANY(?)")) {
      statement.setObject(1, decisions.toArray(Long[]::new));
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) missing.remove(found.getLong(1));
      }
    }
    Field time = Entity.DECISION_INSTANCE.field("evaluationDate");
    copy(Entity.DECISION_INSTANCE, "id", missing, hit -> (Long) hit.value(time));
  }

  /// Those that are not there, or not as completely. What is there of these is deleted.
  private List<Leaving.Instance> missing(List<Leaving.Instance> instances) throws SQLException {
    if (instances.isEmpty()) return List.of();
    Map<Long, Leaving.Instance> known = new HashMap<>();
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT processInstanceKey, startDate, instanceEnd FROM process_instance"
                + " WHERE processInstanceKey = ANY(?)")) {
      statement.setObject(1, instances.stream().map(Leaving.Instance::key).toArray(Long[]::new));
      try (ResultSet found = statement.executeQuery()) {
        while (found.next())
          known.put(
              found.getLong(1),
              new Leaving.Instance(found.getLong(1), found.getLong(2), found.getLong(3)));
      }
    }
    var missing = new ArrayList<Leaving.Instance>();
    var replaced = new ArrayList<Long>();
    for (Leaving.Instance each : instances) {
      Leaving.Instance there = known.get(each.key());
      // Another end: it is from before the cluster's data were lost, and keys began anew.
      boolean isThere =
          there != null && there.endMs() == each.endMs() && there.startMs() <= each.startMs();
      if (isThere) continue;
      missing.add(each);
      if (there != null) replaced.add(each.key());
    }
    remove(replaced.toArray(Long[]::new));
    return missing;
  }

  private void copy(Entity entity, String column, Collection<Long> keys, ToLongFunction<Hit> end)
      throws SQLException {
    if (keys.isEmpty()) return;
    try (var rows = new Rows(entity)) {
      local.each(entity, column, keys, hit -> rows.add(hit, end.applyAsLong(hit)));
    }
  }

  /// Deletes what was deleted in the local files.
  void delete(List<Removal> removals) throws SQLException {
    for (long endMs : Removal.of(Removal.Kind.ENDED_BY, removals)) purge(endMs);
    remove(Removal.of(Removal.Kind.PROCESS_INSTANCE, removals));
    remove(Entity.DECISION_INSTANCE, "id", Removal.of(Removal.Kind.DECISION_INSTANCE, removals));
  }

  /// Deletes process instances with all that belongs to them.
  private void remove(Long[] instances) throws SQLException {
    for (Entity entity : PostgresTable.ENTITIES) remove(entity, PostgresTable.INSTANCE, instances);
  }

  private void remove(Entity entity, String column, Long[] keys) throws SQLException {
    if (keys.length == 0) return;
    try (PreparedStatement statement =
        connection.prepareStatement(
            "DELETE FROM %s WHERE %s = ANY(?)".formatted(PostgresTable.name(entity), column))) {
      statement.setObject(1, keys);
      statement.executeUpdate();
    }
  }

  /// Deletes all of the partition that had ended by a time.
  ///
  /// @param endMs epoch milliseconds
  private void purge(long endMs) throws SQLException {
    for (Entity entity : PostgresTable.ENTITIES) removeEnded(entity, "instanceEnd <= ?", endMs);
  }

  private void removeEnded(Entity entity, String condition, long endMs) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "DELETE FROM %s WHERE onPartition = ? AND %s"
                .formatted(PostgresTable.name(entity), condition))) {
      statement.setInt(1, partitionId);
      statement.setLong(2, endMs);
      statement.executeUpdate();
    }
  }

  /// Deletes some of what ended before a time.
  ///
  /// @param endMs epoch milliseconds
  /// @param limit of process instances
  /// @return whether there may be more
  boolean removeOld(long endMs, int limit) throws SQLException {
    var old = new ArrayList<Long>();
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT processInstanceKey FROM process_instance"
                + " WHERE onPartition = ? AND endDate < ? ORDER BY endDate NULLS FIRST LIMIT ?")) {
      statement.setInt(1, partitionId);
      statement.setLong(2, endMs);
      statement.setInt(3, limit);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) old.add(found.getLong(1));
      }
    }
    remove(old.toArray(Long[]::new));
    removeEnded(Entity.DECISION_INSTANCE, "instanceEnd < ? AND processInstanceKey IS NULL", endMs);
    return old.size() == limit;
  }

  /// Rows on their way into a table. Nothing is sent if there are none.
  private final class Rows implements AutoCloseable {
    private final Entity entity;
    private final CopyText text = new CopyText();
    private final Set<String> columns;
    private CopyIn copy;

    Rows(Entity entity) {
      this.entity = entity;
      this.columns = PostgresTable.columns(entity).keySet();
    }

    void add(Hit hit, long endMs) throws SQLException {
      text.add(hit.id()).add(endMs).add(partitionId);
      String id = PostgresTable.id(entity);
      for (Field field : entity.fields()) if (!field.name().equals(id)) text.add(hit.value(field));
      text.endRow();
      if (text.length() > BUFFER_CHARS) send();
    }

    private void send() throws SQLException {
      if (copy == null) {
        var names = new StringJoiner(", ");
        columns.forEach(names::add);
        copy =
            connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY %s(%s) FROM STDIN".formatted(PostgresTable.name(entity), names));
      }
      byte[] bytes = text.take();
      copy.writeToCopy(bytes, 0, bytes.length);
    }

    /// Ends the statement also if reading has failed: the transaction is taken back then.
    @Override
    public void close() throws SQLException {
      if (text.length() > 0) send();
      if (copy != null) copy.endCopy();
    }
  }
}
