package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// Whether an audited action succeeded.
public enum AuditResult implements Choice {
  SUCCESS(0),
  FAIL(1);

  private final int number;

  AuditResult(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
