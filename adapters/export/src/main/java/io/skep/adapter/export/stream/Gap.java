package io.skep.adapter.export.stream;

/// A range of records that this replica lacks and others may have.
///
/// @param after the position before the first missing record
/// @param upTo the last missing position
public record Gap(long after, long upTo) {}
