package io.skep.gateway.audit;

import io.skep.domain.access.Permit;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Maps a call that a gateway has refused to the subject and verb of an audit log entry. The audit
/// log has fewer terms than there are calls, so the entry's description names the call.
final class RefusedActs {
  /// A call of the REST API that names something by its key.
  private static final Pattern KEYED =
      Pattern.compile("[A-Z]+ /v2/([a-z-]+)/([1-9]\\d{0,17})(?:/|$)");

  private static final Map<String, Subject> NAMED =
      Map.of(
          "process-instances", Subject.PROCESS_INSTANCE,
          "user-tasks", Subject.USER_TASK,
          "tasks", Subject.USER_TASK,
          "incidents", Subject.INCIDENT,
          "jobs", Subject.JOB,
          "resources", Subject.RESOURCE,
          "batch-operations", Subject.BATCH);

  private RefusedActs() {}

  static Act of(Refusal refusal) {
    Operation operation = refusal.operation();
    Subject subject =
        operation.permits().isEmpty()
            ? Subject.AUTHORIZATION
            : subjectOf(operation.permits().getFirst());
    Matcher keyed = KEYED.matcher(refusal.call());
    Subject named = keyed.lookingAt() ? NAMED.get(keyed.group(1)) : null;
    Act act =
        named == null
            ? Act.on(subject, verbOf(operation), 0)
            : Act.on(named, verbOf(operation), Long.parseLong(keyed.group(2)));
    return act.described(refusal.call());
  }

  private static Subject subjectOf(Permit permit) {
    return switch (permit.resourceType()) {
      case PROCESS_DEFINITION ->
          switch (permit.permission()) {
            case READ_PROCESS_DEFINITION -> Subject.RESOURCE;
            case READ_USER_TASK, CLAIM_USER_TASK, COMPLETE_USER_TASK, UPDATE_USER_TASK ->
                Subject.USER_TASK;
            default -> Subject.PROCESS_INSTANCE;
          };
      case MESSAGE -> Subject.PROCESS_INSTANCE;
      case USER_TASK -> Subject.USER_TASK;
      case DECISION_DEFINITION, DECISION_REQUIREMENTS_DEFINITION -> Subject.DECISION;
      case RESOURCE, DOCUMENT, EXPRESSION -> Subject.RESOURCE;
      case CLUSTER_VARIABLE -> Subject.VARIABLE;
      case BATCH -> Subject.BATCH;
      case USER -> Subject.USER;
      case GROUP -> Subject.GROUP;
      case ROLE -> Subject.ROLE;
      case TENANT -> Subject.TENANT;
      case MAPPING_RULE -> Subject.MAPPING_RULE;
      // Entries about the cluster as a whole are for administrators to read.
      case AUTHORIZATION,
          GLOBAL_LISTENER,
          SYSTEM,
          AUDIT_LOG,
          COMPONENT,
          SECRET,
          BACKUP,
          EXPORTER,
          PERSONAL_DATA ->
          Subject.AUTHORIZATION;
    };
  }

  /// Maps only unambiguous operations: [Operation#UPDATE_GROUP], for example, also assigns members.
  private static Verb verbOf(Operation operation) {
    return switch (operation) {
      case DEPLOY,
          CREATE_INSTANCE,
          CREATE_USER,
          CREATE_GROUP,
          CREATE_ROLE,
          CREATE_TENANT,
          CREATE_MAPPING_RULE,
          CREATE_AUTHORIZATION,
          BATCH_CANCEL_INSTANCES,
          BATCH_RESOLVE_INCIDENTS,
          BATCH_MIGRATE_INSTANCES,
          BATCH_MODIFY_INSTANCES,
          BATCH_SUSPEND_INSTANCES,
          BATCH_UPDATE_JOBS,
          BATCH_DELETE_INSTANCES,
          BATCH_DELETE_DECISION_INSTANCES ->
          Verb.CREATE;
      case UPDATE_TASK, UPDATE_USER, UPDATE_MAPPING_RULE, UPDATE_AUTHORIZATION -> Verb.UPDATE;
      case DELETE_RESOURCE,
          DELETE_INSTANCE,
          DELETE_DECISION_INSTANCE,
          DELETE_USER,
          DELETE_GROUP,
          DELETE_ROLE,
          DELETE_TENANT,
          DELETE_MAPPING_RULE,
          DELETE_AUTHORIZATION ->
          Verb.DELETE;
      case CANCEL_INSTANCE -> Verb.CANCEL;
      case MODIFY_INSTANCE -> Verb.MODIFY;
      case COMPLETE_TASK -> Verb.COMPLETE;
      case EVALUATE_DECISION -> Verb.EVALUATE;
      default -> Verb.UNKNOWN;
    };
  }
}
