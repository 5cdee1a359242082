package io.skep.domain.engine;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.process.element.limits.WeightEntries;

/// Writes and restores index entries. An index entry is all that a partition keeps in memory of an
/// evicted aggregate. Checkpoints store an entry with each record, so that a restore need not read
/// the records.
///
/// An entry contains the aggregate's kind, the distance from its key to each other key that it
/// owns, a 0, and the data that the kind's [IndexedTable] writes.
@SuppressWarnings("EnumOrdinal") // the position of a kind is part of the stored form
final class IndexEntries {
  /// Raise this when the bytes of any entry or the values of fingerprints change. Stored entries of
  /// another version are not used.
  private static final int FORMAT = 5;

  /// Includes the logic version, because a new release may read other things from a deployed file.
  static final int VERSION = Engine.LOGIC_VERSION << 16 | FORMAT;

  private static final int NO_MORE_KEYS = 0;

  private final State state;
  private final StateContents contents;

  IndexEntries(State state, StateContents contents) {
    this.state = state;
    this.contents = contents;
  }

  private IndexedTable tableOf(Kind kind) {
    return switch (kind) {
      case MESSAGE -> state.messages();
      case MESSAGE_SUBSCRIPTION -> state.messageSubscriptions();
      case INSTANCE -> state.elements();
      case DEFINITION -> state.processes();
      case FILE -> state.processes().files();
      case RESOURCE -> state.resources();
      case CLAIM -> state.claims();
      case START_LOCK -> state.startLocks();
      case RECEIPT -> state.receipts();
      case VALUE -> state.variables().values();
      case KEY_PAGE -> state.idempotencyKeys();
      case DIRECTORY_PAGE -> state.directory();
    };
  }

  /// Writes the entry of an aggregate that is in memory.
  void write(Aggregate aggregate, StateWriter out) {
    long key = aggregate.key();
    out.writeByte(aggregate.kind().ordinal());
    contents.forEachKey(aggregate, owned -> out.writeLong(owned - key));
    out.writeLong(NO_MORE_KEYS);
    if (aggregate.kind() == Kind.INSTANCE) {
      state.startLocks().writeIndexEntry(key, out);
      WeightEntries.write(state.elements().get(key), state, out);
    }
    tableOf(aggregate.kind()).writeIndexEntry(key, out);
  }

  /// Writes the entry of a record that is not restored yet.
  void write(long key, byte[] record, StateWriter out) {
    Kind kind = contents.kindOf(record);
    if (kind != Kind.DEFINITION && kind != Kind.FILE) {
      state.aggregates().writeIndexEntry(key, record, out);
      return;
    }
    // Loading a definition would parse its file.
    var in = new StateReader(record);
    int layout = StateContents.readLayout(kind, in);
    out.writeByte(kind.ordinal()).writeLong(NO_MORE_KEYS);
    if (kind == Kind.FILE) state.processes().files().writeIndexEntry(in, out);
    else state.processes().writeIndexEntry(layout, in, state.startSubscriptions().awaits(key), out);
    StateContents.checkEnd(in);
  }

  /// Registers a stored aggregate, and adds it to the indexes.
  ///
  /// @param recordBytes the length of its record
  void restore(long key, long place, int recordBytes, StateReader in) {
    Aggregates aggregates = state.aggregates();
    Kind kind = StateContents.kindOf(in.readByte());
    aggregates.restore(key, kind, place, recordBytes);
    for (long distance; (distance = in.readLong()) != NO_MORE_KEYS; )
      aggregates.restoreKey(key + distance, key);
    if (kind == Kind.INSTANCE) {
      state.startLocks().restoreIndexEntry(key, in);
      WeightEntries.restore(key, state, in);
    }
    tableOf(kind).restoreIndexEntry(key, in);
    if (!in.atEnd())
      throw new CorruptStateException("Expected the end of an index entry, but there is more");
  }
}
