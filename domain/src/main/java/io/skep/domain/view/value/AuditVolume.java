package io.skep.domain.view.value;

import io.skep.domain.view.field.Choice;

/// The groups of audit log entries that are limited separately, so that many entries of one group
/// never displace those of another: [#STARTS] of instances and decisions, [#FAILURES], and all
/// other [#CHANGES].
public enum AuditVolume implements Choice {
  CHANGES(0),
  STARTS(1),
  FAILURES(2);

  private final int number;

  AuditVolume(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
