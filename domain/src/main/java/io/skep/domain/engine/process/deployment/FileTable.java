package io.skep.domain.engine.process.deployment;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.expression.ProcessReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Stores each BPMN file that has several processes once. A file is an aggregate that never
/// changes, and ends with the last version in [ProcessTable] that refers to it. See ADR 99.
///
/// The index entry of a file has the [ProcessSummary] of each of its processes, because a restore
/// derives an entry from a single record.
@NullMarked
public final class FileTable implements IndexedTable, Journal.Undoable {
  /// The keys of files are above those of large values, and below the keys of every partition.
  /// Storing a file therefore changes no key that a client sees.
  private static final long FIRST_KEY = Routing.key(1, 0) / 2;

  private final Journal journal;
  private final Aggregates aggregates;
  private final Table<FileRow> rows;
  private final FingerprintIndex byHash;

  /// How many versions refer to each file. A restore counts them again.
  private final Map<Long, Integer> references = new HashMap<>();

  /// The index entries of all files by key, until [#restored].
  private Map<Long, IndexedFile> restoring = new HashMap<>();

  /// The file that [#refer] has returned last, which is not hashed again for its other processes.
  private long lastKey;

  private @Nullable ProcessReader reader;

  private static final class FileRow extends Row {
    final Resource file;

    FileRow(Resource file) {
      this.file = file;
    }
  }

  private record IndexedFile(int hash, Map<String, ProcessSummary> summaries) {}

  FileTable(Journal journal, Aggregates aggregates) {
    this.journal = journal;
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    byHash = new FingerprintIndex(journal);
  }

  void use(ProcessReader reader) {
    this.reader = reader;
  }

  /// The number of files, including those that are only on disk.
  public int count() {
    return byHash.size();
  }

  /// Adds a reference to the file of a version, and stores the file unless an equal one is stored.
  ///
  /// @return the key of the file
  long refer(DeployedProcess version) {
    FileRow last = rows.resident(lastKey);
    if (last == null || !last.file.isSameAs(version.resource())) lastKey = findOrAdd(version);
    addReferences(lastKey, 1);
    return lastKey;
  }

  private long findOrAdd(DeployedProcess version) {
    Resource file = version.resource();
    int hash = hashOf(file);
    for (long key = 0; (key = byHash.after(hash, key)) != 0; )
      if (rows.get(key).file.isSameAs(file)) return key;
    long key = FIRST_KEY + version.key() % FIRST_KEY;
    rows.insert(key, aggregates.begin(Aggregate.Kind.FILE, key), new FileRow(file));
    byHash.add(hash, key);
    return key;
  }

  /// Removes a reference, and the file if that was its last.
  void release(long key) {
    addReferences(key, -1);
    if (references.containsKey(key)) return;
    FileRow row = rows.remove(key);
    byHash.remove(hashOf(row.file), key);
    aggregates.end(row.owner());
  }

  private void addReferences(long key, int change) {
    Integer before = references.get(key);
    journal.note(this, key, before);
    references.merge(key, change, (count, more) -> count + more == 0 ? null : count + more);
  }

  /// @param before the number of references, `null` if there were none
  @Override
  public void undo(long key, @Nullable Object before) {
    references.compute(key, (_, _) -> (Integer) before);
  }

  /// Returns a file. One that is read from disk does not stay in memory.
  Resource get(long key) {
    FileRow row = rows.resident(key);
    if (row != null) return row.file;
    var in = new StateReader(aggregates.bytesOf(key));
    in.readByte();
    return read(in);
  }

  private static int hashOf(Resource file) {
    return Arrays.hashCode(file.content());
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    Resource file = rows.get(key).file;
    // The reader still has the models of a new file.
    ProcessReader.Reading reading = requireNonNull(reader).read(file.name(), file.content());
    writeIndexEntry(file, ProcessSummary.allOf(reading), out);
  }

  /// Writes the index entry of a stored file, without keeping the file or its models.
  public void writeIndexEntry(StateReader record, StateWriter out) {
    Resource file = read(record);
    writeIndexEntry(file, requireNonNull(reader).summarize(file), out);
  }

  private static void writeIndexEntry(
      Resource file, Map<String, ProcessSummary> summaries, StateWriter out) {
    out.writeInt(hashOf(file)).writeInt(summaries.size());
    new TreeMap<>(summaries).forEach((id, summary) -> summary.write(out.writeText(id)));
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    var file = new IndexedFile(in.readInt(), new HashMap<>());
    for (int i = in.readCount(); i > 0; i--)
      file.summaries.put(in.readText(), ProcessSummary.read(in));
    restoring.put(key, file);
    byHash.add(file.hash, key);
  }

  /// Counts the reference of a restored version, once all index entries are restored.
  ///
  /// @throws CorruptStateException if the file is missing, or does not have the process
  IndexedProcess restoreReference(StoredProcess version) {
    DeployedProcess process = version.deployed();
    IndexedFile file = restoring.get(version.fileKey());
    ProcessSummary summary = file == null ? null : file.summaries.get(process.bpmnProcessId());
    if (file == null || summary == null)
      throw new CorruptStateException(
          "Expected a stored file with version %d of process '%s', but there is none"
              .formatted(process.version(), process.bpmnProcessId()));
    references.merge(version.fileKey(), 1, Integer::sum);
    return new IndexedProcess(process, version.deploymentKey(), file.hash, summary);
  }

  /// Ends a restore.
  void restored() {
    restoring = new HashMap<>();
  }

  public void forget(long key) {
    rows.forget(key);
  }

  public void write(long key, StateWriter out) {
    Resource file = rows.get(key).file;
    out.writeText(file.name()).writeBytes(file.content());
  }

  public void load(Aggregate owner, StateReader in) {
    rows.load(owner.key(), owner, new FileRow(requireNonNull(reader).share(read(in))));
  }

  private static Resource read(StateReader in) {
    return new Resource(in.readText(), in.readBytes());
  }
}
