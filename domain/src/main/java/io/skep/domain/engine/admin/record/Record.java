package io.skep.domain.engine.admin.record;

import io.skep.domain.engine.Rejection;

/// A command, an event or a rejection in the partition's record stream, as exporters see it.
///
/// @param position its place in the stream, from 1
/// @param sourcePosition of the command that caused it, -1 if it came from outside
/// @param key of the entity, -1 if it has none
/// @param content the command or event
/// @param rejection why it was refused, or `null` if it was not
/// @param origin of the command that caused it
/// @param context of an event in a process instance, else `null`
public record Record(
    long position,
    long sourcePosition,
    long key,
    long timestampMs,
    Object content,
    Rejection rejection,
    RecordOrigin origin,
    RecordContext context) {

  /// A record of a command, or of an event that is in no process instance.
  public Record(
      long position,
      long sourcePosition,
      long key,
      long timestampMs,
      Object content,
      Rejection rejection,
      RecordOrigin origin) {
    this(position, sourcePosition, key, timestampMs, content, rejection, origin, null);
  }

  /// What the client has called the command that caused it, 0 if nothing.
  public long operationReference() {
    return origin.operationReference();
  }

  /// The same with more to tell.
  Record in(RecordContext context) {
    return new Record(
        position, sourcePosition, key, timestampMs, content, rejection, origin, context);
  }
}
