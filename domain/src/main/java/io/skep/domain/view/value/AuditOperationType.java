package io.skep.domain.view.value;

import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.view.field.Choice;

/// The operation that an audit log entry records.
public enum AuditOperationType implements Choice {
  CREATE(0),
  UPDATE(1),
  DELETE(2),
  ASSIGN(3),
  UNASSIGN(4),
  COMPLETE(5),
  CANCEL(6),
  MODIFY(7),
  MIGRATE(8),
  RESOLVE(9),
  SUSPEND(10),
  RESUME(11),
  EVALUATE(12),
  UNKNOWN(13);

  private final int number;

  AuditOperationType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static AuditOperationType of(Verb verb) {
    return valueOf(verb.name());
  }
}
