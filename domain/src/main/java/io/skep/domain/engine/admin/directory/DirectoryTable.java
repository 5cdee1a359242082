package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryCursor;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Predefined;
import io.skep.domain.directory.SessionRegister;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.DirectoryPaged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.DirectoryVersioned;
import io.skep.domain.engine.admin.directory.DirectoryEvent.EntriesConfigured;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberAdded;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberRemoved;
import io.skep.domain.engine.admin.directory.DirectoryEvent.SessionRegisterChanged;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A partition's directory of identity data. Only [io.skep.domain.engine.State#apply] changes it.
///
/// All entries are in memory. They are stored in the state's head until [DirectoryPaged], and in
/// [DirectoryPages] from then on. Lookups exclude predefined entries.
public final class DirectoryTable implements IndexedTable {
  private static final Journal.Undoable BY_RUNNING = (_, undo) -> ((Runnable) undo).run();

  private static final long NOT_COUNTED = -1;

  private final Journal journal;
  private final Aggregates aggregates;
  private final LongSupplier newKeys;
  private final GroupNameIndex groupNames = new GroupNameIndex();
  private final TreeSet<Long> marks = new TreeSet<>();
  private Directory directory = Directory.INITIAL;
  private DirectoryPages pages;
  private boolean isPaged;

  /// [#NOT_COUNTED] until it is first needed, and once there are too many entries for it to matter.
  private long unpagedBytes = NOT_COUNTED;

  /// @param newKeys generates the key of a new page, also while events are replayed
  public DirectoryTable(Journal journal, Aggregates aggregates, LongSupplier newKeys) {
    this.journal = journal;
    this.aggregates = aggregates;
    this.newKeys = newKeys;
    pages = new DirectoryPages(journal, aggregates, newKeys);
  }

  public void apply(DirectoryEvent event) {
    switch (event) {
      case IdentityChanged(Change change, Identity identity) ->
          change(identity, change == Change.DELETED);
      case AuthorizationChanged(Change change, Authorization authorization) ->
          change(authorization, change == Change.DELETED);
      case MemberAdded(_, Member member) -> change(member, false);
      case MemberRemoved(_, Member member) -> change(member, true);
      case EntriesConfigured(List<Long> added) -> {
        marks.addAll(added);
        onUndo(() -> added.forEach(marks::remove));
      }
      case SessionRegisterChanged(SessionRegister next) -> {
        SessionRegister before = directory.sessions();
        directory = directory.with(next);
        onUndo(() -> directory = directory.with(before));
      }
      case DirectoryVersioned(long next) -> {
        long before = version();
        directory = directory.at(next);
        onUndo(() -> directory = directory.at(before));
      }
      case DirectoryPaged _ -> {
        isPaged = true;
        onUndo(() -> isPaged = false);
        fillPages();
      }
    }
  }

  private void onUndo(Runnable undo) {
    journal.note(BY_RUNNING, 0, undo);
  }

  /// Applies a change, and journals its inverse. Journaling the previous directory instead would
  /// cost kilobytes for each event of a large turn.
  private void change(DirectoryEntry entry, boolean isDeleted) {
    DirectoryEntry before = directory.find(entry);
    DirectoryEntry after = isDeleted ? null : entry;
    replace(before, after);
    onUndo(() -> replace(after, before));
    if (!isPaged) return;
    if (isDeleted) pages.remove(entry);
    else pages.put(entry);
  }

  private void replace(@Nullable DirectoryEntry before, @Nullable DirectoryEntry after) {
    if (after != null) directory = directory.with(List.of(after));
    else if (before != null) directory = directory.without(List.of(before));
    derive(before, after);
  }

  private void derive(@Nullable DirectoryEntry before, @Nullable DirectoryEntry after) {
    if (before instanceof Group || after instanceof Group)
      groupNames.changed((Group) before, (Group) after, directory);
    if (count() > DirectoryLimits.MAX_UNPAGED_ENTRIES) unpagedBytes = NOT_COUNTED;
    if (unpagedBytes == NOT_COUNTED) return;
    if (before != null) unpagedBytes -= Entries.bytes(before);
    if (after != null) unpagedBytes += Entries.bytes(after);
  }

  private void fillPages() {
    directory.storedAfter(DirectoryCursor.START).forEach(pages::put);
  }

  /// Stores the remaining entries in new pages, after a purge has deleted all aggregates.
  public void purged() {
    pages = new DirectoryPages(journal, aggregates, newKeys);
    if (isPaged) fillPages();
  }

  // ---- look-ups

  /// The current directory, which any thread may read. Call it between two turns.
  public Directory current() {
    return directory;
  }

  /// See [Directory#version].
  public long version() {
    return directory.version();
  }

  SessionRegister sessions() {
    return directory.sessions();
  }

  /// `null` if there is none.
  @Nullable Identity find(IdentityType type, String id) {
    Identity found = directory.find(type, id);
    return found == null || Predefined.has(found) ? null : found;
  }

  /// The groups that can be referenced by name, oldest first.
  Collection<Group> namedGroups() {
    return groupNames.oldestFirst();
  }

  boolean has(Member member) {
    return directory.find(member) != null;
  }

  /// `null` if there is none.
  @Nullable Authorization authorization(long key) {
    return Predefined.authorization(key) == null ? directory.authorization(key) : null;
  }

  /// The key of an authorization with the same content; 0 if there is none.
  long keyOfSame(Authorization authorization) {
    for (Authorization each : directory.authorizationsLike(authorization))
      if (!Predefined.has(each) && each.equals(authorization.withKey(each.key())))
        return each.key();
    return 0;
  }

  /// Whether a configuration has ever listed the entry with this mark.
  boolean isConfigured(long mark) {
    return marks.contains(mark);
  }

  int count() {
    return directory.size();
  }

  /// The sum of [Entries#bytes]. Only for a directory within the unpaged number of entries.
  long unpagedBytes() {
    if (unpagedBytes == NOT_COUNTED)
      unpagedBytes = directory.storedAfter(DirectoryCursor.START).mapToLong(Entries::bytes).sum();
    return unpagedBytes;
  }

  // ---- the head

  /// Whether the entries are stored in pages.
  public boolean isPaged() {
    return isPaged;
  }

  /// Whether the partition needs a [DirectoryCommand.PageDirectory].
  public boolean awaitsPaging() {
    return !isPaged && count() > 0;
  }

  /// The part that is stored in the state's head, which any thread may write. Returns `null` if the
  /// directory was never changed.
  public @Nullable StoredDirectory stored() {
    if (version() == 0) return null;
    DirectoryContent content =
        isPaged ? DirectoryContent.of(List.of(), sessions()) : directory.content();
    return new StoredDirectory(version(), content, List.copyOf(marks));
  }

  /// Reads what [StoredDirectory#write] has stored into an empty table.
  public void read(StateReader in) {
    StoredDirectory stored = RecordForm.of(StoredDirectory.class).read(in);
    if (stored == null) throw new CorruptStateException("Expected a directory, but there is null");
    directory = directory.with(stored.content().sessions()).at(stored.version());
    restore(stored.content().entries());
    marks.addAll(stored.marks());
  }

  /// Marks the directory as paged while the head is restored.
  public void restorePaged() {
    isPaged = true;
  }

  private void restore(List<DirectoryEntry> entries) {
    directory = directory.with(entries);
    for (DirectoryEntry entry : entries) derive(null, entry);
  }

  // ---- pages

  /// The number of pages, each of which is an aggregate.
  public int pageCount() {
    return pages.count();
  }

  /// Visits the entries of the page with the next key. An entry that exists throughout a series of
  /// calls is visited at least once: it only ever moves to a new page.
  ///
  /// @param afterKey 0 for the first page
  /// @return the page's key; 0 after the last page, and once all unpaged entries were visited
  public long visitPageAfter(long afterKey, Consumer<DirectoryEntry> visitor) {
    if (!isPaged) directory.storedAfter(DirectoryCursor.START).forEach(visitor);
    long key = pages.keyAfter(afterKey);
    if (key != 0) aggregates.visit(key, _ -> pages.entriesOf(key).forEach(visitor));
    return key;
  }

  /// Writes a page for a checkpoint.
  public void write(long pageKey, StateWriter out) {
    pages.write(pageKey, out);
  }

  /// Reads what [#write] has written.
  public void load(Aggregate owner, StateReader in) {
    pages.load(owner, in, directory::shared);
  }

  /// Writes nothing, because all entries of a page stay in memory and are personal data.
  @Override
  public void writeIndexEntry(long pageKey, StateWriter out) {}

  /// Reads the page itself, because its index entry is empty.
  @Override
  public void restoreIndexEntry(long pageKey, StateReader in) {
    aggregates.visit(
        pageKey,
        _ -> {
          pages.index(pageKey);
          restore(pages.entriesOf(pageKey));
        });
  }

  /// Evicts a page that is stored. Its entries stay in the directory.
  public void forget(long pageKey) {
    pages.forget(pageKey);
  }
}
