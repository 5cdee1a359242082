package io.skep.domain.engine.admin.document;

/// An open upload, whose file the replicas keep until it ends.
///
/// @param name see [Content#name]
/// @param expiresAtMs when it is given up, epoch milliseconds
/// @param layoutVersion of the cluster when it began; 0 if the cluster was never changed
public record Upload(String name, long expiresAtMs, long layoutVersion) {}
