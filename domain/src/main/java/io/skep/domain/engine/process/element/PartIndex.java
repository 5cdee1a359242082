package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;

/// Writes and restores the data that one kind of part adds to the index entry of a process
/// instance. The rules of [io.skep.domain.engine.kernel.store.IndexedTable] apply.
///
/// @param <P> the type of the parts
public interface PartIndex<P extends Part> {
  /// Writes what the indexes need to know of a part.
  void writeIndexEntry(P part, StateWriter out);

  /// Adds a part to the indexes. [SuspendedInstances] already knows its process instance.
  void restoreIndexEntry(long key, long processInstanceKey, long definitionKey, StateReader in);
}
