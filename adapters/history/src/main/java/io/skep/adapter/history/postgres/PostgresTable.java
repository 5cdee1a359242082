package io.skep.adapter.history.postgres;

import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Table;
import io.skep.domain.cluster.Routing;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Describes the archive table of an [Entity] in PostgreSQL. Unlike the local table, it has a
/// column for every field: archived items never change, so reading them needs no lookups in other
/// tables.
final class PostgresTable {
  /// The column with the end time of the row's process instance, in epoch milliseconds. For a
  /// standalone decision it is the evaluation time, and for an audit entry its timestamp.
  static final String END = "instanceEnd";

  static final String PARTITION = "onPartition";
  static final String INSTANCE = "processInstanceKey";

  /// The value of [#PARTITION] for rows of a removed partition, which the first partition serves.
  static final int HANDED_OVER = 0;

  /// Index entries have a size limit, so only this many characters of a text are indexed.
  static final int INDEXED_CHARS = 100;

  /// The entities that have a table, process instances first.
  static final List<Entity> ENTITIES =
      Arrays.stream(Entity.values()).filter(PostgresTable::isKept).toList();

  /// The entities whose rows are archived and deleted with their process instance.
  static final List<Entity> OF_INSTANCES =
      ENTITIES.stream().filter(entity -> entity != Entity.AUDIT_LOG).toList();

  private static final Set<Field> INDEXED_TEXTS =
      Set.of(
          ProcessInstanceFields.PROCESS_DEFINITION_ID,
          ProcessInstanceFields.BUSINESS_ID,
          VariableFields.NAME,
          VariableFields.VALUE,
          DecisionInstanceFields.DECISION_EVALUATION_INSTANCE_KEY);

  private PostgresTable() {}

  private static boolean isKept(Entity entity) {
    return switch (entity) {
      case PROCESS_INSTANCE, SEQUENCE_FLOW, TASK, AUDIT_LOG -> true;
      // Stored in the row of its task.
      case TASK_ENTRY -> false;
      // These exist only while an element waits.
      case EVENT_SUBSCRIPTION, TIMER -> false;
      default -> Table.of(entity).isOfInstances();
    };
  }

  /// The name of the local table, which the archive's table has unless [TableNames] differs.
  static String usualName(Entity entity) {
    return Table.of(entity).name();
  }

  /// The column with [io.skep.domain.view.field.Hit#id].
  static String id(Entity entity) {
    return FieldSource.isRowNumber(entity, entity.key()) ? entity.key().name() : "id";
  }

  /// Whether a text field has an index on its prefix.
  static boolean isIndexed(Field field) {
    return INDEXED_TEXTS.contains(field);
  }

  /// All columns with their types, starting with the row ID.
  static Map<String, String> columns(Entity entity) {
    var columns = new LinkedHashMap<String, String>();
    columns.put(id(entity), "bigint NOT NULL");
    columns.put(END, "bigint NOT NULL");
    columns.put(PARTITION, "smallint NOT NULL");
    for (Field field : entity.fields()) columns.putIfAbsent(field.name(), type(field.type()));
    return columns;
  }

  /// Texts are sorted by code point, regardless of the database's locale.
  private static String type(FieldType type) {
    return switch (type) {
      case TEXT, CHOICE, JSON -> "text COLLATE \"C\"";
      case TEXTS -> "text[] COLLATE \"C\"";
      case KEY, INTEGER, DATE -> "bigint";
      case BOOLEAN -> "boolean";
    };
  }

  /// The columns of the primary key. The row ID is not enough: flows are numbered within their
  /// instance, and a cluster that started again from scratch may have reused an ID.
  static String primaryKey(Entity entity) {
    if (entity == Entity.PROCESS_INSTANCE) return INSTANCE;
    return id(entity) + ", " + (hasTimeInKey(entity) ? END : INSTANCE);
  }

  /// Whether rows may belong to no instance, so that [#primaryKey] has their time instead.
  static boolean hasTimeInKey(Entity entity) {
    return entity == Entity.DECISION_INSTANCE || entity == Entity.AUDIT_LOG;
  }

  /// The primary key of a partitioned table, which must include the partitioning column.
  static String partitionedKey(Entity entity) {
    return hasTimeInKey(entity) ? primaryKey(entity) : primaryKey(entity) + ", " + END;
  }

  /// The name of the primary key and its index. Earlier versions create an index with this name if
  /// none exists.
  static String keyIndex(String table) {
    return table + "_by_id";
  }

  /// The SQL condition for the rows that a partition serves.
  ///
  /// @param row the table alias in the statement
  static String isOf(int partitionId, String row) {
    String column = row + "." + PARTITION;
    return partitionId == Routing.DEPLOYMENT_PARTITION
        ? column + " IN (" + HANDED_OVER + ", " + partitionId + ")"
        : column + " = " + partitionId;
  }

  /// The secondary indexes: their column lists by index name.
  static Map<String, String> indexes(Entity entity, String table) {
    var indexes = new LinkedHashMap<String, String>();
    if (!id(entity).equals(INSTANCE)) indexes.put(table + "_by_instance", INSTANCE);
    switch (entity) {
      case PROCESS_INSTANCE -> {
        indexes.put(table + "_by_start", "startDate NULLS FIRST");
        indexes.put(table + "_by_end", "endDate NULLS FIRST");
        indexes.put(table + "_by_parent", "parentProcessInstanceKey");
        indexes.put(
            table + "_by_process", start("processDefinitionId") + ", startDate NULLS FIRST");
        indexes.put(table + "_by_business", start("businessId"));
      }
      case VARIABLE -> indexes.put(table + "_by_value", start("name") + ", " + start("value"));
      case INCIDENT -> indexes.put(table + "_by_job", "jobKey");
      case DECISION_INSTANCE -> {
        indexes.put(table + "_by_key", start("decisionEvaluationInstanceKey"));
        indexes.put(table + "_by_end", END);
      }
      case AUDIT_LOG -> {
        indexes.put(table + "_by_task", "userTaskKey");
        indexes.put(table + "_by_time", "timestamp NULLS FIRST");
        indexes.put(table + "_by_end", END);
      }
      default -> {}
    }
    return indexes;
  }

  /// The SQL expression for the indexed prefix of a text.
  static String start(String text) {
    return "left(%s, %d)".formatted(text, INDEXED_CHARS);
  }
}
