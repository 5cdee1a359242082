package io.skep.adapter.history.store.value;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;

/// Reads the stored form of a [Difference] piece by piece, and has the methods that write it.
///
/// The form starts with the distance from the row's ID to that of its base, in decimal digits and
/// followed by a space. Variable-length numbers follow: the ordinal (see [FormerValues]) and the
/// length of the text. Each piece starts with twice its length, plus 1 for a copy. A copy continues
/// with its offset in the base, and a literal with its bytes.
final class Pieces {
  private final byte[] cell;
  private int at;

  final long distance;
  final int ordinal;

  /// The length of the text in bytes.
  final int length;

  /// The current piece: its length, and its offset in the base or, for a literal, in the cell.
  boolean isCopy;

  int pieceLength;
  int pieceOffset;

  Pieces(byte[] cell) {
    this.cell = cell;
    long digits = 0;
    for (; cell[at] != ' '; at++) digits = 10 * digits + cell[at] - '0';
    at++;
    distance = digits;
    ordinal = number();
    length = number();
  }

  /// Advances to the next piece, and returns whether there is one.
  boolean next() {
    if (at == cell.length) return false;
    int head = number();
    isCopy = (head & 1) == 1;
    pieceLength = head >>> 1;
    pieceOffset = isCopy ? number() : at;
    if (!isCopy) at += pieceLength;
    return true;
  }

  private int number() {
    int number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = cell[at++];
      number |= (next & 0x7f) << shift;
      if (next >= 0) return number;
    }
  }

  static void writeHeader(ByteArrayOutputStream out, long distance, int ordinal, int length) {
    out.writeBytes((distance + " ").getBytes(US_ASCII));
    write(out, ordinal);
    write(out, length);
  }

  static void writeCopy(ByteArrayOutputStream out, int offset, int length) {
    if (length == 0) return;
    write(out, length << 1 | 1);
    write(out, offset);
  }

  static void writeLiteral(ByteArrayOutputStream out, byte[] text, int from, int to) {
    if (from == to) return;
    write(out, (to - from) << 1);
    out.write(text, from, to - from);
  }

  private static void write(ByteArrayOutputStream out, int number) {
    int left = number;
    for (; (left & ~0x7f) != 0; left >>>= 7) out.write((left & 0x7f) | 0x80);
    out.write(left);
  }
}
