package io.skep.domain.engine.operation.transfer;

/// An error in an imported instance, or a value that the import derived for it.
///
/// @param path its place as a JSON path, such as `$.children[0].job.type`
public record Finding(String path, String message) {}
