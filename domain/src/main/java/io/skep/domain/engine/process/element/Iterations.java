package io.skep.domain.engine.process.element;

/// The progress of a multi-instance body or an ad-hoc sub-process. Immutable.
///
/// @param size how many items there were at the start
/// @param started how many activities have started
/// @param completed how many of them have completed, or are about to
/// @param ends whether the completion condition was true
/// @param items the items as JSON while some of them have not been started, else `null`
/// @param nextAt the offset in `items` at which the previous item ends
/// @param terminated how many activities were terminated while the others continued
/// @param readsAgain whether a sequential loop evaluates its list again for each item, as loops do
///   that began with [io.skep.domain.engine.Replayed#REREAD_INPUT_COLLECTION]
@SuppressWarnings("ArrayRecordComponent") // never compared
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
    // A seventh number distinguishes a loop that has used up its items from one that kept none.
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
