package io.skep.adapter.history.store.copy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.skep.adapter.history.store.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Precedes each file in a copy of a history that has segments, as a piece of its own. A history
/// without segments is sent as the bare live file, which brokers of all releases understand.
///
/// @param name of a segment's file, empty for the live file
/// @param bytes the file's length; 0 only in [#END]
public record FileHeader(String name, long bytes) {
  /// Follows the last file.
  static final FileHeader END = new FileHeader("", 0);

  private static final byte[] MAGIC = "SKEPSEG1".getBytes(US_ASCII);
  private static final int NAME_AT = MAGIC.length + Long.BYTES;

  public byte[] toBytes() {
    byte[] text = name.getBytes(US_ASCII);
    return ByteBuffer.allocate(NAME_AT + text.length).put(MAGIC).putLong(bytes).put(text).array();
  }

  static boolean begins(byte[] piece) {
    return piece.length >= NAME_AT && Arrays.equals(piece, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
  }

  /// @throws IOException if the piece is no header, or its name is not that of a segment
  static FileHeader read(byte[] piece) throws IOException {
    if (begins(piece)) {
      String name = new String(piece, NAME_AT, piece.length - NAME_AT, US_ASCII);
      long bytes = ByteBuffer.wrap(piece).getLong(MAGIC.length);
      if (name.isEmpty() ? bytes >= 0 : bytes > 0 && SegmentFiles.isName(name))
        return new FileHeader(name, bytes);
    }
    throw new IOException("the copy has no valid header where a file begins");
  }
}
