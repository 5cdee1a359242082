package io.skep.adapter.export.stream;

/// A record as the record files store it, in the vocabulary of the Zeebe protocol.
///
/// @param position the place in the partition's stream, from 1; not every position has a record
/// @param sourcePosition the position of the command that caused it, or -1 if it came from outside
/// @param key the key of the entity, or -1 if it has none
/// @param valueType such as `JOB`
/// @param intent such as `COMPLETED`
/// @param rejectionType empty unless this is a rejection
/// @param rejectionReason empty unless this is a rejection
/// @param shape a hash of the value's field names in order; equal names give the same shape
/// @param value a JSON object, as [PackedJson] or as text
/// @param operationReference the client's reference for the causing command, or 0 if it has none
/// @param username the user who sent the causing command; empty if unknown
/// @param batchKey the key of the batch operation that caused it, or 0 if none did
@SuppressWarnings("ArrayRecordComponent") // A copy of the value would cost on every record.
public record StoredRecord(
    long position,
    long sourcePosition,
    long key,
    long timestampMs,
    RecordKind kind,
    String valueType,
    String intent,
    String rejectionType,
    String rejectionReason,
    long shape,
    byte[] value,
    long operationReference,
    String username,
    long batchKey) {

  /// Returns a copy with another value, which must have the same field names.
  StoredRecord withValue(byte[] other) {
    return new StoredRecord(
        position,
        sourcePosition,
        key,
        timestampMs,
        kind,
        valueType,
        intent,
        rejectionType,
        rejectionReason,
        shape,
        other,
        operationReference,
        username,
        batchKey);
  }
}
