package io.skep.domain.view.value;

import io.skep.domain.engine.admin.audit.Failure;
import io.skep.domain.view.field.Choice;

/// Why an audited action failed.
public enum AuditFailureReason implements Choice {
  INVALID_STATE(0),
  FORBIDDEN(1),
  UNAUTHENTICATED(2);

  private final int number;

  AuditFailureReason(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static AuditFailureReason of(Failure failure) {
    return valueOf(failure.name());
  }
}
