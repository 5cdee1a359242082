package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Table;

/// All parts of one kind by key. Element instances learn here of parts that they have, so that
/// those are stored, loaded, evicted and ended with them.
///
/// @param <P> what the parts are
public final class PartTable<P extends Part> {
  private final PartKind kind;
  private final ElementInstanceTable holders;
  private final Table<P> rows;
  private final New<P> blank;

  /// `null` if no index knows these parts.
  private final PartIndex<P> index;

  /// Creates a table of parts that are found only by their keys.
  public PartTable(PartKind kind, ElementInstanceTable holders, New<P> blank) {
    this(kind, holders, blank, null);
  }

  /// @param blank makes a part whose fields are to be read
  /// @param index for the indexes that know a part also while it is absent
  public PartTable(PartKind kind, ElementInstanceTable holders, New<P> blank, PartIndex<P> index) {
    this.kind = kind;
    this.holders = holders;
    this.rows = holders.tableOfParts();
    this.blank = blank;
    this.index = index;
    holders.register(kind, this);
  }

  /// Makes a part without its fields.
  @FunctionalInterface
  public interface New<P> {
    P of(long key, Place holder);
  }

  /// The part, or `null` if there is none.
  public P get(long key) {
    return rows.get(key);
  }

  /// How many are in memory.
  public int size() {
    return rows.size();
  }

  /// The part for changing.
  public P edit(long key) {
    return rows.edit(key);
  }

  public void begin(P part) {
    rows.insert(part.key(), holders.gain(part.elementInstanceKey(), kind, part.key()), part);
  }

  /// Removes a part.
  ///
  /// @return the part that there was
  public P end(long key) {
    P part = rows.remove(key);
    holders.lose(part.elementInstanceKey(), key);
    return part;
  }

  /// The definition or the element of its instance was exchanged.
  void move(long key, Place place) {
    rows.edit(key).move(place);
  }

  /// The event that it is about has another index.
  void move(long key, int event) {
    rows.edit(key).move(event);
  }

  void write(long key, StateWriter out) {
    out.writeLong(key).write(rows.get(key));
  }

  /// Reads a stored part into the table.
  ///
  /// @return its key
  long load(Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    rows.load(key, owner, in.read(blank.of(key, holder)));
    return key;
  }

  /// Puts a part that an earlier format stored. Its instance knows of it.
  public void load(Aggregate owner, P part) {
    rows.load(part.key(), owner, part);
  }

  void writeIndexEntry(long key, long processInstanceKey, StateWriter out) {
    if (index == null) return;
    out.writeByte(kind.number()).writeLong(key - processInstanceKey);
    index.writeIndexEntry(rows.get(key), out);
  }

  /// Reads what [#writeIndexEntry] wrote behind the kind.
  void restoreIndexEntry(long processInstanceKey, long definitionKey, StateReader in) {
    long key = processInstanceKey + in.readLong();
    index.restoreIndexEntry(key, processInstanceKey, definitionKey, in);
  }

  void forget(long key) {
    rows.forget(key);
  }
}
