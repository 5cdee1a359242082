package io.skep.adapter.export.stream;

import static io.skep.adapter.export.stream.BlockEncoder.NEW_ORIGIN;
import static io.skep.adapter.export.stream.BlockEncoder.NEW_TIME;
import static io.skep.adapter.export.stream.BlockEncoder.NEW_TYPE;
import static io.skep.adapter.export.stream.BlockEncoder.NO_KEY;
import static io.skep.adapter.export.stream.BlockEncoder.NO_SOURCE;
import static io.skep.adapter.export.stream.BlockEncoder.VALUE_BITS;

import io.skep.adapter.export.stream.BlockEncoder.RecordType;
import java.nio.ByteBuffer;

/// Reads the records of one block, as [BlockEncoder] has written them. Records with a repeated
/// value share its array.
final class BlockDecoder {
  private final ByteBuffer from;
  private final NameCache names;
  private final RecordType[] types = new RecordType[BlockEncoder.SLOTS];
  private final RecentValues values = new RecentValues();
  private long position;
  private long source;
  private long key;
  private long timeMs;
  private long reference;
  private long batchKey;
  private String username = "";

  /// @param from the records, whose checksum matches. They must not change while they are read
  BlockDecoder(ByteBuffer from, NameCache names) {
    this.from = from;
    this.names = names;
  }

  boolean hasNext() {
    return from.hasRemaining();
  }

  StoredRecord next() {
    int flags = from.get();
    int slot = Byte.toUnsignedInt(from.get());
    if ((flags & NEW_TYPE) != 0) types[slot] = readType();
    RecordType type = types[slot];
    position += readStep();
    if ((flags & NO_SOURCE) == 0) source += readStep();
    if ((flags & NO_KEY) == 0) key += readStep();
    if ((flags & NEW_TIME) != 0) timeMs += readStep();
    if ((flags & NEW_ORIGIN) != 0) readOrigin();
    boolean isRejection = type.kind() == RecordKind.COMMAND_REJECTION;
    String rejectionType = isRejection ? names.read(from) : "";
    String reason = isRejection ? Frames.text(from) : "";
    return new StoredRecord(
        position,
        (flags & NO_SOURCE) == 0 ? source : -1,
        (flags & NO_KEY) == 0 ? key : -1,
        timeMs,
        type.kind(),
        type.valueType(),
        type.intent(),
        rejectionType,
        reason,
        type.shape(),
        (flags & VALUE_BITS) == 0 ? readValue() : values.get(flags & VALUE_BITS),
        reference,
        username,
        batchKey);
  }

  private RecordType readType() {
    RecordKind kind = RecordKind.of(from.get());
    long shape = from.getLong();
    String valueType = Frames.name(from, names);
    return new RecordType(kind, shape, valueType, Frames.name(from, names));
  }

  private void readOrigin() {
    reference = from.getLong();
    batchKey = from.getLong();
    username = names.read(from);
  }

  private byte[] readValue() {
    byte[] value = new byte[(int) readStep()];
    from.get(value);
    values.add(value);
    return value;
  }

  private long readStep() {
    long bits = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = from.get();
      bits |= (next & 0x7FL) << shift;
      if (next >= 0) return (bits >>> 1) ^ -(bits & 1);
    }
  }
}
