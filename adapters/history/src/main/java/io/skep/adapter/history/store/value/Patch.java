package io.skep.adapter.history.store.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Restores a text from a chain of [Difference]s, newest first. It tracks which ranges the text
/// still lacks, so it copies each byte once and builds none of the texts in between.
final class Patch {
  private final byte[] text;
  private List<Gap> gaps;

  /// A range of the text that is at `offset` in the next older text.
  private record Gap(int at, int offset, int length) {}

  /// A piece of a difference that starts at `start` in its text.
  private record Piece(int start, int length, boolean isCopy, int offset) {}

  /// Starts with the difference that describes the wanted text.
  Patch(Difference newest) {
    text = new byte[new Pieces(newest.bytes()).length];
    gaps = List.of(new Gap(0, 0, text.length));
    apply(newest);
  }

  /// Applies the difference that describes the base of the previous one.
  void apply(Difference difference) {
    byte[] cell = difference.bytes();
    List<Piece> pieces = pieces(cell);
    int[] starts = pieces.stream().mapToInt(Piece::start).toArray();
    var left = new ArrayList<Gap>();
    for (Gap gap : gaps) {
      int found = Arrays.binarySearch(starts, gap.offset);
      int i = found >= 0 ? found : -found - 2;
      for (int done = 0; done < gap.length; i++) {
        Piece piece = pieces.get(i);
        int skipped = gap.offset + done - piece.start;
        int length = Math.min(gap.length - done, piece.length - skipped);
        if (piece.isCopy) left.add(new Gap(gap.at + done, piece.offset + skipped, length));
        else System.arraycopy(cell, piece.offset + skipped, text, gap.at + done, length);
        done += length;
      }
    }
    gaps = left;
  }

  private static List<Piece> pieces(byte[] cell) {
    var pieces = new ArrayList<Piece>();
    var difference = new Pieces(cell);
    for (int start = 0; difference.next(); start += difference.pieceLength)
      pieces.add(
          new Piece(start, difference.pieceLength, difference.isCopy, difference.pieceOffset));
    return pieces;
  }

  /// Returns the text, given the whole text at the end of the chain.
  byte[] finish(byte[] base) {
    for (Gap gap : gaps) System.arraycopy(base, gap.offset, text, gap.at, gap.length);
    return text;
  }
}
