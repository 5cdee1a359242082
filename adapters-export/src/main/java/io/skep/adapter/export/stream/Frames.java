package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Encodes and decodes the frames in which files store records. Numbers are big-endian:
///
///     int    length of what follows the checksum
///     int    CRC-32C of it
///     byte   0 event, 1 command, 2 rejection; 3 a mark: nothing else up to this position
///     long   position
///     long   source position, key, time in epoch milliseconds, shape     (not in a mark)
///     long   operation reference                           (if 16 is added to the first byte)
///     long   key of the batch operation                    (if 64 is added to the first byte)
///     text   username                                      (if 32 is added to the first byte)
///     text   value type, intent; of a rejection also type and reason     (length as int, UTF-8)
///     bytes  the value, up to the end of the frame
///
/// If 8 is added to the first byte, the value is [PackedJson] instead of text, and value type and
/// intent are one byte each: their number in [Words], or 255 followed by the text.
final class Frames {
  static final int HEAD_BYTES = 8;

  /// The maximum size without texts and value: three single bytes, the numbers and the lengths.
  private static final int MOST_FIXED_BYTES = 3 + 7 * Long.BYTES + 5 * Integer.BYTES;

  private static final int MARK = 3;
  private static final int PACKED = 8;
  private static final int REFERENCED = 16;
  private static final int ATTRIBUTED = 32;
  private static final int BATCHED = 64;
  private static final int NO_WORD = 255;

  /// The maximum frame size, which exceeds the record of the largest command.
  static final int MAX_BYTES = 1 << 30;

  private final CRC32C crc = new CRC32C();
  private ByteBuffer buffer = ByteBuffer.allocate(1 << 16);

  /// What has been appended since the last [#clear].
  ByteBuffer written() {
    return buffer.duplicate().flip();
  }

  int bytes() {
    return buffer.position();
  }

  void clear() {
    buffer.clear();
  }

  void append(StoredRecord record) {
    boolean isPacked = PackedJson.isPacked(record.value());
    boolean isReferenced = record.operationReference() != 0;
    boolean isBatched = record.batchKey() != 0;
    boolean isAttributed = !record.username().isEmpty();
    int more =
        (isPacked ? PACKED : 0)
            + (isReferenced ? REFERENCED : 0)
            + (isAttributed ? ATTRIBUTED : 0)
            + (isBatched ? BATCHED : 0);
    int start = begin(mostBytes(record));
    buffer
        .put((byte) (record.kind().number() + more))
        .putLong(record.position())
        .putLong(record.sourcePosition())
        .putLong(record.key())
        .putLong(record.timestampMs())
        .putLong(record.shape());
    if (isReferenced) buffer.putLong(record.operationReference());
    if (isBatched) buffer.putLong(record.batchKey());
    if (isAttributed) put(record.username());
    putName(record.valueType(), isPacked);
    putName(record.intent(), isPacked);
    if (record.kind() == RecordKind.COMMAND_REJECTION) {
      put(record.rejectionType());
      put(record.rejectionReason());
    }
    buffer.put(record.value());
    end(start);
  }

  /// No `char` takes more than three bytes in UTF-8.
  private static int mostBytes(StoredRecord record) {
    int chars =
        record.username().length()
            + record.valueType().length()
            + record.intent().length()
            + record.rejectionType().length()
            + record.rejectionReason().length();
    return MOST_FIXED_BYTES + 3 * chars + record.value().length;
  }

  /// Appends a mark, which states that there are no further records up to this position.
  void appendMark(long position) {
    int start = begin(1 + Long.BYTES);
    buffer.put((byte) MARK).putLong(position);
    end(start);
  }

  private int begin(int mostBytes) {
    int start = buffer.position();
    if (buffer.remaining() < HEAD_BYTES + mostBytes) {
      int size = Math.max(buffer.capacity() * 2, start + HEAD_BYTES + mostBytes);
      buffer = ByteBuffer.allocate(size).put(buffer.flip());
    }
    buffer.position(start + HEAD_BYTES);
    return start;
  }

  private void end(int start) {
    int from = start + HEAD_BYTES;
    int length = buffer.position() - from;
    buffer.putInt(start, length).putInt(start + 4, checksum(buffer, from, length));
  }

  private void put(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    buffer.putInt(bytes.length).put(bytes);
  }

  private void putName(String name, boolean isPacked) {
    int word = isPacked ? Words.numberOf(name) : Words.NONE;
    if (isPacked) buffer.put((byte) (word == Words.NONE ? NO_WORD : word));
    if (word == Words.NONE) put(name);
  }

  private int checksum(ByteBuffer bytes, int from, int length) {
    crc.reset();
    crc.update(bytes.array(), bytes.arrayOffset() + from, length);
    return (int) crc.getValue();
  }

  /// The length of the frame at the buffer's position, or -1 if its head is incomplete or invalid.
  static int frameBytes(ByteBuffer from) {
    if (from.remaining() < HEAD_BYTES) return -1;
    int length = from.getInt(from.position());
    return length > Long.BYTES && length <= MAX_BYTES - HEAD_BYTES ? HEAD_BYTES + length : -1;
  }

  /// Whether the checksum of the frame at the buffer's position matches. The frame must be
  /// complete.
  boolean isWhole(ByteBuffer from, int frameBytes) {
    int start = from.position();
    return from.getInt(start + 4) == checksum(from, start + HEAD_BYTES, frameBytes - HEAD_BYTES);
  }

  static long position(ByteBuffer from) {
    return from.getLong(from.position() + HEAD_BYTES + 1);
  }

  static boolean isMark(ByteBuffer from) {
    return from.get(from.position() + HEAD_BYTES) == MARK;
  }

  /// Reads the record at the buffer's position, and advances past its frame.
  static StoredRecord read(ByteBuffer from, int frameBytes, NameCache names) {
    int end = from.position() + frameBytes;
    from.position(from.position() + HEAD_BYTES);
    int first = from.get();
    RecordKind kind = RecordKind.of(first % PACKED);
    long position = from.getLong();
    long source = from.getLong();
    long key = from.getLong();
    long timestamp = from.getLong();
    long shape = from.getLong();
    long reference = (first & REFERENCED) == 0 ? 0 : from.getLong();
    long batchKey = (first & BATCHED) == 0 ? 0 : from.getLong();
    String username = (first & ATTRIBUTED) == 0 ? "" : names.read(from);
    boolean isPacked = (first & PACKED) != 0;
    String valueType = name(from, isPacked, names);
    String intent = name(from, isPacked, names);
    boolean isRejection = kind == RecordKind.COMMAND_REJECTION;
    String rejectionType = isRejection ? names.read(from) : "";
    String reason = isRejection ? text(from) : "";
    byte[] value = new byte[end - from.position()];
    from.get(value);
    return new StoredRecord(
        position,
        source,
        key,
        timestamp,
        kind,
        valueType,
        intent,
        rejectionType,
        reason,
        shape,
        value,
        reference,
        username,
        batchKey);
  }

  private static String name(ByteBuffer from, boolean isPacked, NameCache names) {
    int word = isPacked ? Byte.toUnsignedInt(from.get()) : NO_WORD;
    return word == NO_WORD ? names.read(from) : Words.of(word);
  }

  private static String text(ByteBuffer from) {
    byte[] text = new byte[from.getInt()];
    from.get(text);
    return new String(text, UTF_8);
  }
}
