package io.skep.domain.engine.process.job.secret;

/// What a path in an expression has to do with secrets.
public enum SecretSight {
  /// Nothing: it is evaluated like any other.
  NONE,
  /// It is `camunda.secrets.NAME`, and gives that as a text.
  REFERENCE,
  /// It leads into a cluster variable whose texts may hold references.
  HOLDS_REFERENCES
}
