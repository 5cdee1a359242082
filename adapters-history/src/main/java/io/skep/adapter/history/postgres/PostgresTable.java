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

/// The table of an [Entity] in PostgreSQL. It has the name that it has in local files, and a column
/// for each field: what has ended does not change any more, so that nothing has to be looked up in
/// other tables when it is read.
final class PostgresTable {
  /// When the process instance ended that a row belongs to, epoch milliseconds; of decisions that
  /// no process has asked for, when they were evaluated; of entries of the audit log, their time.
  static final String END = "instanceEnd";

  static final String PARTITION = "onPartition";
  static final String INSTANCE = "processInstanceKey";

  /// In [#PARTITION]: the row is of a partition that was removed, and the first one answers for it.
  static final int HANDED_OVER = 0;

  /// Indexes have no room for long texts: they have so much of them.
  static final int INDEXED_CHARS = 100;

  /// Those that have a table, process instances first.
  static final List<Entity> ENTITIES =
      Arrays.stream(Entity.values()).filter(PostgresTable::isKept).toList();

  /// Those whose rows come and go with their process instance.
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
      // It is in the row of its task.
      case TASK_ENTRY -> false;
      // It is there as long as an element waits.
      case EVENT_SUBSCRIPTION, TIMER -> false;
      default -> Table.of(entity).isOfInstances();
    };
  }

  static String name(Entity entity) {
    return Table.of(entity).name();
  }

  /// The column with [io.skep.domain.view.field.Hit#id].
  static String id(Entity entity) {
    return FieldSource.isRowNumber(entity, entity.key()) ? entity.key().name() : "id";
  }

  /// Whether a text is compared with the help of an index, which has its beginning.
  static boolean isIndexed(Field field) {
    return INDEXED_TEXTS.contains(field);
  }

  /// All columns with their types, the number of the row first.
  static Map<String, String> columns(Entity entity) {
    var columns = new LinkedHashMap<String, String>();
    columns.put(id(entity), "bigint NOT NULL");
    columns.put(END, "bigint NOT NULL");
    columns.put(PARTITION, "smallint NOT NULL");
    for (Field field : entity.fields()) columns.putIfAbsent(field.name(), type(field.type()));
    return columns;
  }

  /// Texts are sorted by code points, whatever language the database speaks.
  private static String type(FieldType type) {
    return switch (type) {
      case TEXT, CHOICE, JSON -> "text COLLATE \"C\"";
      case TEXTS -> "text[] COLLATE \"C\"";
      case KEY, INTEGER, DATE -> "bigint";
      case BOOLEAN -> "boolean";
    };
  }

  /// The columns of the primary key. The number of a row is not enough: flows are numbered within
  /// their instance, and a cluster that began anew may have used a number again.
  static String primaryKey(Entity entity) {
    if (entity == Entity.PROCESS_INSTANCE) return INSTANCE;
    return id(entity) + ", " + (hasTimeInKey(entity) ? END : INSTANCE);
  }

  /// Whether rows may belong to no instance, so that [#primaryKey] has their time instead.
  static boolean hasTimeInKey(Entity entity) {
    return entity == Entity.DECISION_INSTANCE || entity == Entity.AUDIT_LOG;
  }

  /// The primary key of a partitioned table, which has to include the column that divides it.
  static String partitionedKey(Entity entity) {
    return hasTimeInKey(entity) ? primaryKey(entity) : primaryKey(entity) + ", " + END;
  }

  /// The name of the primary key and its index. Former versions make an index of this name if there
  /// is none.
  static String keyIndex(String table) {
    return table + "_by_id";
  }

  /// The test whether a row is one that a partition answers for.
  ///
  /// @param row the statement's name for it
  static String isOf(int partitionId, String row) {
    String column = row + "." + PARTITION;
    return partitionId == Routing.DEPLOYMENT_PARTITION
        ? column + " IN (" + HANDED_OVER + ", " + partitionId + ")"
        : column + " = " + partitionId;
  }

  /// What is indexed beside the primary key, by the names of the indexes.
  static Map<String, String> indexes(Entity entity) {
    String table = name(entity);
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

  /// The beginning of a text, as indexes have it.
  static String start(String text) {
    return "left(%s, %d)".formatted(text, INDEXED_CHARS);
  }
}
