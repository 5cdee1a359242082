package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.Numbered;

/// The kind of a deployed file that is not a process.
public enum ResourceKind implements Numbered {
  /// Decisions and what they require of each other.
  DECISION_REQUIREMENTS(1, "decision requirements"),
  FORM(2, "form"),
  /// Any other file: kept for those who ask for it.
  FILE(3, "resource");

  private final int number;
  private final String label;

  ResourceKind(int number, String label) {
    this.number = number;
    this.label = label;
  }

  @Override
  public int number() {
    return number;
  }

  /// As messages for people name it.
  String label() {
    return label;
  }
}
