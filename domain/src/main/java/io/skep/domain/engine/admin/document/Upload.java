package io.skep.domain.engine.admin.document;

/// An open upload, whose file the replicas keep until it ends.
///
/// @param name see [Content#name]
/// @param expiresAtMs when the upload times out, epoch milliseconds
/// @param layoutVersion the cluster's layout version at the start; 0 if the layout never changed
public record Upload(String name, long expiresAtMs, long layoutVersion) {}
