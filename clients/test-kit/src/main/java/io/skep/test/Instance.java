package io.skep.test;

/// A process instance.
///
/// @param key by which clients know it
public record Instance(long key) {}
