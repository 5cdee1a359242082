package io.skep.domain.view.value;

import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.view.field.Choice;

/// What an entry of the audit log is about.
public enum AuditEntityType implements Choice {
  PROCESS_INSTANCE(0),
  VARIABLE(1),
  INCIDENT(2),
  JOB(3),
  RESOURCE(4),
  DECISION(5),
  BATCH(6),
  USER_TASK(7),
  USER(8),
  CLIENT(9),
  GROUP(10),
  ROLE(11),
  TENANT(12),
  MAPPING_RULE(13),
  AUTHORIZATION(14);

  private final int number;

  AuditEntityType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static AuditEntityType of(Subject subject) {
    return valueOf(subject.name());
  }

  public AuditCategory category() {
    return switch (this) {
      case PROCESS_INSTANCE, VARIABLE, INCIDENT, JOB, RESOURCE, DECISION, BATCH ->
          AuditCategory.DEPLOYED_RESOURCES;
      case USER_TASK -> AuditCategory.USER_TASKS;
      case USER, CLIENT, GROUP, ROLE, TENANT, MAPPING_RULE, AUTHORIZATION -> AuditCategory.ADMIN;
    };
  }
}
