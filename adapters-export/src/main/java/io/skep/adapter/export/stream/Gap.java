package io.skep.adapter.export.stream;

/// Records that are missing here and may be on other replicas.
///
/// @param after position behind which they are missing
/// @param upTo position up to which they are
public record Gap(long after, long upTo) {}
