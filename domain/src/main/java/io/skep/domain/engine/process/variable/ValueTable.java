package io.skep.domain.engine.process.variable;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.limits.InstanceWeights;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.ValueDigests;
import org.jspecify.annotations.Nullable;

/// Stores each large variable value once for a root instance and all instances that it has called.
/// A value is an aggregate. It is found by its hash, and ends with the last variable that refers to
/// it. A value of a signal is stored once for all root instances. See ADR 92.
public final class ValueTable implements IndexedTable {
  /// In place of the key of a root instance, for a value of a signal.
  private static final long ANY_ROOT = 0;

  private final Journal journal;
  private final Aggregates aggregates;
  private final Fingerprints fingerprints;
  private final InstanceWeights weights;
  private final Table<ValueRow> rows;
  private final FingerprintIndex byHash;
  private final ValueDigests digests = new ValueDigests();

  /// Values count their keys from 1, below the keys of every partition. Storing a value therefore
  /// changes no key that a client sees.
  private long lastKey;

  private SignalDigests ofSignals = SignalDigests.NONE;

  private static final class ValueRow extends Row {
    final long rootKey;
    final long hash;
    final byte[] value;
    int references;

    ValueRow(long rootKey, long hash, int references, byte[] value) {
      this.hash = hash;
      this.rootKey = rootKey;
      this.references = references;
      this.value = value;
    }

    /// What it adds to its root instance: the value, its row and its aggregate.
    long weightInRoot() {
      return Weight.ELEMENT + Weight.of(value);
    }
  }

  /// @param lastKey the highest key that a value of this partition has had, 0 if there was none
  public ValueTable(
      Journal journal,
      Aggregates aggregates,
      Fingerprints fingerprints,
      InstanceWeights weights,
      long lastKey) {
    this.weights = weights;
    this.journal = journal;
    this.aggregates = aggregates;
    this.fingerprints = fingerprints;
    this.lastKey = lastKey;
    rows = new Table<>(journal, aggregates);
    byHash = new FingerprintIndex(journal);
  }

  /// The number of values, including those that are only on disk.
  public int count() {
    return byHash.size();
  }

  /// How many variables refer to a value; 0 if no value has this key.
  public int references(long key) {
    ValueRow row = rows.get(key);
    return row == null ? 0 : row.references;
  }

  byte[] value(long key) {
    ValueRow row = rows.get(key);
    if (row != null) return row.value;
    throw new IllegalStateException(
        "Expected a value with key %d, but there is none".formatted(key));
  }

  /// Adds a reference to the value of a member, if the root instance has stored an equal one.
  ///
  /// @return `null` if it has not
  @Nullable ValueReference referTo(long rootKey, JsonObject document, int member) {
    if (byHash.isEmpty()) return null;
    long hash = hashOf(rootKey, document, member);
    for (long key = 0; (key = byHash.after(hash, key)) != 0; ) {
      ValueRow row = rows.get(key);
      if (row.rootKey != rootKey || !document.hasValue(member, row.value)) continue;
      rows.edit(key).references++;
      return new ValueReference(this, key, document.length(member));
    }
    return null;
  }

  /// Stores the value of a member, which the root instance does not have yet.
  ///
  /// @param references how many variables get the result, 1 or more
  ValueReference add(long rootKey, JsonObject document, int member, int references) {
    journal.note((before, _) -> lastKey = before, lastKey, null);
    long key = ++lastKey;
    byte[] value = document.value(member);
    var row = new ValueRow(rootKey, hashOf(rootKey, document, member), references, value);
    rows.insert(key, aggregates.begin(Aggregate.Kind.VALUE, key), row);
    byHash.add(row.hash, key);
    if (rootKey != ANY_ROOT) weights.addValue(rootKey, row.weightInRoot());
    return new ValueReference(this, key, value.length);
  }

  /// Remembers the large values of a signal for [#referToSignalValue].
  public void expect(JsonObject variables) {
    for (int i = 0; i < variables.size(); i++) {
      if (variables.length(i) < JsonObject.LARGE_BYTES) continue;
      journal.note((_, before) -> ofSignals = (SignalDigests) before, 0, ofSignals);
      ofSignals = ofSignals.and(digests.of(variables, i));
    }
  }

  /// Adds a reference to the value of a member if a signal has carried it, and stores the value if
  /// no receiver has it yet.
  ///
  /// @return `null` if it is no value of a signal
  @Nullable ValueReference referToSignalValue(JsonObject document, int member) {
    if (ofSignals.isEmpty()) return null;
    ValueReference known = referTo(ANY_ROOT, document, member);
    if (known != null || !ofSignals.has(digests.of(document, member))) return known;
    return add(ANY_ROOT, document, member, 1);
  }

  public SignalDigests ofSignals() {
    return ofSignals;
  }

  /// Continues with the digests of a snapshot.
  public void restore(SignalDigests stored) {
    ofSignals = stored;
  }

  /// Removes a reference, and the value if that was its last.
  void release(ValueReference reference) {
    long key = reference.key();
    ValueRow row = rows.edit(key);
    if (--row.references > 0) return;
    byHash.remove(row.hash, key);
    if (row.rootKey != ANY_ROOT) weights.addValue(row.rootKey, -row.weightInRoot());
    aggregates.end(rows.remove(key).owner());
  }

  private long hashOf(long rootKey, JsonObject document, int member) {
    return fingerprints.and(fingerprints.and(0, rootKey), digests.of(document, member));
  }

  /// The highest key that a value has had, 0 if there was none.
  public long lastKey() {
    return lastKey;
  }

  /// Continues from the [#lastKey] of a snapshot.
  public void restoreLastKey(long key) {
    lastKey = key;
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    ValueRow row = rows.get(key);
    out.writeLong(row.hash).writeLong(row.rootKey).writeLong(row.weightInRoot());
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    byHash.add(in.readLong(), key);
    long rootKey = in.readLong();
    long weight = in.readLong();
    if (rootKey != ANY_ROOT) weights.restoreValue(rootKey, weight);
  }

  public void forget(long key) {
    rows.forget(key);
  }

  public void write(long key, StateWriter out) {
    ValueRow row = rows.get(key);
    out.writeLong(row.rootKey).writeInt(row.references).writeBytes(row.value);
  }

  public void load(Aggregate owner, StateReader in) {
    long rootKey = in.readLong();
    int references = in.readInt();
    byte[] value = in.readBytes();
    long hash = hashOf(rootKey, new JsonObject.Builder().append("", value).build(), 0);
    var row = new ValueRow(rootKey, hash, references, value);
    rows.load(owner.key(), owner, row);
  }
}
