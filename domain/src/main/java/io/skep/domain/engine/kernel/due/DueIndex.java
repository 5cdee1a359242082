package io.skep.domain.engine.kernel.due;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.due.DueEvent.DuePostponed;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.SortedPairs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// What becomes due, in the order of its time. Whoever owns a due thing knows its own time; that it
/// was put off is known here alone.
public final class DueIndex {
  private static final Kind[] KINDS = Kind.values();
  private static final Comparator<Due> ORDER =
      Comparator.comparingLong(Due::atMs).thenComparingLong(Due::key).thenComparing(Due::kind);

  private final OfKind[] entries = new OfKind[KINDS.length];

  // Timers are not in the entries.
  private final TimesByDefinition singles;
  private final TimesByDefinition cycles;
  private final TimesByDefinition starts;

  /// Until when things were put off. Seldom more than a few.
  private final TreeMap<Owner, Long> postponed;

  private final Journal.Undoable delaying = (_, before) -> setDelay((Delay) before);
  private final Journal journal;

  public DueIndex(Journal journal) {
    this(journal, new TreeMap<>());
  }

  private DueIndex(Journal journal, TreeMap<Owner, Long> postponed) {
    this.journal = journal;
    this.postponed = postponed;
    Arrays.setAll(entries, _ -> new OfKind());
    singles = new TimesByDefinition(Kind.TIMER, journal);
    cycles = new TimesByDefinition(Kind.TIMER, journal);
    starts = new TimesByDefinition(Kind.START, journal);
  }

  /// Selects timers by their process definition.
  @FunctionalInterface
  public interface Selection {
    boolean includes(long definitionKey, TimerKind kind);
  }

  /// What a timer does when it fires.
  public enum TimerKind {
    SINGLE,
    CYCLE,
    START
  }

  /// What is due of one kind.
  private static final class OfKind {
    /// Times and keys.
    final SortedPairs pairs = new SortedPairs();

    final Journal.Undoable adding = (key, atMs) -> pairs.remove((Long) atMs, key);
    final Journal.Undoable removing = (key, atMs) -> pairs.add((Long) atMs, key);
  }

  /// What can become due.
  public enum Kind implements Numbered {
    TIMER(1),
    /// The end of a worker's time, or of a back-off.
    JOB(2),
    /// The end of waiting for other partitions.
    DEPLOYMENT(3),
    /// The end of a message's time to live.
    MESSAGE(4),
    /// A process that starts by a timer.
    START(5),
    /// The review of what is remembered of an import.
    RECEIPT(6),
    /// The expiry of a page of idempotency keys.
    KEY_PAGE(7);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// @param atMs epoch milliseconds
  public record Due(long atMs, Kind kind, long key) {}

  /// Who has something due: each one thing at a time.
  private record Owner(Kind kind, long key) implements Comparable<Owner> {
    @Override
    public int compareTo(Owner other) {
      int byKey = Long.compare(key, other.key);
      return byKey != 0 ? byKey : kind.compareTo(other.kind);
    }
  }

  /// @param untilMs `null` if it is not put off
  private record Delay(Owner owner, Long untilMs) {}

  /// Adds something other than a timer.
  public void add(long atMs, Kind kind, long key) {
    addEntry(seenToAtMs(atMs, kind, key), kind, key);
  }

  public void remove(long atMs, Kind kind, long key) {
    removeEntry(seenToAtMs(atMs, kind, key), kind, key);
    forgetDelay(kind, key);
  }

  /// @param kind [Kind#TIMER] or [Kind#START]
  public void addTimer(long atMs, Kind kind, long key, long definitionKey, boolean repeats) {
    if (!timesOf(kind, repeats).add(seenToAtMs(atMs, kind, key), key, definitionKey))
      throw unexpected("be new", atMs, kind, key);
  }

  /// Takes the arguments of [#addTimer].
  public void removeTimer(long atMs, Kind kind, long key, long definitionKey, boolean repeats) {
    if (!timesOf(kind, repeats).remove(seenToAtMs(atMs, kind, key), key, definitionKey))
      throw unexpected("be due", atMs, kind, key);
    forgetDelay(kind, key);
  }

  private TimesByDefinition timesOf(Kind kind, boolean repeats) {
    if (kind == Kind.START) return starts;
    return repeats ? cycles : singles;
  }

  /// Assigns the timer of a migrated instance to its new definition.
  public void moveTimer(long atMs, long key, long definitionKey, boolean repeats) {
    long scheduledAtMs = seenToAtMs(atMs, Kind.TIMER, key);
    TimesByDefinition times = timesOf(Kind.TIMER, repeats);
    if (times.remove(scheduledAtMs, key, times.definitionOf(scheduledAtMs, key)))
      times.add(scheduledAtMs, key, definitionKey);
  }

  /// Whether the timer of an instance will fire at this time, in epoch milliseconds.
  public boolean hasTimer(long atMs, long key) {
    return singles.definitionOf(atMs, key) != 0 || cycles.definitionOf(atMs, key) != 0;
  }

  private void forgetDelay(Kind kind, long key) {
    if (postponed.isEmpty()) return;
    var owner = new Owner(kind, key);
    if (postponed.containsKey(owner)) delay(owner, null);
  }

  /// When something is seen to that its owner takes for due at a time.
  public long seenToAtMs(long atMs, Kind kind, long key) {
    // Nearly always there is nothing to look for.
    if (postponed.isEmpty()) return atMs;
    Long untilMs = postponed.get(new Owner(kind, key));
    return untilMs == null ? atMs : untilMs;
  }

  /// Whether anything is postponed, which is rare.
  public boolean hasPostponed() {
    return !postponed.isEmpty();
  }

  public void apply(DueEvent event) {
    switch (event) {
      case DuePostponed(_, Due due, long untilMs) -> {
        if (due.kind == Kind.TIMER || due.kind == Kind.START) {
          postponeTimer(due, untilMs);
        } else {
          removeEntry(due.atMs, due.kind, due.key);
          addEntry(untilMs, due.kind, due.key);
        }
        delay(new Owner(due.kind, due.key), untilMs);
      }
    }
  }

  private void postponeTimer(Due due, long untilMs) {
    TimesByDefinition times = timesOf(due.kind, cycles.definitionOf(due.atMs, due.key) != 0);
    long definitionKey = times.definitionOf(due.atMs, due.key);
    if (!times.remove(due.atMs, due.key, definitionKey))
      throw unexpected("be due", due.atMs, due.kind, due.key);
    times.add(untilMs, due.key, definitionKey);
  }

  private void delay(Owner owner, Long untilMs) {
    Long beforeMs = setDelay(new Delay(owner, untilMs));
    journal.note(delaying, owner.key, new Delay(owner, beforeMs));
  }

  /// Until when it was put off before, `null` if it was not.
  private Long setDelay(Delay delay) {
    return delay.untilMs == null
        ? postponed.remove(delay.owner)
        : postponed.put(delay.owner, delay.untilMs);
  }

  private void addEntry(long atMs, Kind kind, long key) {
    OfKind ofKind = entries[kind.ordinal()];
    if (!ofKind.pairs.add(atMs, key)) throw unexpected("be new", atMs, kind, key);
    journal.noteNumber(ofKind.adding, key, atMs);
  }

  private void removeEntry(long atMs, Kind kind, long key) {
    OfKind ofKind = entries[kind.ordinal()];
    if (!ofKind.pairs.remove(atMs, key)) throw unexpected("be due", atMs, kind, key);
    journal.noteNumber(ofKind.removing, key, atMs);
  }

  private static IllegalStateException unexpected(String what, long atMs, Kind kind, long key) {
    return new IllegalStateException(
        "Expected %s to %s, but it did not".formatted(new Due(atMs, kind, key), what));
  }

  /// When the next is due, epoch milliseconds; [Long#MAX_VALUE] if nothing is.
  public long nextAtMs() {
    return earliest(singles.nextAtMs(), cycles.nextAtMs(), starts.nextAtMs());
  }

  /// Like [#nextAtMs()], without the timers that are not selected.
  public long nextAtMs(Selection timers) {
    return earliest(
        singles.nextAtMs(key -> timers.includes(key, TimerKind.SINGLE)),
        cycles.nextAtMs(key -> timers.includes(key, TimerKind.CYCLE)),
        starts.nextAtMs(key -> timers.includes(key, TimerKind.START)));
  }

  private long earliest(long singleAtMs, long cycleAtMs, long startAtMs) {
    long nextAtMs = Math.min(singleAtMs, Math.min(cycleAtMs, startAtMs));
    for (OfKind ofKind : entries)
      nextAtMs = Math.min(nextAtMs, ofKind.pairs.lowestMajor(Long.MAX_VALUE));
    return nextAtMs;
  }

  /// What is due at this time, the earliest first.
  ///
  /// @param limit how many at most
  public List<Due> dueAt(long nowMs, int limit) {
    return dueAt(nowMs, limit, true, (_, _) -> true);
  }

  /// Like [#dueAt(long, int)], with only the selected timers.
  ///
  /// @param hasOthers whether to include what is not a timer
  public List<Due> dueAt(long nowMs, int limit, boolean hasOthers, Selection timers) {
    var due = new ArrayList<Due>();
    if (hasOthers)
      for (Kind kind : KINDS) addDue(entries[kind.ordinal()].pairs, kind, nowMs, limit, due);
    singles.addDue(nowMs, limit, key -> timers.includes(key, TimerKind.SINGLE), due);
    cycles.addDue(nowMs, limit, key -> timers.includes(key, TimerKind.CYCLE), due);
    starts.addDue(nowMs, limit, key -> timers.includes(key, TimerKind.START), due);
    due.sort(ORDER);
    return due.size() <= limit ? due : due.subList(0, limit);
  }

  static void addDue(SortedPairs pairs, Kind kind, long nowMs, int limit, List<Due> to) {
    var entry = pairs.from(Long.MIN_VALUE, Long.MIN_VALUE);
    for (int left = limit; left > 0 && !entry.atEnd() && entry.major() <= nowMs; left--) {
      to.add(new Due(entry.major(), kind, entry.minor()));
      entry.advance();
    }
  }

  /// What is due of a kind next after a time and a key, `null` if nothing is. Not for timers.
  public Due after(Kind kind, long atMs, long key) {
    var entry = entries[kind.ordinal()].pairs.from(atMs, key + 1);
    return entry.atEnd() ? null : new Due(entry.major(), kind, entry.minor());
  }

  /// Writes what was put off. The rest stands with the owners.
  public void write(StateWriter out) {
    out.writeInt(postponed.size());
    postponed.forEach(
        (owner, untilMs) ->
            out.writeByte(owner.kind.ordinal()).writeLong(owner.key).writeLong(untilMs));
  }

  /// To be read before the owners are.
  public void read(StateReader in) {
    int count = in.readCount();
    for (int i = 0; i < count; i++) {
      int kind = in.readByte();
      if (kind >= KINDS.length) {
        throw new CorruptStateException(
            "Expected a kind of due thing, 0 to %d, but it is %d"
                .formatted(KINDS.length - 1, kind));
      }
      postponed.put(new Owner(KINDS[kind], in.readLong()), in.readLong());
    }
  }
}
