package io.skep.domain.access;

import static io.skep.domain.access.PermissionType.ACCESS;
import static io.skep.domain.access.PermissionType.CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CLAIM;
import static io.skep.domain.access.PermissionType.CLAIM_USER_TASK;
import static io.skep.domain.access.PermissionType.COMPLETE;
import static io.skep.domain.access.PermissionType.COMPLETE_USER_TASK;
import static io.skep.domain.access.PermissionType.CREATE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_RESOLVE_INCIDENT;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_UPDATE_JOB;
import static io.skep.domain.access.PermissionType.CREATE_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_TASK_LISTENER;
import static io.skep.domain.access.PermissionType.DELETE;
import static io.skep.domain.access.PermissionType.DELETE_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.DELETE_DRD;
import static io.skep.domain.access.PermissionType.DELETE_FORM;
import static io.skep.domain.access.PermissionType.DELETE_PROCESS;
import static io.skep.domain.access.PermissionType.DELETE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.DELETE_RESOURCE;
import static io.skep.domain.access.PermissionType.DELETE_TASK_LISTENER;
import static io.skep.domain.access.PermissionType.EVALUATE;
import static io.skep.domain.access.PermissionType.MODIFY_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.PAUSE;
import static io.skep.domain.access.PermissionType.READ;
import static io.skep.domain.access.PermissionType.READ_DECISION_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_JOB_METRIC;
import static io.skep.domain.access.PermissionType.READ_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_TASK_LISTENER;
import static io.skep.domain.access.PermissionType.READ_USAGE_METRIC;
import static io.skep.domain.access.PermissionType.READ_USER_TASK;
import static io.skep.domain.access.PermissionType.RESTORE;
import static io.skep.domain.access.PermissionType.REVEAL;
import static io.skep.domain.access.PermissionType.SUSPEND_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_TASK_LISTENER;
import static io.skep.domain.access.PermissionType.UPDATE_USER_TASK;

import io.skep.domain.encoding.Numbered;
import java.util.List;

/// The types of resources on which permissions are granted. The comment of a constant names the
/// resource ID that its authorizations use.
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
public enum ResourceType implements Numbered {
  /// By BPMN process id.
  PROCESS_DEFINITION(
      1,
      READ_PROCESS_DEFINITION,
      READ_PROCESS_INSTANCE,
      CREATE_PROCESS_INSTANCE,
      UPDATE_PROCESS_INSTANCE,
      CANCEL_PROCESS_INSTANCE,
      MODIFY_PROCESS_INSTANCE,
      DELETE_PROCESS_INSTANCE,
      SUSPEND_PROCESS_INSTANCE,
      READ_USER_TASK,
      CLAIM_USER_TASK,
      COMPLETE_USER_TASK,
      UPDATE_USER_TASK),
  /// By a [TaskProperty], or all.
  USER_TASK(2, READ, CLAIM, COMPLETE, UPDATE),
  /// By decision id.
  DECISION_DEFINITION(
      3,
      CREATE_DECISION_INSTANCE,
      READ_DECISION_DEFINITION,
      READ_DECISION_INSTANCE,
      DELETE_DECISION_INSTANCE),
  /// By the id of the graph.
  DECISION_REQUIREMENTS_DEFINITION(4, READ),
  /// A deployed file, by the id of its process, graph or form. `CREATE` counts on all only.
  RESOURCE(5, CREATE, READ, DELETE_PROCESS, DELETE_DRD, DELETE_FORM, DELETE_RESOURCE),
  /// By name.
  MESSAGE(6, CREATE, READ),
  BATCH(
      7,
      CREATE,
      READ,
      UPDATE,
      CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE,
      CREATE_BATCH_OPERATION_RESOLVE_INCIDENT,
      CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE,
      CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE,
      CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE,
      CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION,
      CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE,
      CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION,
      CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE,
      CREATE_BATCH_OPERATION_UPDATE_JOB),
  USER(8, CREATE, READ, UPDATE, DELETE),
  GROUP(9, CREATE, READ, UPDATE, DELETE),
  ROLE(10, CREATE, READ, UPDATE, DELETE),
  TENANT(11, CREATE, READ, UPDATE, DELETE),
  MAPPING_RULE(12, CREATE, READ, UPDATE, DELETE),
  AUTHORIZATION(13, CREATE, READ, UPDATE, DELETE),
  /// By name.
  CLUSTER_VARIABLE(14, CREATE, READ, UPDATE, DELETE),
  DOCUMENT(15, CREATE, READ, DELETE),
  EXPRESSION(16, EVALUATE),
  GLOBAL_LISTENER(
      17, CREATE_TASK_LISTENER, READ_TASK_LISTENER, UPDATE_TASK_LISTENER, DELETE_TASK_LISTENER),
  SYSTEM(18, READ, READ_JOB_METRIC, READ_USAGE_METRIC, UPDATE),
  /// By category.
  AUDIT_LOG(19, READ),
  /// A part of the console: `operate`, `tasklist` or `admin`.
  COMPONENT(20, ACCESS),
  /// By the whole reference.
  SECRET(21, READ, REVEAL),
  BACKUP(22, CREATE, READ, DELETE, RESTORE),
  EXPORTER(23, PAUSE),
  /// The values of masked variables, and erasures.
  PERSONAL_DATA(30, REVEAL, DELETE);

  private final int number;
  private final List<PermissionType> permissions;

  ResourceType(int number, PermissionType... permissions) {
    this.number = number;
    this.permissions = List.of(permissions);
  }

  @Override
  public int number() {
    return number;
  }

  /// Returns the permissions that can be granted on this type.
  public List<PermissionType> permissions() {
    return permissions;
  }
}
