package io.skep.domain.engine.kernel.store;

import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Which aggregates there are, which of them have changed since the last checkpoint, and where those
/// are that have left memory.
///
/// An aggregate in memory is in one of four states, and in the list of that name:
///
///     changed     since the last checkpoint began
///     awaited     by the checkpoint under way, which has yet to get it as it is
///     given       to the checkpoint under way, unchanged since
///     unchanged   since it was stored
///     lasting     like unchanged, of definitions
///
/// Whoever changes an aggregate that is awaited has it given first. Those that stay unchanged from
/// one checkpoint to the next leave memory; they come back when one of their keys is asked for.
/// Definitions never change; they leave if nobody asks for them.
public final class Aggregates implements Journal.Undoable {
  /// In place of a place: the checkpoint under way was given a newer record, and has yet to store
  /// it.
  private static final long REPLACED = -2;

  /// How many values, and how many callers, stay in memory after a visit, because the next instance
  /// often has the same.
  private static final int KEPT_VALUES = 4;

  private final Journal journal;
  private ObjectMap<Aggregate> present = new ObjectMap<>();
  private Absent absent = new Absent();
  private AggregateList changed = new AggregateList();
  private AggregateList awaited = new AggregateList();
  private final AggregateList given = new AggregateList();
  private final AggregateList unchanged = new AggregateList();
  private final AggregateList lasting = new AggregateList();

  /// How many definitions are in memory.
  private int definitions;

  /// Where those are that checkpoints hold though they have ended. There may be as many as there
  /// were aggregates, and more than fit into memory otherwise.
  private LongMap ended = new LongMap(Archive.NOWHERE);

  private LongMap endedBefore = new LongMap(Archive.NOWHERE);
  private final StateWriter writer = new StateWriter();
  private final Queue<Given> early = new ArrayDeque<>();
  private final Queue<Aggregate> visitedValues = new ArrayDeque<>();
  private final Queue<Aggregate> visitedInstances = new ArrayDeque<>();
  private int openVisits;
  private Contents contents;
  private Archive archive = Archive.EMPTY;
  private int checkpoints;
  private int left;
  private int returned;
  private final LargeAggregates large = new LargeAggregates();

  public Aggregates(Journal journal) {
    this.journal = journal;
  }

  /// What aggregates are made of.
  public interface Contents {
    /// The kind of what was written.
    Kind kindOf(byte[] bytes);

    void write(Aggregate aggregate, StateWriter out);

    /// Writes what the indexes need to know of it. Reads only its own rows.
    void writeIndexEntry(Aggregate aggregate, StateWriter out);

    /// Puts the rows into their tables.
    void load(Aggregate aggregate, byte[] bytes);

    /// Takes the rows out of their tables.
    void forget(Aggregate aggregate);

    /// Gives all keys by which it may be asked for, except its own.
    void forEachKey(Aggregate aggregate, LongConsumer keys);

    /// Whether a definition stays in memory while it is not used, unless there are too many.
    boolean isNeeded(Aggregate definition);
  }

  /// Takes records; must copy what it keeps.
  public interface RecordSink {
    /// @param bytes the record, followed by its index entry
    /// @param length of the record
    /// @param entryLength of the index entry, 0 if there is none
    void accept(long key, byte[] bytes, int length, int entryLength);
  }

  private record Given(long key, byte[] bytes, int length) {}

  public void use(Contents contents) {
    this.contents = contents;
  }

  /// @param archive where everything is that has been stored and will be
  public void use(Archive archive) {
    this.archive = archive;
  }

  /// How many are in memory that leave when there are too many.
  public int presentCount() {
    return present.size() - definitions;
  }

  /// How often one that is no definition has left memory, modulo 2^32.
  public int leftCount() {
    return left;
  }

  /// How often one of those has come back, modulo 2^32.
  public int returnedCount() {
    return returned;
  }

  /// The sizes of the large ones.
  public LargeAggregates large() {
    return large;
  }

  // ---- changes

  /// One that begins. To be ended by [#end].
  public Aggregate begin(Kind kind, long key) {
    var aggregate = new Aggregate(key, kind);
    aggregate.usedIn = checkpoints;
    enter(aggregate);
    changed.add(aggregate);
    journal.note(this, key, aggregate);
    return aggregate;
  }

  private void enter(Aggregate aggregate) {
    present.put(aggregate.key(), aggregate);
    if (aggregate.kind().isDefinition()) definitions++;
  }

  private void exit(Aggregate aggregate) {
    present.remove(aggregate.key());
    if (aggregate.kind().isDefinition()) definitions--;
  }

  /// That of a process instance, which begins if it is not known.
  public Aggregate ofInstance(long key) {
    Aggregate aggregate = present.get(key);
    if (aggregate != null) return aggregate;
    return bringBack(key) ? present.get(key) : begin(Kind.INSTANCE, key);
  }

  /// A definition was asked for.
  public void used(Aggregate definition) {
    if (definition.usedIn == checkpoints) return;
    definition.usedIn = checkpoints;
    if (definition.list == lasting) lasting.add(definition);
  }

  /// It is about to change.
  void changing(Aggregate aggregate) {
    if (aggregate.list == changed || aggregate.ended) return;
    if (aggregate.list == awaited) {
      int length = writeForCheckpoint(aggregate);
      early.add(new Given(aggregate.key(), writer.toBytes(), length));
    }
    aggregate.usedIn = checkpoints;
    changed.add(aggregate);
  }

  /// Puts its record and then its index entry into [#writer].
  ///
  /// @return the length of the record
  private int writeForCheckpoint(Aggregate aggregate) {
    aggregate.givenTo = checkpoints;
    int length = written(aggregate).size();
    large.stored(aggregate.key(), aggregate.kind(), length);
    contents.writeIndexEntry(aggregate, writer);
    return length;
  }

  private StateWriter written(Aggregate aggregate) {
    writer.clear();
    contents.write(aggregate, writer);
    return writer;
  }

  /// It has ended: its rows go, or have gone.
  public void end(Aggregate aggregate) {
    changing(aggregate);
    changed.remove(aggregate);
    exit(aggregate);
    if (aggregate.place != Archive.NOWHERE)
      ended.put(aggregate.key(), isReplaced(aggregate) ? REPLACED : aggregate.place);
    if (aggregate.place != Archive.NOWHERE) large.forget(aggregate.key());
    aggregate.ended = true;
    journal.note(this, aggregate.key(), aggregate);
  }

  /// All end at once. Cannot be taken back.
  public void endAll() {
    // The checkpoint under way still gets them as they were.
    for (Aggregate next; (next = awaited.first()) != null; ) changing(next);
    for (long key : absent.keys()) ended.put(key, absent.placeOf(key));
    for (long key : present.keys()) {
      Aggregate aggregate = present.get(key);
      if (aggregate.place != Archive.NOWHERE)
        ended.put(key, isReplaced(aggregate) ? REPLACED : aggregate.place);
      aggregate.list.remove(aggregate);
      aggregate.ended = true;
    }
    present = new ObjectMap<>();
    absent = new Absent();
    definitions = 0;
    large.clear();
  }

  /// How many there are, in memory or not.
  public long count() {
    return present.size() + absent.size();
  }

  @Override
  public void undo(long key, Object value) {
    var aggregate = (Aggregate) value;
    if (aggregate.ended) {
      aggregate.ended = false;
      ended.remove(key);
      enter(aggregate);
      changed.add(aggregate);
    } else {
      exit(aggregate);
      aggregate.list.remove(aggregate);
    }
  }

  /// Has the aggregate in memory that a key belongs to, if that is absent.
  ///
  /// @return whether it was
  boolean bringBack(long key) {
    long owner = absent.ownerOf(key);
    if (owner == 0) return false;
    long place = absent.placeOf(owner);
    byte[] bytes = archive.read(place);
    Aggregate aggregate;
    try {
      aggregate = load(owner, place, bytes);
    } catch (RuntimeException e) {
      throw new ArchiveException(
          "Expected aggregate %d at place %d, but what is there cannot be read"
              .formatted(owner, place),
          e);
    }
    large.loaded(bytes.length);
    absent.remove(owner);
    contents.forEachKey(aggregate, absent::disown);
    if (!aggregate.kind().isDefinition()) returned++;
    if (openVisits > 0 && aggregate.kind() == Kind.VALUE) visitedValues.add(aggregate);
    if (openVisits > 0 && aggregate.kind() == Kind.INSTANCE) visitedInstances.add(aggregate);
    stay(aggregate);
    return true;
  }

  /// Whether there is one with this key, in memory or not.
  public boolean has(long key) {
    return present.get(key) != null || absent.placeOf(key) != Archive.NOWHERE;
  }

  /// The key of the evicted aggregate that a key belongs to, 0 if there is none.
  public long evictedOwnerOf(long key) {
    return absent.ownerOf(key);
  }

  /// Registers one that was stored before this process began, without loading it.
  ///
  /// @param recordBytes the length of its record
  public void restore(long key, Kind kind, long place, int recordBytes) {
    absent.load(key, place);
    large.stored(key, kind, recordBytes);
    if (!kind.isDefinition()) left++;
  }

  /// Registers another key by which a restored aggregate may be asked for.
  public void restoreKey(long key, long aggregateKey) {
    absent.loadOwned(key, aggregateKey);
  }

  /// Ends a restore.
  public void restored() {
    absent.loaded();
  }

  /// Writes the index entry of a record that is not restored yet. Its rows are in memory only
  /// meanwhile.
  public void writeIndexEntry(long key, byte[] bytes, StateWriter out) {
    Aggregate aggregate = load(key, Archive.NOWHERE, bytes);
    contents.writeIndexEntry(aggregate, out);
    contents.forget(aggregate);
    exit(aggregate);
  }

  private Aggregate load(long key, long place, byte[] bytes) {
    var aggregate = new Aggregate(key, contents.kindOf(bytes));
    aggregate.place = place;
    aggregate.usedIn = checkpoints;
    enter(aggregate);
    int first = journal.unweighed.size();
    contents.load(aggregate, bytes);
    journal.unweighed.weighLoaded(first);
    return aggregate;
  }

  /// Lets it stay in memory as it was stored.
  private void stay(Aggregate aggregate) {
    if (aggregate.kind().isDefinition()) lasting.add(aggregate);
    else unchanged.add(aggregate);
  }

  /// Takes it out of memory. It must have been stored as it is.
  public void leave(Aggregate aggregate) {
    contents.forEachKey(aggregate, key -> absent.own(key, aggregate.key()));
    absent.put(aggregate.key(), aggregate.place);
    contents.forget(aggregate);
    exit(aggregate);
    if (!aggregate.kind().isDefinition()) left++;
    if (aggregate.list != null) aggregate.list.remove(aggregate);
  }

  // ---- checkpoints

  /// Begins a checkpoint. There is one at a time, and it begins between two turns.
  public void beginCheckpoint() {
    journal.weigh();
    checkpoints++;
    awaited = changed;
    changed = new AggregateList();
    endedBefore = ended;
    ended = new LongMap(Archive.NOWHERE);
  }

  /// Keys of those that were stored and had ended when the checkpoint under way began, in no order.
  /// They do not change until it ends: another thread may ask, too.
  public long[] endedBeforeCheckpoint() {
    return endedBefore.keys();
  }

  /// Gives one that the checkpoint awaits, as it was when that began.
  ///
  /// @return whether there was one
  public boolean give(RecordSink sink) {
    Given before = early.poll();
    if (before != null) {
      sink.accept(before.key, before.bytes, before.length, before.bytes.length - before.length);
      return true;
    }
    Aggregate aggregate = awaited.first();
    if (aggregate == null) return false;
    int length = writeForCheckpoint(aggregate);
    writer.drainTo((bytes, total) -> sink.accept(aggregate.key(), bytes, length, total - length));
    given.add(aggregate);
    return true;
  }

  /// Whether what was stored under a key before counts for the checkpoint under way.
  public boolean isInForce(long key, long place) {
    Aggregate aggregate = present.get(key);
    if (aggregate == null) return absent.placeOf(key) == place || ended.get(key) == place;
    return aggregate.place == place && aggregate.list != awaited && !isReplaced(aggregate);
  }

  private boolean isReplaced(Aggregate aggregate) {
    return aggregate.givenTo == checkpoints;
  }

  /// The checkpoint has stored one of those it was given, or stored one again.
  public void stored(long key, long place) {
    Aggregate aggregate = present.get(key);
    if (aggregate == null) {
      if (absent.placeOf(key) != Archive.NOWHERE) absent.put(key, place);
      // It has ended since. The next checkpoint has to say so.
      else ended.put(key, place);
      return;
    }
    aggregate.place = place;
    if (aggregate.list == given) stay(aggregate);
  }

  /// Lets one leave that has not been used since before the last checkpoint but one began, or if
  /// there are too many.
  ///
  /// @param limit how many may be in memory
  /// @param definitionLimit how many definitions may be in memory
  /// @return whether there was one
  public boolean leaveOne(int limit, int definitionLimit) {
    Aggregate oldest = unchanged.first();
    if (oldest == null || isInUse(oldest, presentCount(), limit))
      return definitionLeaves(definitionLimit);
    leave(oldest);
    return true;
  }

  private boolean isInUse(Aggregate aggregate, int count, int limit) {
    return aggregate.usedIn > checkpoints - 2 && count <= limit;
  }

  private boolean definitionLeaves(int limit) {
    Aggregate oldest = lasting.first();
    if (oldest == null || isInUse(oldest, definitions, limit)) return false;
    if (definitions <= limit && contents.isNeeded(oldest)) {
      if (oldest.usedIn == checkpoints) return false;
      used(oldest);
    } else {
      leave(oldest);
    }
    return true;
  }

  /// Evicts all definitions that are stored. Between two turns.
  public void evictDefinitions() {
    for (Aggregate next; (next = lasting.first()) != null; ) leave(next);
  }

  /// The checkpoint has told of everything it has stored.
  public void checkpointEnds() {
    endedBefore = new LongMap(Archive.NOWHERE);
  }

  /// The checkpoint has come to nothing: the next one gets all of it.
  public void checkpointFailed() {
    early.clear();
    changed.addAll(given);
    changed.addAll(awaited);
    // No key is in both.
    if (endedBefore.size() > ended.size()) {
      endedBefore.putAll(ended);
      ended = endedBefore;
    } else {
      ended.putAll(endedBefore);
    }
    checkpointEnds();
  }

  // ---- for those who look at everything

  /// Looks at one between two turns. If it is absent, it is in memory only meanwhile, and so are
  /// the values and other instances that are read for it.
  ///
  /// @param look is not called if there is none with this key
  public void visit(long key, Consumer<Aggregate> look) {
    boolean wasAbsent = bringBack(key);
    Aggregate aggregate = present.get(key);
    if (aggregate == null) return;
    openVisits++;
    try {
      look.accept(aggregate);
    } finally {
      openVisits--;
    }
    if (wasAbsent) leaveVisited(aggregate);
    keepNewest(visitedValues);
    // An enclosing visit may still be using an instance.
    if (openVisits == 0) keepNewest(visitedInstances);
  }

  private void keepNewest(Queue<Aggregate> visited) {
    while (visited.size() > KEPT_VALUES) {
      Aggregate oldest = visited.remove();
      if (oldest.list == unchanged) leaveVisited(oldest);
    }
  }

  private void leaveVisited(Aggregate aggregate) {
    leave(aggregate);
    if (aggregate.kind().isDefinition()) return;
    // It was not missed.
    left--;
    returned--;
  }

  /// Keys of all, ascending.
  public long[] sortedKeys() {
    long[] absentKeys = absent.keys();
    long[] presentKeys = present.keys();
    long[] keys = Arrays.copyOf(absentKeys, absentKeys.length + presentKeys.length);
    System.arraycopy(presentKeys, 0, keys, absentKeys.length, presentKeys.length);
    Arrays.sort(keys);
    return keys;
  }

  /// One as it would be stored.
  public byte[] bytesOf(long key) {
    Aggregate aggregate = present.get(key);
    if (aggregate == null) return archive.read(absent.placeOf(key));
    return written(aggregate).toBytes();
  }
}
