package io.skep.domain.engine.process.job.secret;

/// Classifies a path in an expression by whether it can produce references to secrets.
public enum SecretSight {
  /// An ordinary path.
  NONE,
  /// The path is `camunda.secrets.NAME`, and evaluates to that text.
  REFERENCE,
  /// The path leads into a cluster variable whose strings may contain references.
  HOLDS_REFERENCES
}
