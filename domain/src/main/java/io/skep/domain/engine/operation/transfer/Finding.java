package io.skep.domain.engine.operation.transfer;

/// A fault of an imported instance, or something that was worked out for it.
///
/// @param path its place as a JSON path, such as `$.children[0].job.type`
public record Finding(String path, String message) {}
