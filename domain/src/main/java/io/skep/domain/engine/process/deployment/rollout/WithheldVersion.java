package io.skep.domain.engine.process.deployment.rollout;

/// A process version that cannot be the default, because it is staged or was rolled back.
///
/// @param deploymentKey 0 if it is not known. A forced recovery can reuse a version number, but not
///   this key
/// @param wasReleased `false` while it is staged
public record WithheldVersion(int version, long deploymentKey, boolean wasReleased) {}
