package io.skep.domain.engine.kernel.store;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;

/// A table whose indexes also cover aggregates that are evicted from memory. A restore rebuilds
/// these indexes from index entries alone, so an entry must contain everything that they need.
public interface IndexedTable {
  /// Writes what the indexes need to know of an aggregate that is in memory. The result depends
  /// only on the aggregate's rows, because it is stored for as long as they do not change. Personal
  /// data goes in as a fingerprint, never as text.
  void writeIndexEntry(long key, StateWriter out);

  /// Adds an aggregate to the indexes from what [#writeIndexEntry] wrote. Its rows are not in
  /// memory, but the head of the state is restored.
  void restoreIndexEntry(long key, StateReader in);
}
