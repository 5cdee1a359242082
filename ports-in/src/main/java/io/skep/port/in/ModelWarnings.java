package io.skep.port.in;

/// Finds names in deployed models that refer to nothing: FEEL functions, called processes,
/// decisions, forms, error codes and misspelled variables.
@FunctionalInterface
public interface ModelWarnings {

  /// The warnings for one caller. They suggest only names that the caller may read, and are not
  /// logged.
  DeploymentWarnings seenBy(TenantScope scope);
}
