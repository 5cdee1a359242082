package io.skep.adapter.history.store.run;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The rows of a run that a newer version hides, or that were removed. A copy shares the pages of
/// this bitmap until either changes them, so publishing a change costs little.
final class DeadRows {
  private static final int PAGE_BITS = 12;
  private static final int WORD_BITS = 6;
  private static final int PAGE_WORDS = 1 << (PAGE_BITS - WORD_BITS);
  private static final long[] EMPTY = new long[PAGE_WORDS];

  private final long[][] pages;

  /// The pages that no copy shares.
  private final BitSet own = new BitSet();

  private int count;

  DeadRows(int rows) {
    this(new long[(rows >>> PAGE_BITS) + 1][], 0);
    Arrays.fill(pages, EMPTY);
  }

  private DeadRows(long[][] pages, int count) {
    this.pages = pages;
    this.count = count;
  }

  /// Writes nothing to a bitmap that was not changed since its last copy, so threads can share
  /// that.
  DeadRows copy() {
    if (!own.isEmpty()) own.clear();
    return new DeadRows(pages.clone(), count);
  }

  int count() {
    return count;
  }

  boolean has(int row) {
    return (word(row >>> WORD_BITS) & 1L << row) != 0;
  }

  private long word(int index) {
    return pages[index / PAGE_WORDS][index % PAGE_WORDS];
  }

  void add(int row) {
    if (has(row)) return;
    int page = row >>> PAGE_BITS;
    if (!own.get(page)) pages[page] = pages[page].clone();
    own.set(page);
    pages[page][(row >>> WORD_BITS) % PAGE_WORDS] |= 1L << row;
    count++;
  }

  /// Passes on the dead rows in a range, in rising order.
  ///
  /// @param to exclusive
  /// @param known rows to leave out, `null` for none
  void each(int from, int to, @Nullable DeadRows known, IntConsumer rows) {
    if (count == 0) return;
    for (int index = from >>> WORD_BITS; index << WORD_BITS < to; index++) {
      for (long left = word(index) & (known == null ? -1 : ~known.word(index));
          left != 0;
          left &= left - 1) {
        int row = index << WORD_BITS | Long.numberOfTrailingZeros(left);
        if (row >= from && row < to) rows.accept(row);
      }
    }
  }
}
