package io.skep.mover.source;

/// A process whose plain deployments are staged.
public record StagingPolicy(String tenantId, String processId) {}
