package io.skep.domain.guard;

/// The part of a node's configuration that concerns [Guard]s.
///
/// @param enforce whether this broker turns enforcement on in a cluster that an earlier release
///   created; has no effect on a gateway
public record GuardSettings(NodeGuards guards, boolean enforce) {
  /// The key of [NodeGuards#exempt].
  public static final String ALLOW_MISSING_KEY = "skep.cluster.guards.allowMissing";

  /// The key of [#enforce].
  public static final String ENFORCE_KEY = "skep.cluster.guards.enforce";
}
