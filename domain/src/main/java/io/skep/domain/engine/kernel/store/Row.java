package io.skep.domain.engine.kernel.store;

/// Something a [Table] holds. It may be changed only in the turn that made it; later turns copy it
/// first. So what a turn did can be taken back.
public abstract class Row implements Cloneable {
  /// The turn that made this copy, 0 if it was read. Kept by the table.
  long turn;

  /// What it is a part of, `null` if nothing. Kept by the table.
  Aggregate owner;

  /// What [#weigh] gave last, and its owner counts. Kept by the table.
  int weight;

  /// Whether it may have changed since. Kept by the table.
  boolean isUnweighed;

  /// The [Weight] of a row of a process instance, in bytes. It is asked for after each change.
  protected long weigh() {
    return 0;
  }

  /// A copy that can be changed without changing this one. Rows with parts that are changed in
  /// place have to copy those as well.
  protected Row copy() {
    try {
      return (Row) clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  public Aggregate owner() {
    return owner;
  }
}
