package io.skep.port.out;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Archive;
import java.io.IOException;

/// What checkpoints have stored, as of the newest.
public interface StoredState {

  /// The newest head.
  byte[] head();

  /// Goes through the records in force, in any order. Of a key there may be former records as well:
  /// they come after the one in force, and whoever looks must leave them out. It knows what it has;
  /// to keep account of that here, too, would take memory just when there may be little left.
  ///
  /// @throws IOException if they cannot be read or are damaged; the message says what is wrong
  void forEach(RecordVisitor visitor) throws IOException;

  /// Like [#forEach], but gives the index entry instead of a record if one of this version is
  /// stored. Entries that the visitor derives from records are stored for the next restore.
  ///
  /// @param indexVersion see [Checkpoint#indexVersion]; 1 or more
  default void forEachIndexed(int indexVersion, IndexVisitor visitor) throws IOException {
    forEach(visitor::record);
  }

  /// Reads records later by their place, also those that later checkpoints store. From one thread
  /// at a time.
  Archive archive();

  /// Looks at one record.
  interface RecordVisitor {
    /// @param bytes not to be kept or written to
    void visit(long key, long place, byte[] bytes) throws IOException;
  }

  /// Looks at one record or at its index entry.
  interface IndexVisitor {
    /// Whether it has the record in force of this key, so that a former one need not be read.
    boolean has(long key);

    /// @param bytes not to be kept or written to
    /// @return the record's index entry; empty if the record was left out
    byte[] record(long key, long place, byte[] bytes);

    /// @param recordBytes the length of the record
    /// @param entry not to be kept
    void entry(long key, long place, int recordBytes, StateReader entry);
  }
}
