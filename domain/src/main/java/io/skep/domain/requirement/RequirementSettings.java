package io.skep.domain.requirement;

/// The part of a node's configuration that concerns [Requirement]s.
///
/// @param enforce whether this broker turns enforcement on in a cluster that an earlier release
///   created; has no effect on a gateway
public record RequirementSettings(NodeRequirements guards, boolean enforce) {
  /// The key of [NodeRequirements#exempt].
  public static final String ALLOW_MISSING_KEY = "skep.cluster.guards.allowMissing";

  /// The key of [#enforce].
  public static final String ENFORCE_KEY = "skep.cluster.guards.enforce";
}
