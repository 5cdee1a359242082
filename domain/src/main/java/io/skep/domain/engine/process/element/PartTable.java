package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Table;

/// All parts of one kind, by key. The table registers each part with its element instance, so that
/// the part is stored, loaded, evicted and ended with that instance.
///
/// @param <P> the type of the parts
public final class PartTable<P extends Part> {
  private final PartKind kind;
  private final ElementInstanceTable holders;
  private final Table<P> rows;
  private final New<P> blank;

  /// `null` if these parts are not indexed.
  private final PartIndex<P> index;

  /// Creates a table of parts that are found only by their keys.
  public PartTable(PartKind kind, ElementInstanceTable holders, New<P> blank) {
    this(kind, holders, blank, null);
  }

  /// Creates a table of parts that are also indexed.
  ///
  /// @param blank creates an empty part, into which stored fields are read
  /// @param index maintains the indexes that also cover evicted parts
  public PartTable(PartKind kind, ElementInstanceTable holders, New<P> blank, PartIndex<P> index) {
    this.kind = kind;
    this.holders = holders;
    this.rows = holders.tableOfParts();
    this.blank = blank;
    this.index = index;
    holders.register(kind, this);
  }

  /// Creates an empty part, into which stored fields are read.
  @FunctionalInterface
  public interface New<P> {
    P of(long key, Place holder);
  }

  /// The part, or `null` if there is none.
  public P get(long key) {
    return rows.get(key);
  }

  /// The number of parts in memory.
  public int size() {
    return rows.size();
  }

  /// Returns a part that the caller is about to change.
  public P edit(long key) {
    return rows.edit(key);
  }

  public void begin(P part) {
    rows.insert(part.key(), holders.gain(part.elementInstanceKey(), kind, part.key()), part);
  }

  /// Removes a part.
  ///
  /// @return the removed part
  public P end(long key) {
    P part = rows.remove(key);
    holders.lose(part.elementInstanceKey(), key);
    return part;
  }

  /// Updates a part's place after its owner has moved to another definition or element.
  void move(long key, Place place) {
    rows.edit(key).move(place);
  }

  /// Updates the index of a part's event.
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

  /// Loads a part from an older storage format. Its element instance already refers to it.
  public void load(Aggregate owner, P part) {
    rows.load(part.key(), owner, part);
  }

  void writeIndexEntry(long key, long processInstanceKey, StateWriter out) {
    if (index == null) return;
    out.writeByte(kind.number()).writeLong(key - processInstanceKey);
    index.writeIndexEntry(rows.get(key), out);
  }

  /// Reads what [#writeIndexEntry] wrote after the kind.
  void restoreIndexEntry(long processInstanceKey, long definitionKey, StateReader in) {
    long key = processInstanceKey + in.readLong();
    index.restoreIndexEntry(key, processInstanceKey, definitionKey, in);
  }

  void forget(long key) {
    rows.forget(key);
  }
}
