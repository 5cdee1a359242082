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
/// intent are one byte each: their number in [Words], or 255 followed by the text. Only earlier
/// releases write such packed frames.
///
/// If the first byte is 4, the frame is a block: the position is that of its last record, and the
/// records of a [BlockEncoder] follow.
final class Frames {
  static final int HEAD_BYTES = 8;

  /// The size of a frame's first byte and position.
  private static final int START_BYTES = 1 + Long.BYTES;

  /// The maximum size without texts and value: the first byte, the numbers and the lengths.
  private static final int MOST_FIXED_BYTES = 1 + 7 * Long.BYTES + 5 * Integer.BYTES;

  /// The size in bytes at which a block ends. A reader decodes a block from its start.
  private static final int BLOCK_BYTES = 32 << 10;

  private static final int NO_BLOCK = -1;

  private static final int MARK = 3;
  private static final int BLOCK = 4;
  private static final int PACKED = 8;
  private static final int REFERENCED = 16;
  private static final int ATTRIBUTED = 32;
  private static final int BATCHED = 64;
  private static final int NO_WORD = 255;

  /// The maximum frame size, which exceeds the record of the largest command.
  static final int MAX_BYTES = 1 << 30;

  private final CRC32C crc = new CRC32C();
  private final BlockEncoder block = new BlockEncoder();
  private ByteBuffer buffer = ByteBuffer.allocate(1 << 16);

  /// The offset of the block to which records are being added.
  private int blockStart = NO_BLOCK;

  /// What has been appended since the last [#clear]. Later records go into a new block.
  ByteBuffer written() {
    endBlock();
    return buffer.duplicate().flip();
  }

  int bytes() {
    return buffer.position();
  }

  void clear() {
    buffer.clear();
    blockStart = NO_BLOCK;
  }

  /// Appends a record to the current block, or begins one.
  void appendToBlock(StoredRecord record) {
    if (blockStart == NO_BLOCK) {
      blockStart = begin(START_BYTES);
      buffer.put((byte) BLOCK).putLong(0);
      block.beginBlock();
    }
    makeRoom(BlockEncoder.MOST_FIXED_BYTES + mostTextBytes(record) + record.value().length);
    block.encode(record, buffer);
    if (buffer.position() - blockStart >= BLOCK_BYTES) endBlock();
  }

  private void endBlock() {
    if (blockStart == NO_BLOCK) return;
    buffer.putLong(blockStart + HEAD_BYTES + 1, block.position());
    end(blockStart);
    blockStart = NO_BLOCK;
  }

  /// Appends a record as a frame of its own with the value as text, as replicas send it.
  void append(StoredRecord record) {
    byte[] value = PackedJson.text(record.value());
    boolean isReferenced = record.operationReference() != 0;
    boolean isBatched = record.batchKey() != 0;
    boolean isAttributed = !record.username().isEmpty();
    int more =
        (isReferenced ? REFERENCED : 0)
            + (isAttributed ? ATTRIBUTED : 0)
            + (isBatched ? BATCHED : 0);
    int start = begin(MOST_FIXED_BYTES + mostTextBytes(record) + value.length);
    buffer
        .put((byte) (record.kind().number() + more))
        .putLong(record.position())
        .putLong(record.sourcePosition())
        .putLong(record.key())
        .putLong(record.timestampMs())
        .putLong(record.shape());
    if (isReferenced) buffer.putLong(record.operationReference());
    if (isBatched) buffer.putLong(record.batchKey());
    if (isAttributed) putText(record.username(), buffer);
    putText(record.valueType(), buffer);
    putText(record.intent(), buffer);
    if (record.kind() == RecordKind.COMMAND_REJECTION) {
      putText(record.rejectionType(), buffer);
      putText(record.rejectionReason(), buffer);
    }
    buffer.put(value);
    end(start);
  }

  /// No `char` takes more than three bytes in UTF-8.
  private static int mostTextBytes(StoredRecord record) {
    int chars =
        record.username().length()
            + record.valueType().length()
            + record.intent().length()
            + record.rejectionType().length()
            + record.rejectionReason().length();
    return 3 * chars;
  }

  /// Appends a mark, which states that there are no further records up to this position.
  void appendMark(long position) {
    int start = begin(START_BYTES);
    buffer.put((byte) MARK).putLong(position);
    end(start);
  }

  private int begin(int mostBytes) {
    endBlock();
    makeRoom(HEAD_BYTES + mostBytes);
    int start = buffer.position();
    buffer.position(start + HEAD_BYTES);
    return start;
  }

  private void makeRoom(int bytes) {
    if (buffer.remaining() >= bytes) return;
    int size = Math.max(buffer.capacity() * 2, buffer.position() + bytes);
    buffer = ByteBuffer.allocate(size).put(buffer.flip());
  }

  private void end(int start) {
    int from = start + HEAD_BYTES;
    int length = buffer.position() - from;
    buffer.putInt(start, length).putInt(start + 4, checksum(buffer, from, length));
  }

  static void putText(String text, ByteBuffer to) {
    byte[] bytes = text.getBytes(UTF_8);
    to.putInt(bytes.length).put(bytes);
  }

  /// Writes a value type or an intent in its packed form.
  static void putName(String name, ByteBuffer to) {
    int word = Words.numberOf(name);
    to.put((byte) (word == Words.NONE ? NO_WORD : word));
    if (word == Words.NONE) putText(name, to);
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

  static boolean isBlock(ByteBuffer from) {
    return from.get(from.position() + HEAD_BYTES) == BLOCK;
  }

  /// Advances past the block at the buffer's position, and returns a view of its records.
  static BlockDecoder readBlock(ByteBuffer from, int frameBytes, NameCache names) {
    int skipped = HEAD_BYTES + START_BYTES;
    ByteBuffer records = from.slice(from.position() + skipped, frameBytes - skipped);
    from.position(from.position() + frameBytes);
    return new BlockDecoder(records, names);
  }

  /// Reads the single record at the buffer's position, and advances past its frame.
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
    String valueType = isPacked ? name(from, names) : names.read(from);
    String intent = isPacked ? name(from, names) : names.read(from);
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

  /// Reads what [#putName] has written.
  static String name(ByteBuffer from, NameCache names) {
    int word = Byte.toUnsignedInt(from.get());
    return word == NO_WORD ? names.read(from) : Words.of(word);
  }

  static String text(ByteBuffer from) {
    byte[] text = new byte[from.getInt()];
    from.get(text);
    return new String(text, UTF_8);
  }
}
