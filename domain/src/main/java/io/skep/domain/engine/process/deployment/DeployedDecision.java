package io.skep.domain.engine.process.deployment;

/// A version of a decision.
///
/// @param version counts from 1 for each decision id
/// @param key the decision key
/// @param versionTag empty if it has none
public record DeployedDecision(String id, String name, int version, long key, String versionTag) {}
