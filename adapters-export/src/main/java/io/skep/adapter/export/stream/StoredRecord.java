package io.skep.adapter.export.stream;

/// A record as files keep it, in the vocabulary of the Zeebe protocol.
///
/// @param position its place in the partition's stream, from 1; not every position has a record
/// @param sourcePosition of the command that caused it, -1 if it came from outside
/// @param key of the entity, -1 if it has none
/// @param valueType such as `JOB`
/// @param intent such as `COMPLETED`
/// @param rejectionType empty if it is no rejection
/// @param rejectionReason empty if it is no rejection
/// @param shape a hash of the names in the value, in their order: the same names, the same shape
/// @param value a JSON object, as [PackedJson] or as text
/// @param operationReference what the client has called the command that caused it, 0 if nothing
/// @param username who has asked for the command that caused it, empty if that is not known
/// @param batchKey of the batch operation whose item has caused it, 0 if none has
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

  /// The same with its value as text, which every version reads.
  StoredRecord unpacked() {
    return withValue(PackedJson.text(value));
  }

  /// The same with another value, whose names are the same.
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
