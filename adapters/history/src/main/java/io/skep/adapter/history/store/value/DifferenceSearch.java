package io.skep.adapter.history.store.value;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Computes a [Difference], in time that is proportional to the two texts. It copies their common
/// start and end, and looks up blocks of the base in the rest by a rolling hash.

final class DifferenceSearch {
  private static final int BLOCK = 32;
  private static final int FACTOR = 0x01000193;

  /// What the byte that leaves a block has been multiplied by.
  private static final int LEAVING = power();

  /// JSON repeats its names, so a block that occurs twice probably belongs to another item. It is
  /// used only after this many bytes without a unique one.
  private static final int PATIENCE = 1_024;

  private final byte[] base;
  private final byte[] text;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /// The text before this offset is written.
  private int written;

  private DifferenceSearch(byte[] base, byte[] text) {
    this.base = base;
    this.text = text;
  }

  /// Returns the stored form of a difference, or `null` if it would not save half of the text.
  ///
  /// @param distance from the ID of the text's row to that of the base, 1 or more
  static byte @Nullable [] between(byte[] base, byte[] text, long distance, int ordinal) {
    var search = new DifferenceSearch(base, text);
    Pieces.writeHeader(search.out, distance, ordinal, text.length);
    return search.run() ? search.out.toByteArray() : null;
  }

  private boolean run() {
    int start = same(0, 0, text.length);
    int end = sameBefore(base.length, text.length, Math.min(base.length, text.length) - start);
    copy(0, 0, start);
    if (!copyBlocks(start, base.length - end, text.length - end)) return false;
    if (isTooLong(text.length - end)) return false;
    copy(base.length - end, text.length - end, end);
    return out.size() <= text.length / 2;
  }

  private boolean isTooLong(int offset) {
    return out.size() + offset - written > text.length / 2;
  }

  /// Covers the text from `start` on with blocks of the base, and returns `false` if it gives up.
  private boolean copyBlocks(int start, int baseEnd, int textEnd) {
    if (baseEnd - start < BLOCK || textEnd - start < BLOCK) return true;
    int[] blocks = index(start, baseEnd);
    int hash = 0;
    for (int at = start; at + BLOCK <= textEnd; ) {
      hash =
          at == written
              ? hash(text, at)
              : hash * FACTOR + text[at + BLOCK - 1] - text[at - 1] * LEAVING;
      int entry = blocks[slot(hash, blocks)];
      int from = Math.abs(entry) - 1;
      boolean isCandidate = entry > 0 || (entry < 0 && at - written >= PATIENCE);
      int length = isCandidate ? same(from, at, textEnd) : 0;
      if (length < BLOCK) {
        // A later match may still reach back over the bytes that were skipped.
        if (isTooLong(++at - 2 * PATIENCE)) return false;
        continue;
      }
      int before = sameBefore(from, at, Math.min(from, at - written));
      copy(from - before, at - before, before + length);
      at = written;
    }
    return true;
  }

  /// A hash table of the base's blocks: an offset plus 1, negated if several share the slot.
  private int[] index(int from, int to) {
    var blocks = new int[4 * Integer.highestOneBit((to - from) / BLOCK)];
    for (int at = from; at + BLOCK <= to; at += BLOCK) {
      int slot = slot(hash(base, at), blocks);
      blocks[slot] = blocks[slot] == 0 ? at + 1 : -Math.abs(blocks[slot]);
    }
    return blocks;
  }

  private static int slot(int hash, int[] blocks) {
    return (hash * 0x9e3779b1) >>> Integer.numberOfLeadingZeros(blocks.length - 1);
  }

  private static int hash(byte[] bytes, int from) {
    int hash = 0;
    for (int i = from; i < from + BLOCK; i++) hash = hash * FACTOR + bytes[i];
    return hash;
  }

  private static int power() {
    int power = 1;
    for (int i = 0; i < BLOCK; i++) power *= FACTOR;
    return power;
  }

  /// The number of equal bytes from two offsets on.
  private int same(int inBase, int inText, int textEnd) {
    int mismatch = Arrays.mismatch(base, inBase, base.length, text, inText, textEnd);
    return mismatch < 0 ? textEnd - inText : mismatch;
  }

  /// The number of equal bytes before two offsets, up to `most`.
  private int sameBefore(int inBase, int inText, int most) {
    int count = 0;
    while (count < most && base[inBase - count - 1] == text[inText - count - 1]) count++;
    return count;
  }

  /// Writes a copy, after a literal with the bytes that were skipped.
  private void copy(int inBase, int inText, int length) {
    Pieces.writeLiteral(out, text, written, inText);
    Pieces.writeCopy(out, inBase, length);
    written = inText + length;
  }
}
