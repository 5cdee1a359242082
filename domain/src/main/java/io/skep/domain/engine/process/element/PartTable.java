package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Table;
import java.util.function.Consumer;

/// All parts of one kind by key. Element instances learn here of parts that they have, so that
/// those are stored, loaded, evicted and ended with them.
///
/// @param <P> what the parts are
public final class PartTable<P extends Part> {
  private final PartKind kind;
  private final ElementInstanceTable holders;
  private final Table<P> rows;
  private final New<P> blank;
  private final Consumer<P> index;

  /// @param blank makes a part whose fields are to be read
  /// @param index enters a part that was loaded into indexes that know it also while it is absent
  public PartTable(PartKind kind, ElementInstanceTable holders, New<P> blank, Consumer<P> index) {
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

  void index(long key) {
    index.accept(rows.get(key));
  }

  void forget(long key) {
    rows.forget(key);
  }
}
