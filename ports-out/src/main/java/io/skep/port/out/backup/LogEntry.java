package io.skep.port.out.backup;

/// A committed entry of a partition's log.
///
/// @param content empty for an internal entry of the log
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LogEntry(long index, long term, byte[] content) {}
