package io.skep.domain.engine.kernel.audit;

/// Actions for which Camunda's API has no operation type. Published clients reject other types, so
/// such an entry has [Verb#UNKNOWN], and its description begins with the action's label. Users
/// filter by the labels, so they must not change.
public enum AuditAction {
  SIGN_IN(Subject.USER, "sign-in"),
  EXPORT(Subject.PROCESS_INSTANCE, "export"),
  PERSONAL_DATA_ACCESS(Subject.PROCESS_INSTANCE, "personal data access"),
  RESTART(Subject.PROCESS_INSTANCE, "restart"),

  // These concern the whole cluster. The subject puts them into the category ADMIN.
  ERASURE(Subject.AUTHORIZATION, "erasure"),
  ERASURE_START(Subject.AUTHORIZATION, "erasure start"),
  ERASURE_DRY_RUN(Subject.AUTHORIZATION, "erasure dry run"),
  SECRET_ACCESS(Subject.AUTHORIZATION, "secret access"),
  GLOBAL_LISTENER_CHANGE(Subject.AUTHORIZATION, "global listener change"),
  SAVED_VIEW_CHANGE(Subject.AUTHORIZATION, "saved view change"),
  BACKUP(Subject.AUTHORIZATION, "backup"),
  BACKUP_DELETION(Subject.AUTHORIZATION, "backup deletion"),
  EXPORTING_CHANGE(Subject.AUTHORIZATION, "exporting change"),
  CLUSTER_CHANGE(Subject.AUTHORIZATION, "cluster change");

  private final Subject subject;
  private final String label;

  AuditAction(Subject subject, String label) {
    this.subject = subject;
    this.label = label;
  }

  /// Returns an audit entry for this action.
  ///
  /// @param id the target's ID; empty if it has none
  /// @param details names and counts, never values; may be empty
  public Act on(String id, String details) {
    return Act.on(subject, Verb.UNKNOWN, id)
        .described(details.isEmpty() ? label : label + ": " + details);
  }

  /// Returns whether an audit entry records this action.
  public boolean isOf(Act act) {
    return act.subject() == subject
        && (act.description().equals(label) || act.description().startsWith(label + ": "));
  }
}
