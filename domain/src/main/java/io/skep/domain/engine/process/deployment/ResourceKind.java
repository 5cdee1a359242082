package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.Numbered;

/// The kind of a deployed file that is not a process.
public enum ResourceKind implements Numbered {
  /// A DMN file: decisions and their dependencies.
  DECISION_REQUIREMENTS(1, "decision requirements"),
  FORM(2, "form"),
  /// Any other file, which is only stored for clients to fetch.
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

  /// The name of the kind in error messages.
  public String label() {
    return label;
  }
}
