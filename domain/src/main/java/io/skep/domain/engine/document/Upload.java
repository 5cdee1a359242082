package io.skep.domain.engine.document;

/// Bytes on their way to the replicas, which keep the file as long as the upload is open.
///
/// @param name see [Content#name]
/// @param expiresAtMs when it is given up, epoch milliseconds
/// @param layoutVersion of the cluster when it began; 0 if the cluster was never changed
public record Upload(String name, long expiresAtMs, long layoutVersion) {}
