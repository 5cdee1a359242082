package io.skep.partition.backup;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentStored;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Records the metadata of recent log entries that a restore needs: the counts of messages sent and
/// received, the stored documents, and backup marks. [LogSection] ships these notes with the
/// entries. Every replica takes notes, because a new leader ships what its predecessor did not.
///
/// The oldest notes are dropped when there are too many. Their entries can still be shipped, but
/// cannot be restore points.
public final class LogNotes {
  private static final int MAX_MARKS = 8;

  private final int maxWeight;

  /// The values after the last entry. Used only by the thread that applies entries.
  private final Map<Integer, MailCount> mail = new TreeMap<>();

  private final List<Content> stored = new ArrayList<>();
  private boolean isBegun;
  private long backupId;
  private long documentRevision;

  /// Guarded by this: the notes are complete after this index, whose counts are `knownMail`.
  private long knownIndex = Long.MAX_VALUE;

  private final Map<Integer, MailCount> knownMail = new TreeMap<>();
  private final Deque<Note> notes = new ArrayDeque<>();
  private final Deque<Mark> marks = new ArrayDeque<>();
  private int weight;

  private volatile long committedIndex = -1;
  private volatile long appliedBytes;

  private record Note(long index, List<MailCount> mail, List<Content> documents) {
    int weight() {
      return 1 + mail.size() + documents.size();
    }
  }

  /// The mark of a backup.
  ///
  /// @param start `null` if the mark is in the snapshot that the replica has started from
  record Mark(long backupId, ShippedHead.@Nullable Start start) {}

  /// @param maxWeight see [ContinuousBackup#maxNotes]
  public LogNotes(int maxWeight) {
    this.maxWeight = maxWeight;
  }

  /// Starts taking notes from the current state, unless already started. Requires the engine's
  /// lock.
  ///
  /// @param index the index of a committed entry as of which the state is current
  public void begin(Engine engine, long index) {
    if (isBegun) return;
    isBegun = true;
    mail.clear();
    changedMail(engine);
    backupId = engine.state().backupMark().backupId();
    documentRevision = engine.state().documents().revision();
    synchronized (this) {
      knownIndex = index;
      knownMail.clear();
      knownMail.putAll(mail);
      notes.clear();
      weight = 0;
      marks.clear();
      if (backupId != 0) marks.add(new Mark(backupId, null));
    }
    committedIndex = index;
  }

  /// Called with the engine's lock held after a snapshot has replaced the state.
  public void restored() {
    isBegun = false;
  }

  /// Notes the documents that a command has stored. Requires the engine's lock.
  public void ran(State state, List<Event> events) {
    if (state.documents().revision() == documentRevision) return;
    documentRevision = state.documents().revision();
    for (Event event : events)
      if (event instanceof DocumentStored(Document document)) stored.add(document.content());
  }

  /// Completes the note of an entry after all its commands have run. Requires the engine's lock.
  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time applies entries
  public void applied(Engine engine, long index, int bytes) {
    appliedBytes += bytes;
    List<MailCount> changed = changedMail(engine);
    if (!changed.isEmpty() || !stored.isEmpty()) add(new Note(index, changed, List.copyOf(stored)));
    stored.clear();
    if (engine.state().backupMark().backupId() == backupId) return;
    backupId = engine.state().backupMark().backupId();
    var start = new ShippedHead.Start(index, engine.nowMs(), List.copyOf(mail.values()));
    synchronized (this) {
      marks.add(new Mark(backupId, start));
      if (marks.size() > MAX_MARKS) marks.remove();
    }
  }

  private List<MailCount> changedMail(Engine engine) {
    List<MailCount> changed = List.of();
    for (int other = 1; other <= engine.partitionCount(); other++) {
      if (other == engine.state().partitionId()) continue;
      MailCount now = MailCount.of(engine.state(), other);
      if (now.equals(mail.put(other, now))) continue;
      if (changed.isEmpty()) changed = new ArrayList<>(2);
      changed.add(now);
    }
    return changed;
  }

  private synchronized void add(Note note) {
    notes.add(note);
    weight += note.weight();
    while (weight > maxWeight) forgetOldest();
  }

  private void forgetOldest() {
    Note oldest = notes.remove();
    weight -= oldest.weight();
    knownIndex = oldest.index();
    for (MailCount count : oldest.mail()) knownMail.put(count.partitionId(), count);
  }

  /// See [io.skep.port.out.Replica#committed].
  public void committed(long index) {
    committedIndex = index;
  }

  long committedIndex() {
    return committedIndex;
  }

  /// The size of all entries that this replica has applied.
  long appliedBytes() {
    return appliedBytes;
  }

  /// The latest marks up to an index, oldest first.
  synchronized List<Mark> marks(long index) {
    return marks.stream()
        .filter(mark -> mark.start() == null || mark.start().index() <= index)
        .toList();
  }

  /// Adds the notes to the entries of one file, and forgets the notes before them.
  ///
  /// @param entries consecutive and committed
  /// @param timesMs of each entry
  synchronized List<ShippedEntry> describe(List<LogEntry> entries, long[] timesMs) {
    while (!notes.isEmpty() && notes.element().index() < entries.getFirst().index()) forgetOldest();
    var described = new ArrayList<ShippedEntry>(entries.size());
    var counts = new TreeMap<>(knownMail);
    Iterator<Note> following = notes.iterator();
    Note next = following.hasNext() ? following.next() : null;
    boolean hasAllCounts = false;
    for (LogEntry entry : entries) {
      List<MailCount> changed = List.of();
      List<Content> documents = List.of();
      if (next != null && next.index() == entry.index()) {
        changed = next.mail();
        documents = next.documents();
        for (MailCount count : changed) counts.put(count.partitionId(), count);
        next = following.hasNext() ? following.next() : null;
      }
      boolean isKnown = entry.index() >= knownIndex;
      if (isKnown && !hasAllCounts) changed = List.copyOf(counts.values());
      hasAllCounts = isKnown;
      described.add(
          new ShippedEntry(entry, timesMs[described.size()], isKnown, changed, documents));
    }
    return described;
  }

  /// Whether the notes cover the documents of this entry and of all later entries.
  synchronized boolean isCompleteFrom(long index) {
    return index > knownIndex;
  }
}
