package io.skep.domain.engine.process.element;

/// The progress of a multi-instance body or an ad-hoc sub-process. Immutable. Never changes.
///
/// @param size how many items there were at the start
/// @param started how many activities have begun
/// @param completed how many of them have completed, or are about to
/// @param ends whether the completion condition has held
/// @param items the items as JSON while some of them wait for their activity, else `null`
/// @param nextAt where the item before the next one ends in that
/// @param terminated how many activities were terminated while the others went on
/// @param readsAgain whether a sequence reads its list for each item, as those do that began before
///   [io.skep.domain.engine.Feature#KEPT_INPUT_COLLECTION]
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record Iterations(
    int size,
    int started,
    int completed,
    boolean ends,
    byte[] items,
    int nextAt,
    int terminated,
    boolean readsAgain) {

  static Iterations of(int size, byte[] items) {
    return new Iterations(size, 0, 0, false, size == 0 ? null : items, 0, 0, items == null);
  }

  Iterations withStarted(int nextItemAt) {
    boolean isLast = started + 1 >= size;
    return new Iterations(
        size,
        started + 1,
        completed,
        ends,
        isLast ? null : items,
        nextItemAt,
        terminated,
        readsAgain);
  }

  Iterations withCompleted(boolean last) {
    return new Iterations(
        size, started, completed + 1, ends || last, items, nextAt, terminated, readsAgain);
  }

  Iterations withTerminated() {
    return new Iterations(
        size, started, completed, ends, items, nextAt, terminated + 1, readsAgain);
  }

  long[] numbers() {
    // Without items, a seventh number tells a sequence that has used up its own.
    if (!readsAgain && items == null)
      return new long[] {size, started, completed, ends ? 1 : 0, nextAt, terminated, 0};
    return terminated == 0
        ? new long[] {size, started, completed, ends ? 1 : 0, nextAt}
        : new long[] {size, started, completed, ends ? 1 : 0, nextAt, terminated};
  }

  /// @param stored as from [#numbers]
  static Iterations of(long[] stored, byte[] items) {
    return new Iterations(
        (int) stored[0],
        (int) stored[1],
        (int) stored[2],
        stored[3] != 0,
        items,
        (int) stored[4],
        stored.length > 5 ? (int) stored[5] : 0,
        items == null && stored.length < 7);
  }
}
