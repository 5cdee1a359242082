package io.skep.domain.engine.operation.batch;

/// A scope in which a batch has set its variable. Several incidents can share it, and it is set
/// only for the first of them.
///
/// @param key of the element instance
/// @param readsInnerVariables whether the expression names a variable of a scope between the
///   incident and this one, so that another incident could get another result
public record UpdatedScope(long key, boolean readsInnerVariables) {
  /// Why an incident fails if its scope [#conflictsWith] an earlier one.
  public static final String CONFLICT =
      "Expected one value for a variable that several incidents share, but the expression reads local variables of each, and the value for another incident is already set";

  /// Whether another incident in the same scope may need a different value.
  public boolean conflictsWith(UpdatedScope other) {
    return readsInnerVariables || other.readsInnerVariables;
  }
}
