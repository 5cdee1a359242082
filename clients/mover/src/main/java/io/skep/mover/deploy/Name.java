package io.skep.mover.deploy;

/// What the versions of a deployed thing have in common.
///
/// @param id empty in a reference whose id is an expression, and may be any
public record Name(Kind kind, String tenantId, String id) {
  /// As `/v2/deployed-files` has them, and the single decision, which models refer to.
  public enum Kind {
    PROCESS,
    DECISIONS,
    DECISION,
    FORM,
    OTHER
  }

  public static Name ofProcess(String tenantId, String id) {
    return new Name(Kind.PROCESS, tenantId, id);
  }
}
