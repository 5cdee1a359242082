package io.skep.adapter.export.stream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Encodes the records of a block, each by its difference from those before it. A record is:
///
///     byte     flags; the lowest two bits are 0, or n if its value is the nth latest one written
///     byte     the slot of its type
///     type     its kind as a byte, shape as a long, value type and intent  (if NEW_TYPE)
///     step     position
///     step     source position                                             (unless NO_SOURCE)
///     step     key                                                         (unless NO_KEY)
///     step     time in epoch milliseconds                                  (if NEW_TIME)
///     origin   operation reference and batch key as longs, username        (if NEW_ORIGIN)
///     texts    the type and reason of a rejection
///     value    its length as a step from 0, and its bytes                  (unless it is repeated)
///
/// A step is the difference from the field's previous value in the block, or from 0, as a zigzag
/// varint. Texts and names are those of packed [Frames]. [BlockDecoder] reads the records.
final class BlockEncoder {
  static final int VALUE_BITS = 3;
  static final int NEW_TYPE = 4;
  static final int NO_SOURCE = 8;
  static final int NO_KEY = 16;
  static final int NEW_TIME = 32;
  static final int NEW_ORIGIN = 64;
  static final int SLOTS = 256;

  /// The maximum size without texts and value: five single bytes, three longs, five steps and five
  /// lengths of texts.
  static final int MOST_FIXED_BYTES = 5 + 3 * Long.BYTES + 5 * 10 + 5 * Integer.BYTES;

  private final @Nullable RecordType[] types = new RecordType[SLOTS];
  private final RecentValues values = new RecentValues();
  private long position;
  private long source;
  private long key;
  private long timeMs;
  private long reference;
  private long batchKey;
  private String username = "";

  /// What many records of a block have in common.
  record RecordType(RecordKind kind, long shape, String valueType, String intent) {
    boolean describes(StoredRecord record) {
      return shape == record.shape()
          && kind == record.kind()
          && intent.equals(record.intent())
          && valueType.equals(record.valueType());
    }
  }

  /// Forgets the earlier records, so that each block can be read by itself.
  void beginBlock() {
    Arrays.fill(types, null);
    values.clear();
    position = 0;
    source = 0;
    key = 0;
    timeMs = 0;
    reference = 0;
    batchKey = 0;
    username = "";
  }

  /// The position of the block's last record.
  long position() {
    return position;
  }

  /// Appends a record to a buffer that has room for it.
  void encode(StoredRecord record, ByteBuffer to) {
    int slot = slotOf(record);
    RecordType known = types[slot];
    int flags =
        values.ageOf(record.value())
            | (known != null && known.describes(record) ? 0 : NEW_TYPE)
            | (record.sourcePosition() == -1 ? NO_SOURCE : 0)
            | (record.key() == -1 ? NO_KEY : 0)
            | (record.timestampMs() == timeMs ? 0 : NEW_TIME)
            | (hasSameOrigin(record) ? 0 : NEW_ORIGIN);
    to.put((byte) flags).put((byte) slot);
    if ((flags & NEW_TYPE) != 0) putType(record, slot, to);
    position = putStep(position, record.position(), to);
    if ((flags & NO_SOURCE) == 0) source = putStep(source, record.sourcePosition(), to);
    if ((flags & NO_KEY) == 0) key = putStep(key, record.key(), to);
    if ((flags & NEW_TIME) != 0) timeMs = putStep(timeMs, record.timestampMs(), to);
    if ((flags & NEW_ORIGIN) != 0) putOrigin(record, to);
    if (record.kind() == RecordKind.COMMAND_REJECTION) {
      Frames.putText(record.rejectionType(), to);
      Frames.putText(record.rejectionReason(), to);
    }
    if ((flags & VALUE_BITS) != 0) return;
    putStep(0, record.value().length, to);
    to.put(record.value());
    values.add(record.value());
  }

  /// Any slot is valid: two types with the same slot only cost their repeated definitions.
  private static int slotOf(StoredRecord record) {
    long hash = (record.shape() + record.intent().hashCode()) * 0x9E37_79B9_7F4A_7C15L;
    return (int) (hash >>> 56);
  }

  private boolean hasSameOrigin(StoredRecord record) {
    return record.operationReference() == reference
        && record.batchKey() == batchKey
        && record.username().equals(username);
  }

  private void putType(StoredRecord record, int slot, ByteBuffer to) {
    types[slot] =
        new RecordType(record.kind(), record.shape(), record.valueType(), record.intent());
    to.put((byte) record.kind().number()).putLong(record.shape());
    Frames.putName(record.valueType(), to);
    Frames.putName(record.intent(), to);
  }

  private void putOrigin(StoredRecord record, ByteBuffer to) {
    reference = record.operationReference();
    batchKey = record.batchKey();
    username = record.username();
    Frames.putText(username, to.putLong(reference).putLong(batchKey));
  }

  /// @return `next`
  private static long putStep(long previous, long next, ByteBuffer to) {
    long step = next - previous;
    long rest = (step << 1) ^ (step >> 63);
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) to.put((byte) (rest | 0x80));
    to.put((byte) rest);
    return next;
  }
}
