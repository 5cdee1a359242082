package io.skep.domain.engine;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.expression.ProcessReader;

/// Makes an engine of what checkpoints have stored: the newest head, then every aggregate in force,
/// in any order. They are left where they are; the indexes are filled from their [IndexEntries],
/// which are either stored or derived from the records.
public final class EngineRestore {
  /// The version of the index entries that this release writes and reads, 1 or more.
  public static final int INDEX_VERSION = IndexEntries.VERSION;

  private final Engine engine;
  private final StateContents contents;
  private final Aggregates aggregates;
  private final StateWriter derived = new StateWriter();

  /// @param engine as new
  /// @param archive where everything is that has been stored and will be
  /// @throws CorruptStateException if it is not the state of this partition, or in a format that is
  ///   too new or too old to be read
  public EngineRestore(Engine engine, byte[] head, ProcessReader reader, Archive archive) {
    this.engine = engine;
    State state = engine.state();
    contents = state.contents();
    aggregates = state.aggregates();
    aggregates.use(archive);
    state.beginTurn();
    state.use(reader);
    contents.restoring();
    guarded(() -> StateHead.read(head, engine));
  }

  /// Whether an aggregate with this key is restored.
  public boolean has(long key) {
    return aggregates.has(key);
  }

  /// Restores an aggregate from its record. One that is known already is left out: the first that
  /// comes of a key is the one in force.
  ///
  /// @param place where it is
  /// @return its index entry for the next restore; empty if it was left out
  /// @throws CorruptStateException if it cannot be read, or does not fit to the rest
  public byte[] aggregate(long key, long place, byte[] bytes) {
    derived.clear();
    if (aggregates.has(key)) return derived.toBytes();
    guarded(() -> contents.indexEntries().write(key, bytes, derived));
    byte[] entry = derived.toBytes();
    indexEntry(key, place, bytes.length, new StateReader(entry));
    return entry;
  }

  /// Like [#aggregate], but from a stored index entry of [#INDEX_VERSION].
  ///
  /// @param recordBytes the length of its record
  public void indexEntry(long key, long place, int recordBytes, StateReader entry) {
    if (aggregates.has(key)) return;
    engine.state().beginTurn();
    guarded(() -> contents.indexEntries().restore(key, place, recordBytes, entry));
  }

  /// All were given.
  ///
  /// @throws CorruptStateException if something is missing
  public Engine end() {
    State state = engine.state();
    guarded(
        () -> {
          aggregates.restored();
          contents.restored();
          state.beginTurn();
          state.startSubscriptions().restored();
          state.startTimers().restored();
          state.loads().restored(state.processes()::restoredVersion);
          state.elements().weights().restored(key -> requireNonNull(state.loads().weightOf(key)));
          state.jobs().indexed(state.processes()::restoredVersion);
          state.processes().restored();
        });
    state.beginTurn();
    return engine;
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (IndexOutOfBoundsException
        | NullPointerException
        | IllegalStateException
        | IllegalArgumentException
        | ClassCastException e) {
      throw new CorruptStateException(
          "Expected the state of partition %d, but its parts do not fit together: %s"
              .formatted(engine.state().partitionId(), e),
          e);
    }
  }
}
