package io.skep.port.in.access;

import io.skep.domain.engine.kernel.audit.AuditAction;

/// How the successful calls of an [Operation] get into the audit log. Every route and gRPC call
/// names an operation, and [#of] does not compile without a case for each. Whatever the rule is, a
/// call that reads masked values also leaves the entries of its [io.skep.port.in.Reveals].
public sealed interface Auditing {
  /// The call sends commands, which declare their own entries in their
  /// [io.skep.domain.engine.CommandRules].
  record ByCommand() implements Auditing {}

  /// The gateway writes the entry before it responds.
  record ByGateway(AuditAction action) implements Auditing {}

  /// There is no entry, unless the call is refused.
  record None(String reason) implements Auditing {}

  /// Returns the rule of an operation.
  static Auditing of(Operation operation) {
    return switch (operation) {
      case DEPLOY,
          DELETE_RESOURCE,
          CREATE_INSTANCE,
          RESTART_INSTANCES,
          IMPORT_INSTANCE,
          UPDATE_INSTANCE,
          REPAIR_INSTANCE,
          CANCEL_INSTANCE,
          MODIFY_INSTANCE,
          SUSPEND_INSTANCE,
          DELETE_INSTANCE,
          CONTROL_JOBS,
          ASSIGN_TASK,
          COMPLETE_TASK,
          UPDATE_TASK,
          EVALUATE_DECISION,
          DELETE_DECISION_INSTANCE,
          UPDATE_BATCH,
          BATCH_CANCEL_INSTANCES,
          BATCH_RESOLVE_INCIDENTS,
          BATCH_MIGRATE_INSTANCES,
          BATCH_MODIFY_INSTANCES,
          BATCH_SUSPEND_INSTANCES,
          BATCH_UPDATE_JOBS,
          BATCH_DELETE_INSTANCES,
          BATCH_DELETE_DECISION_INSTANCES,
          CREATE_CLUSTER_VARIABLE,
          UPDATE_CLUSTER_VARIABLE,
          DELETE_CLUSTER_VARIABLE,
          CREATE_GLOBAL_LISTENER,
          UPDATE_GLOBAL_LISTENER,
          DELETE_GLOBAL_LISTENER,
          CREATE_USER,
          UPDATE_USER,
          CHANGE_OWN_PASSWORD,
          DELETE_USER,
          CREATE_GROUP,
          UPDATE_GROUP,
          DELETE_GROUP,
          CREATE_ROLE,
          UPDATE_ROLE,
          DELETE_ROLE,
          CREATE_TENANT,
          UPDATE_TENANT,
          DELETE_TENANT,
          CREATE_MAPPING_RULE,
          UPDATE_MAPPING_RULE,
          DELETE_MAPPING_RULE,
          CREATE_AUTHORIZATION,
          UPDATE_AUTHORIZATION,
          DELETE_AUTHORIZATION ->
          new ByCommand();
      case EXPORT_INSTANCE -> new ByGateway(AuditAction.EXPORT);
      case REVEAL_SECRETS -> new ByGateway(AuditAction.SECRET_ACCESS);
      case ERASE_INSTANCES -> new ByGateway(AuditAction.ERASURE);
      case TRY_ERASURE -> new ByGateway(AuditAction.ERASURE_DRY_RUN);
      case CHANGE_SAVED_VIEW -> new ByGateway(AuditAction.SAVED_VIEW_CHANGE);
      case UPDATE_CLUSTER -> new ByGateway(AuditAction.CLUSTER_CHANGE);
      case CREATE_BACKUP -> new ByGateway(AuditAction.BACKUP);
      case DELETE_BACKUP -> new ByGateway(AuditAction.BACKUP_DELETION);
      case PAUSE_EXPORTING -> new ByGateway(AuditAction.EXPORTING_CHANGE);
      case OPEN -> new None("It has no caller. A sign-in is recorded when its session begins");
      case IDENTIFIED ->
          new None("It describes the caller, or makes MCP calls that have their own rules");
      case ACTIVATE_JOBS,
          TRIGGER_PROCESSES,
          PUBLISH_MESSAGE,
          CREATE_DOCUMENT,
          LINK_DOCUMENT,
          DELETE_DOCUMENT ->
          new None("It is the regular traffic of applications, which would displace other entries");
      case READ_TOPOLOGY,
          SEARCH_RESOURCES,
          READ_RESOURCE,
          SEARCH_PROCESSES,
          READ_PROCESS,
          SEARCH_INSTANCES,
          READ_INSTANCE,
          WATCH_CHANGES,
          SEARCH_TASKS,
          READ_TASK,
          SEARCH_DECISIONS,
          READ_DECISION,
          SEARCH_DECISION_REQUIREMENTS,
          READ_DECISION_REQUIREMENTS,
          SEARCH_DECISION_INSTANCES,
          READ_DECISION_INSTANCE,
          EVALUATE_EXPRESSION,
          REPLAY_INSTANCES,
          TRY_DRAFT,
          SEARCH_MESSAGES,
          READ_MESSAGE,
          SEARCH_BATCHES,
          READ_BATCH,
          SEARCH_CLUSTER_VARIABLES,
          READ_CLUSTER_VARIABLE,
          READ_DOCUMENT,
          SEARCH_GLOBAL_LISTENERS,
          READ_GLOBAL_LISTENER,
          LIST_SECRETS,
          READ_ERASURE,
          READ_SAVED_VIEWS,
          SEARCH_USERS,
          READ_USER,
          SEARCH_GROUPS,
          READ_GROUP,
          SEARCH_ROLES,
          READ_ROLE,
          SEARCH_TENANTS,
          READ_TENANT,
          READ_TENANT_MEMBERS,
          SEARCH_MAPPING_RULES,
          READ_MAPPING_RULE,
          SEARCH_AUTHORIZATIONS,
          READ_AUTHORIZATION,
          SEARCH_AUDIT_LOG,
          READ_AUDIT_LOG,
          READ_JOB_METRICS,
          READ_USAGE_METRICS,
          READ_CLUSTER,
          READ_BACKUPS,
          READ_EXPORTING ->
          new None("It changes nothing and shows no secret. Masked values have their own entries");
    };
  }
}
