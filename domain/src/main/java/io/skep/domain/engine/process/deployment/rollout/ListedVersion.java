package io.skep.domain.engine.process.deployment.rollout;

/// A process version without its model.
///
/// @param key the process definition key
/// @param tag empty if it has none
/// @param deploymentKey 0 if it is not known
public record ListedVersion(int version, long key, String tag, long deploymentKey) {}
