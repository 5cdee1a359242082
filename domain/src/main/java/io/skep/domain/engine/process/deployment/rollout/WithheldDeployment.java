package io.skep.domain.engine.process.deployment.rollout;

/// A deployment whose process versions are all withheld. Only these versions use its forms,
/// decisions and other files as the latest ones.
///
/// @param wasReleased `false` while it is staged
public record WithheldDeployment(long key, boolean wasReleased) {}
