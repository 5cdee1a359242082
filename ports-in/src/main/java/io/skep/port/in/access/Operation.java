package io.skep.port.in.access;

import static io.skep.domain.access.PermissionType.CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE;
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
import static io.skep.domain.access.PermissionType.DELETE_DRD;
import static io.skep.domain.access.PermissionType.DELETE_FORM;
import static io.skep.domain.access.PermissionType.DELETE_PROCESS;
import static io.skep.domain.access.PermissionType.DELETE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.DELETE_TASK_LISTENER;
import static io.skep.domain.access.PermissionType.EVALUATE;
import static io.skep.domain.access.PermissionType.MODIFY_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.PAUSE;
import static io.skep.domain.access.PermissionType.READ;
import static io.skep.domain.access.PermissionType.READ_DECISION_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_JOB_METRIC;
import static io.skep.domain.access.PermissionType.READ_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_TASK_LISTENER;
import static io.skep.domain.access.PermissionType.READ_USAGE_METRIC;
import static io.skep.domain.access.PermissionType.SUSPEND_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_TASK_LISTENER;
import static io.skep.domain.access.ResourceType.AUDIT_LOG;
import static io.skep.domain.access.ResourceType.AUTHORIZATION;
import static io.skep.domain.access.ResourceType.BACKUP;
import static io.skep.domain.access.ResourceType.BATCH;
import static io.skep.domain.access.ResourceType.CLUSTER_VARIABLE;
import static io.skep.domain.access.ResourceType.DECISION_DEFINITION;
import static io.skep.domain.access.ResourceType.DECISION_REQUIREMENTS_DEFINITION;
import static io.skep.domain.access.ResourceType.DOCUMENT;
import static io.skep.domain.access.ResourceType.EXPORTER;
import static io.skep.domain.access.ResourceType.EXPRESSION;
import static io.skep.domain.access.ResourceType.GLOBAL_LISTENER;
import static io.skep.domain.access.ResourceType.GROUP;
import static io.skep.domain.access.ResourceType.MAPPING_RULE;
import static io.skep.domain.access.ResourceType.MESSAGE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static io.skep.domain.access.ResourceType.RESOURCE;
import static io.skep.domain.access.ResourceType.ROLE;
import static io.skep.domain.access.ResourceType.SYSTEM;
import static io.skep.domain.access.ResourceType.TENANT;
import static io.skep.domain.access.ResourceType.USER;
import static io.skep.port.in.access.Clearance.ADMINISTER;
import static io.skep.port.in.access.Clearance.LOOK;
import static io.skep.port.in.access.Clearance.LOOK_OR_WORK;
import static io.skep.port.in.access.Clearance.OPERATE;
import static io.skep.port.in.access.Clearance.WORK;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskAction;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.view.value.AuditCategory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The kinds of API calls, with the roles and permissions that each needs. Every REST route and
/// gRPC call names one. A role allows the operation on all resources. Otherwise the caller needs
/// one of its permits on some resource, and the code that knows the actual resource checks the
/// permit for it. [Auditing] defines the operation's audit entry.
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
public enum Operation {
  /// Needs no credentials.
  OPEN(Clearance.OPEN),
  /// Needs credentials, and nothing else.
  IDENTIFIED(Clearance.IDENTIFIED),
  /// The gRPC topology call, which every client makes when it connects.
  READ_TOPOLOGY(LOOK_OR_WORK, Lack.FINDS_NOTHING, List.of()),

  // ---- deployed resources

  DEPLOY(OPERATE, on(RESOURCE, CREATE)),
  DELETE_RESOURCE(
      OPERATE,
      on(RESOURCE, DELETE_PROCESS, DELETE_DRD, DELETE_FORM, PermissionType.DELETE_RESOURCE)),
  /// Forms and other files.
  SEARCH_RESOURCES(LOOK, Lack.FINDS_NOTHING, on(RESOURCE, READ)),
  READ_RESOURCE(LOOK, on(RESOURCE, READ)),
  SEARCH_PROCESSES(LOOK, Lack.FINDS_NOTHING, on(PROCESS_DEFINITION, READ_PROCESS_DEFINITION)),
  READ_PROCESS(LOOK, on(PROCESS_DEFINITION, READ_PROCESS_DEFINITION)),

  // ---- instances

  /// Also covers their elements, variables, incidents, jobs and subscriptions, and counts of these.
  SEARCH_INSTANCES(LOOK, Lack.FINDS_NOTHING, on(PROCESS_DEFINITION, READ_PROCESS_INSTANCE)),
  READ_INSTANCE(LOOK, on(PROCESS_DEFINITION, READ_PROCESS_INSTANCE)),
  /// Exports an instance as a file or a scenario. A file contains all values, so it also needs the
  /// permission to see masked values.
  EXPORT_INSTANCE(LOOK, on(PROCESS_DEFINITION, READ_PROCESS_INSTANCE)),
  CREATE_INSTANCE(WORK, on(PROCESS_DEFINITION, CREATE_PROCESS_INSTANCE)),
  /// Applies only to instances that the caller may read.
  RESTART_INSTANCES(OPERATE, on(PROCESS_DEFINITION, CREATE_PROCESS_INSTANCE)),
  /// Each instance also needs the permit of [#CREATE_INSTANCE] on its processes.
  IMPORT_INSTANCE(OPERATE, on(RESOURCE, CREATE)),
  /// Works on an instance's jobs, sets its variables, or activates its ad-hoc activities.
  UPDATE_INSTANCE(WORK, on(PROCESS_DEFINITION, UPDATE_PROCESS_INSTANCE)),
  /// Resolves an instance's incidents, or migrates it.
  REPAIR_INSTANCE(OPERATE, on(PROCESS_DEFINITION, UPDATE_PROCESS_INSTANCE)),
  CANCEL_INSTANCE(OPERATE, on(PROCESS_DEFINITION, CANCEL_PROCESS_INSTANCE)),
  MODIFY_INSTANCE(OPERATE, on(PROCESS_DEFINITION, MODIFY_PROCESS_INSTANCE)),
  SUSPEND_INSTANCE(OPERATE, on(PROCESS_DEFINITION, SUSPEND_PROCESS_INSTANCE)),
  DELETE_INSTANCE(OPERATE, on(PROCESS_DEFINITION, DELETE_PROCESS_INSTANCE)),
  /// Pauses the jobs of a process, or limits or pauses a job type. A job type needs the permit on
  /// all processes.
  CONTROL_JOBS(OPERATE, on(PROCESS_DEFINITION, SUSPEND_PROCESS_INSTANCE)),
  ACTIVATE_JOBS(WORK, Lack.FINDS_NOTHING, on(PROCESS_DEFINITION, UPDATE_PROCESS_INSTANCE)),
  /// Broadcasts a signal or correlates a message, either of which may start or advance instances.
  TRIGGER_PROCESSES(WORK, on(PROCESS_DEFINITION, CREATE_PROCESS_INSTANCE, UPDATE_PROCESS_INSTANCE)),
  WATCH_CHANGES(
      LOOK,
      any(
          on(PROCESS_DEFINITION, READ_PROCESS_DEFINITION, READ_PROCESS_INSTANCE),
          TaskAction.READ.permits(),
          on(DECISION_DEFINITION, READ_DECISION_DEFINITION, PermissionType.READ_DECISION_INSTANCE),
          on(BATCH, READ))),

  // ---- tasks

  SEARCH_TASKS(LOOK_OR_WORK, Lack.FINDS_NOTHING, TaskAction.READ.permits()),
  READ_TASK(LOOK_OR_WORK, TaskAction.READ.permits()),
  ASSIGN_TASK(WORK, any(TaskAction.CLAIM.permits(), TaskAction.UPDATE.permits())),
  COMPLETE_TASK(WORK, TaskAction.COMPLETE.permits()),
  UPDATE_TASK(WORK, TaskAction.UPDATE.permits()),

  // ---- decisions

  SEARCH_DECISIONS(LOOK, Lack.FINDS_NOTHING, on(DECISION_DEFINITION, READ_DECISION_DEFINITION)),
  READ_DECISION(LOOK, on(DECISION_DEFINITION, READ_DECISION_DEFINITION)),
  SEARCH_DECISION_REQUIREMENTS(
      LOOK, Lack.FINDS_NOTHING, on(DECISION_REQUIREMENTS_DEFINITION, READ)),
  READ_DECISION_REQUIREMENTS(LOOK, on(DECISION_REQUIREMENTS_DEFINITION, READ)),
  SEARCH_DECISION_INSTANCES(
      LOOK, Lack.FINDS_NOTHING, on(DECISION_DEFINITION, PermissionType.READ_DECISION_INSTANCE)),
  READ_DECISION_INSTANCE(LOOK, on(DECISION_DEFINITION, PermissionType.READ_DECISION_INSTANCE)),
  EVALUATE_DECISION(WORK, on(DECISION_DEFINITION, CREATE_DECISION_INSTANCE)),
  DELETE_DECISION_INSTANCE(
      OPERATE, on(DECISION_DEFINITION, PermissionType.DELETE_DECISION_INSTANCE)),
  EVALUATE_EXPRESSION(WORK, on(EXPRESSION, EVALUATE)),
  /// Runs the caller's expressions on the instances that the caller may read.
  REPLAY_INSTANCES(OPERATE, on(EXPRESSION, EVALUATE)),
  /// Checks or runs the caller's models in memory.
  TRY_DRAFT(OPERATE, on(EXPRESSION, EVALUATE)),

  // ---- messages

  SEARCH_MESSAGES(LOOK, Lack.FINDS_NOTHING, on(MESSAGE, READ)),
  READ_MESSAGE(LOOK, on(MESSAGE, READ)),
  PUBLISH_MESSAGE(WORK, on(MESSAGE, CREATE)),

  // ---- batches

  SEARCH_BATCHES(LOOK, Lack.FINDS_NOTHING, on(BATCH, READ)),
  READ_BATCH(LOOK, on(BATCH, READ)),
  UPDATE_BATCH(OPERATE, on(BATCH, UPDATE)),
  BATCH_CANCEL_INSTANCES(
      OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE)),
  BATCH_RESOLVE_INCIDENTS(OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_RESOLVE_INCIDENT)),
  BATCH_MIGRATE_INSTANCES(
      OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE)),
  BATCH_MODIFY_INSTANCES(
      OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE)),
  BATCH_SUSPEND_INSTANCES(
      OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE)),
  BATCH_UPDATE_JOBS(OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_UPDATE_JOB)),
  BATCH_DELETE_INSTANCES(
      OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE)),
  BATCH_DELETE_DECISION_INSTANCES(
      OPERATE, on(BATCH, CREATE, CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE)),

  // ---- cluster variables, documents, global listeners

  SEARCH_CLUSTER_VARIABLES(LOOK, Lack.FINDS_NOTHING, on(CLUSTER_VARIABLE, READ)),
  READ_CLUSTER_VARIABLE(LOOK, on(CLUSTER_VARIABLE, READ)),
  CREATE_CLUSTER_VARIABLE(OPERATE, on(CLUSTER_VARIABLE, CREATE)),
  UPDATE_CLUSTER_VARIABLE(OPERATE, on(CLUSTER_VARIABLE, UPDATE)),
  DELETE_CLUSTER_VARIABLE(OPERATE, on(CLUSTER_VARIABLE, DELETE)),
  READ_DOCUMENT(LOOK_OR_WORK, on(DOCUMENT, READ)),
  /// Needs the read permission, because anyone who has the link can read the document.
  LINK_DOCUMENT(WORK, on(DOCUMENT, READ)),
  CREATE_DOCUMENT(WORK, on(DOCUMENT, CREATE)),
  DELETE_DOCUMENT(WORK, on(DOCUMENT, DELETE)),
  SEARCH_GLOBAL_LISTENERS(LOOK, Lack.FINDS_NOTHING, on(GLOBAL_LISTENER, READ_TASK_LISTENER)),
  READ_GLOBAL_LISTENER(LOOK, on(GLOBAL_LISTENER, READ_TASK_LISTENER)),
  CREATE_GLOBAL_LISTENER(ADMINISTER, on(GLOBAL_LISTENER, CREATE_TASK_LISTENER)),
  UPDATE_GLOBAL_LISTENER(ADMINISTER, on(GLOBAL_LISTENER, UPDATE_TASK_LISTENER)),
  DELETE_GLOBAL_LISTENER(ADMINISTER, on(GLOBAL_LISTENER, DELETE_TASK_LISTENER)),

  // ---- saved views
  /// Reads the caller's own views, and those that are shared with the caller.
  READ_SAVED_VIEWS(LOOK_OR_WORK, ofLists()),
  /// Changes only the caller's own views, unless the caller is an administrator.
  CHANGE_SAVED_VIEW(LOOK_OR_WORK, ofLists()),

  // ---- secrets

  LIST_SECRETS(LOOK, Lack.FINDS_NOTHING, on(ResourceType.SECRET, READ)),
  /// Each reference gets its own result: its value, or the reason why it is denied.
  REVEAL_SECRETS(ADMINISTER, Lack.FINDS_NOTHING, on(ResourceType.SECRET, PermissionType.REVEAL)),

  // ---- personal data

  ERASE_INSTANCES(OPERATE, on(ResourceType.PERSONAL_DATA, DELETE)),
  /// A dry run, whose filter also compares masked values.
  TRY_ERASURE(OPERATE, on(ResourceType.PERSONAL_DATA, DELETE)),
  /// Reads the progress of the last erasure.
  READ_ERASURE(OPERATE, on(ResourceType.PERSONAL_DATA, DELETE)),

  // ---- the directory

  SEARCH_USERS(ADMINISTER, Lack.FINDS_NOTHING, on(USER, READ)),
  READ_USER(ADMINISTER, on(USER, READ)),
  CREATE_USER(ADMINISTER, on(USER, CREATE)),
  UPDATE_USER(ADMINISTER, on(USER, UPDATE)),
  /// The caller must present the current password.
  CHANGE_OWN_PASSWORD(Clearance.IDENTIFIED),
  DELETE_USER(ADMINISTER, on(USER, DELETE)),
  SEARCH_GROUPS(ADMINISTER, Lack.FINDS_NOTHING, on(GROUP, READ)),
  READ_GROUP(ADMINISTER, on(GROUP, READ)),
  CREATE_GROUP(ADMINISTER, on(GROUP, CREATE)),
  UPDATE_GROUP(ADMINISTER, on(GROUP, UPDATE)),
  DELETE_GROUP(ADMINISTER, on(GROUP, DELETE)),
  SEARCH_ROLES(ADMINISTER, Lack.FINDS_NOTHING, on(ROLE, READ)),
  READ_ROLE(ADMINISTER, on(ROLE, READ)),
  CREATE_ROLE(ADMINISTER, on(ROLE, CREATE)),
  UPDATE_ROLE(ADMINISTER, on(ROLE, UPDATE)),
  DELETE_ROLE(ADMINISTER, on(ROLE, DELETE)),
  SEARCH_TENANTS(LOOK, Lack.FINDS_NOTHING, on(TENANT, READ)),
  READ_TENANT(LOOK, on(TENANT, READ)),
  CREATE_TENANT(ADMINISTER, on(TENANT, CREATE)),
  UPDATE_TENANT(ADMINISTER, on(TENANT, UPDATE)),
  DELETE_TENANT(ADMINISTER, on(TENANT, DELETE)),
  READ_TENANT_MEMBERS(ADMINISTER, on(TENANT, READ)),
  SEARCH_MAPPING_RULES(ADMINISTER, Lack.FINDS_NOTHING, on(MAPPING_RULE, READ)),
  READ_MAPPING_RULE(ADMINISTER, on(MAPPING_RULE, READ)),
  CREATE_MAPPING_RULE(ADMINISTER, on(MAPPING_RULE, CREATE)),
  UPDATE_MAPPING_RULE(ADMINISTER, on(MAPPING_RULE, UPDATE)),
  DELETE_MAPPING_RULE(ADMINISTER, on(MAPPING_RULE, DELETE)),
  SEARCH_AUTHORIZATIONS(ADMINISTER, Lack.FINDS_NOTHING, on(AUTHORIZATION, READ)),
  READ_AUTHORIZATION(ADMINISTER, on(AUTHORIZATION, READ)),
  CREATE_AUTHORIZATION(ADMINISTER, on(AUTHORIZATION, CREATE)),
  UPDATE_AUTHORIZATION(ADMINISTER, on(AUTHORIZATION, UPDATE)),
  DELETE_AUTHORIZATION(ADMINISTER, on(AUTHORIZATION, DELETE)),

  // ---- the audit log

  SEARCH_AUDIT_LOG(LOOK, Lack.FINDS_NOTHING, ofAuditLog()),
  READ_AUDIT_LOG(LOOK, ofAuditLog()),

  // ---- the cluster

  READ_JOB_METRICS(LOOK, on(SYSTEM, READ_JOB_METRIC)),
  READ_USAGE_METRICS(LOOK, on(SYSTEM, READ_USAGE_METRIC)),
  READ_CLUSTER(ADMINISTER, on(SYSTEM, READ)),
  UPDATE_CLUSTER(ADMINISTER, on(SYSTEM, UPDATE)),
  READ_BACKUPS(ADMINISTER, on(BACKUP, READ)),
  /// Takes or checks a backup.
  CREATE_BACKUP(ADMINISTER, on(BACKUP, CREATE)),
  DELETE_BACKUP(ADMINISTER, on(BACKUP, DELETE)),
  READ_EXPORTING(ADMINISTER, on(EXPORTER, PAUSE)),
  /// Pauses or resumes exporting.
  PAUSE_EXPORTING(ADMINISTER, on(EXPORTER, PAUSE));

  /// What happens to a caller who has none of the permits.
  private enum Lack {
    REFUSES,
    FINDS_NOTHING
  }

  private final Clearance clearance;
  private final Lack lack;
  private final List<Permit> permits;

  Operation(Clearance clearance) {
    this(clearance, List.of());
  }

  Operation(Clearance clearance, List<Permit> permits) {
    this(clearance, Lack.REFUSES, permits);
  }

  Operation(Clearance clearance, Lack lack, List<Permit> permits) {
    this.clearance = clearance;
    this.lack = lack;
    this.permits = permits;
  }

  private static List<Permit> on(ResourceType type, PermissionType... permissions) {
    return Stream.of(permissions).map(permission -> new Permit(type, permission)).toList();
  }

  /// The permits with which the console shows a list that can be saved as a view.
  private static List<Permit> ofLists() {
    return any(
        on(PROCESS_DEFINITION, READ_PROCESS_INSTANCE, READ_PROCESS_DEFINITION),
        TaskAction.READ.permits(),
        on(DECISION_DEFINITION, READ_DECISION_DEFINITION, PermissionType.READ_DECISION_INSTANCE),
        on(MESSAGE, READ),
        on(BATCH, READ),
        on(AUDIT_LOG, READ));
  }

  private static List<Permit> ofAuditLog() {
    return any(
        on(AUDIT_LOG, READ),
        on(PROCESS_DEFINITION, READ_PROCESS_INSTANCE),
        TaskAction.READ.permits());
  }

  @SafeVarargs
  private static List<Permit> any(List<Permit>... lists) {
    var all = new ArrayList<Permit>();
    for (List<Permit> each : lists) all.addAll(each);
    return all.stream().distinct().toList();
  }

  /// The roles that allow the operation.
  public Clearance clearance() {
    return clearance;
  }

  /// The permits that admit a call. Any one of them is enough.
  public List<Permit> permits() {
    return permits;
  }

  /// Whether a caller without the permits gets an empty result instead of a refusal.
  public boolean findsNothing() {
    return lack == Lack.FINDS_NOTHING;
  }

  /// Whether the permit covers the metrics of all processes, even those the caller may not read.
  public boolean countsAllProcesses() {
    return this == READ_JOB_METRICS || this == READ_USAGE_METRICS;
  }

  /// Returns the grants of a caller whose role allows the operation. These are all permissions,
  /// except that the audit entries about the directory are reserved for administrators.
  public Grants grantsByRole(Caller caller) {
    if ((this != SEARCH_AUDIT_LOG && this != READ_AUDIT_LOG) || caller.may(Role.ADMINISTER))
      return Grants.ALL;
    var read = new Permit(AUDIT_LOG, READ);
    var grants = new Grants.Builder();
    for (AuditCategory category : AuditCategory.values()) {
      if (category != AuditCategory.ADMIN || caller.grants().reach(read).has(category.name()))
        grants.on(read, category.name());
    }
    return grants.build("", List.of());
  }

  /// Whether one of the permits is granted on at least one resource.
  public boolean isPermittedBy(Grants grants) {
    for (Permit permit : permits) {
      if (grants.hasAnywhere(permit)) return true;
    }
    return false;
  }
}
