package io.skep.adapter.history.postgres;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a partition's rows to the archive, within the open transaction.
///
/// The same instance may be archived more than once: by a new leader, or after a restore.
/// [#isWanted] decides which version is kept.
///
/// @param local reads the files
/// @param times is called before a row without an instance is written
record PostgresWriter(
    Connection connection, TableNames tables, int partitionId, LocalRows local, TimeCheck times) {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresWriter.class);
  private static final int BUFFER_CHARS = 1 << 16;

  /// The rows that may change between the copy of their instance and its leaving the files.
  private static final List<Entity> CHANGED_AFTER_END =
      List.of(Entity.NOTE, Entity.BATCH_OPERATION_ITEM);

  /// Throws if the tables lack the partition for a time.
  @FunctionalInterface
  interface TimeCheck {
    void check(long timeMs) throws SQLException;
  }

  /// Archives the rows that are not archived yet, and that no user has deleted.
  ///
  /// @param isLeaving whether the rows leave the files next, so that their copies must be up to
  ///   date
  /// @return whether the archive lacked anything
  boolean add(ArchiveBatch leaving, boolean isLeaving) throws SQLException {
    var tombstones = new Tombstones(connection, partitionId);
    Map<Long, Long> ends = new HashMap<>();
    Map<Long, Long> copied = new HashMap<>();
    for (ArchiveBatch.Instance each : missing(tombstones.notDeleted(leaving.instances()), copied))
      ends.put(each.key(), each.endMs());
    boolean hasLacked = !ends.isEmpty();
    if (hasLacked) for (Entity entity : PostgresTable.OF_INSTANCES) addRows(entity, ends, _ -> {});
    if (isLeaving && !copied.isEmpty())
      for (Entity entity : CHANGED_AFTER_END) hasLacked |= replaceRows(entity, copied);
    hasLacked |=
        addAlone(
            Entity.DECISION_INSTANCE,
            DecisionInstanceFields.EVALUATION_DATE,
            leaving.decisions(),
            -1);
    if (!leaving.auditEntries().isEmpty())
      hasLacked |=
          addAlone(
              Entity.AUDIT_LOG,
              AuditLogFields.TIMESTAMP,
              leaving.auditEntries(),
              tombstones.purgedBy());
    tombstones.deleteDecisionsAgain(ends.keySet(), leaving.decisions());
    return hasLacked;
  }

  /// Copies the rows of one table again, and returns whether their number or IDs have changed.
  ///
  /// @param ends the end times of the process instances, by key
  private boolean replaceRows(Entity entity, Map<Long, Long> ends) throws SQLException {
    String rows =
        " FROM %s WHERE instanceEnd BETWEEN %s AND %s AND %s = ANY("
            .formatted(
                tables.of(entity),
                Collections.min(ends.values()),
                Collections.max(ends.values()),
                PostgresTable.INSTANCE);
    Long[] keys = ends.keySet().toArray(Long[]::new);
    var before = new ArrayList<Long>();
    Sql ids = new Sql().add("SELECT " + PostgresTable.id(entity) + rows).bind(keys);
    Statements.query(connection, ids.add(") ORDER BY 1"), row -> before.add(row.getLong(1)));
    if (!before.isEmpty())
      Statements.update(connection, new Sql().add("DELETE" + rows).bind(keys).add(")"));
    var after = new ArrayList<Long>();
    addRows(entity, ends, after::add);
    Collections.sort(after);
    return !after.equals(before);
  }

  /// Copies the rows of one table.
  ///
  /// @param ends the end times of the process instances, by key
  /// @param ids receives the ID of each row
  private void addRows(Entity entity, Map<Long, Long> ends, LongConsumer ids) throws SQLException {
    Field instance = requireNonNull(entity.processInstanceField());
    String column = entity == Entity.PROCESS_INSTANCE ? "id" : instance.name();
    try (var rows = new Rows(entity)) {
      local.each(
          entity,
          column,
          ends.keySet(),
          hit -> {
            ids.accept(hit.id());
            rows.add(hit, requireNonNull(ends.get((Long) hit.value(instance))));
          });
    }
  }

  private record Alone(long id, long timeMs) {}

  /// Copies rows that expire by their own time, not with an instance.
  ///
  /// @param purgedByMs rows up to this time are skipped, epoch milliseconds
  /// @return whether there was a row to copy
  private boolean addAlone(Entity entity, TypedField<Long> time, List<Long> ids, long purgedByMs)
      throws SQLException {
    if (ids.isEmpty()) return false;
    Set<Alone> there = new HashSet<>();
    String id = PostgresTable.id(entity);
    Statements.query(
        connection,
        new Sql()
            .add(
                "SELECT %s, instanceEnd FROM %s WHERE %s = ANY("
                    .formatted(id, tables.of(entity), id))
            .bind(ids.toArray(Long[]::new))
            .add(")"),
        row -> there.add(new Alone(row.getLong(1), row.getLong(2))));
    try (var rows = new Rows(entity)) {
      local.each(
          entity,
          "id",
          ids,
          hit -> {
            long timeMs = requireNonNull(time.of(hit));
            if (timeMs <= purgedByMs || there.contains(new Alone(hit.id(), timeMs))) return;
            times.check(timeMs);
            rows.add(hit, timeMs);
          });
      return rows.hasAny;
    }
  }

  /// Returns the instances to write, and deletes the archived versions that they replace.
  ///
  /// @param copied receives the end times of the instances that the archive has already, by key
  private List<ArchiveBatch.Instance> missing(
      List<ArchiveBatch.Instance> instances, Map<Long, Long> copied) throws SQLException {
    if (instances.isEmpty()) return List.of();
    Map<Long, ArchiveBatch.Instance> known = new HashMap<>();
    Statements.query(
        connection,
        new Sql()
            .add("SELECT processInstanceKey, startDate, instanceEnd FROM process_instance")
            .add(" WHERE processInstanceKey = ANY(")
            .bind(instances.stream().map(ArchiveBatch.Instance::key).toArray(Long[]::new))
            .add(")"),
        row ->
            known.put(
                row.getLong(1),
                new ArchiveBatch.Instance(row.getLong(1), row.getLong(2), row.getLong(3))));
    var missing = new ArrayList<ArchiveBatch.Instance>();
    var replaced = new ArrayList<Long>();
    for (ArchiveBatch.Instance each : instances) {
      ArchiveBatch.Instance there = known.get(each.key());
      if (each.equals(there)) copied.put(each.key(), each.endMs());
      if (there != null && !isWanted(each, there)) continue;
      missing.add(each);
      if (there != null) replaced.add(each.key());
    }
    new PostgresDeletions(connection, tables, partitionId).removeInstances(replaced);
    return Collections.unmodifiableList(missing);
  }

  /// Whether an instance replaces the archived instance with its key. A start of 0 is unknown.
  ///
  /// @throws SQLException if they are different instances, because neither may be lost
  private boolean isWanted(ArchiveBatch.Instance ours, ArchiveBatch.Instance there)
      throws SQLException {
    boolean isStartKnown = ours.startMs() != 0 && there.startMs() != 0;
    // Rebuilt files may lack the start time, and earlier versions recorded it too late.
    if (ours.endMs() == there.endMs())
      return isStartKnown ? ours.startMs() < there.startMs() : ours.startMs() != 0;
    if (isStartKnown && ours.startMs() != there.startMs())
      throw new SQLException(
          "Expected the key %d to be free in PostgreSQL, but another process instance has it, which ran from %s to %s: the tables belong to another cluster, or to this one before it lost its data. Give the cluster an empty schema, or delete the old instances from this schema"
              .formatted(
                  ours.key(),
                  Instant.ofEpochMilli(there.startMs()),
                  Instant.ofEpochMilli(there.endMs())));
    LOG.warn(
        "Process instance {} has ended twice, at {} and at {}, because a backup was restored in which it was still running. PostgreSQL keeps the later end",
        ours.key(),
        Instant.ofEpochMilli(there.endMs()),
        Instant.ofEpochMilli(ours.endMs()));
    return ours.endMs() > there.endMs();
  }

  /// Streams rows into a table with `COPY`. Nothing is sent if there are no rows.
  private final class Rows implements AutoCloseable {
    private final Entity entity;
    private final CopyText text = new CopyText();
    private final Set<String> columns;
    private final @Nullable SharedValues shared;
    private @Nullable CopyIn copy;
    private boolean hasAny;

    Rows(Entity entity) {
      this.entity = entity;
      this.columns = PostgresTable.columns(entity).keySet();
      shared = tables.isShared(entity) ? new SharedValues(connection, tables.of(entity)) : null;
    }

    void add(Hit hit, long endMs) throws SQLException {
      hasAny = true;
      text.add(hit.id()).add(endMs).add(partitionId);
      String id = PostgresTable.id(entity);
      String hash = null;
      for (Field field : entity.fields()) {
        Object value = hit.value(field);
        if (shared != null
            && field.name().equals(SharedValues.VALUE)
            && value instanceof String large
            && large.length() >= SharedValues.LEAST_CHARS) {
          hash = share(shared, hit, large, endMs);
          value = PostgresDialect.start(large);
        }
        if (!field.name().equals(id)) text.add(value);
      }
      if (shared != null) text.add(hash);
      text.endRow();
      if (shared != null && shared.isFull()) flush();
      else if (text.length() > BUFFER_CHARS) send();
    }

    private String share(SharedValues values, Hit hit, String value, long endMs) {
      long key = (Long) requireNonNull(hit.value(requireNonNull(entity.processInstanceField())));
      Long root =
          entity == Entity.VARIABLE
              ? VariableFields.ROOT_PROCESS_INSTANCE_KEY.of(hit)
              : VariableValueFields.ROOT_PROCESS_INSTANCE_KEY.of(hit);
      return values.add(value, root == null || root <= 0 ? key : root, key, endMs);
    }

    private void send() throws SQLException {
      if (copy == null) {
        var names = new StringJoiner(", ");
        columns.forEach(names::add);
        if (shared != null) names.add(SharedValues.COLUMN);
        copy =
            connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY %s(%s) FROM STDIN".formatted(tables.of(entity), names));
      }
      byte[] bytes = text.take();
      copy.writeToCopy(bytes, 0, bytes.length);
    }

    /// Ends the statement even if reading has failed, in which case the transaction is rolled back.
    @Override
    public void close() throws SQLException {
      flush();
    }

    /// No other statement can run during a `COPY`.
    private void flush() throws SQLException {
      if (text.length() > 0) send();
      CopyIn running = copy;
      copy = null;
      if (running != null) running.endCopy();
      if (shared != null) shared.flush();
    }
  }
}
