package io.skep.domain.engine.admin.directory;

import static java.util.Objects.requireNonNull;

import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.EntryOrder;
import io.skep.domain.directory.EntrySize;
import io.skep.domain.directory.SessionRegister;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the directory's entries in pages. Each page is an aggregate that holds one range in the
/// order of [EntryOrder#BY_ID], so a checkpoint writes only the pages that have changed.
final class DirectoryPages {
  /// The page size by [EntrySize], small enough that a stored page is not a large aggregate. Pages
  /// consume keys, so changing the value needs a new logic version.
  private static final int PAGE_BYTES = 10_000;

  private static final RecordForm<DirectoryContent> FORM = RecordForm.of(DirectoryContent.class);

  private final Journal journal;
  private final Aggregates aggregates;
  private final LongSupplier newKeys;
  private final Table<PageRow> rows;
  private final TreeMap<DirectoryEntry, Long> byFirstEntry = new TreeMap<>(EntryOrder.BY_ID);
  private final TreeSet<Long> keys = new TreeSet<>();

  private static final class PageRow extends Row {
    ArrayList<DirectoryEntry> entries;

    PageRow(List<DirectoryEntry> entries) {
      this.entries = new ArrayList<>(entries);
    }

    @Override
    protected Row copy() {
      return new PageRow(entries);
    }
  }

  DirectoryPages(Journal journal, Aggregates aggregates, LongSupplier newKeys) {
    this.journal = journal;
    this.aggregates = aggregates;
    this.newKeys = newKeys;
    rows = new Table<>(journal, aggregates);
  }

  int count() {
    return keys.size();
  }

  /// The lowest page key above `key`; 0 if there is none.
  long keyAfter(long key) {
    Long next = keys.higher(key);
    return next == null ? 0 : next;
  }

  List<DirectoryEntry> entriesOf(long key) {
    return requireNonNull(rows.get(key)).entries;
  }

  /// Adds or replaces an entry.
  void put(DirectoryEntry entry) {
    if (keys.isEmpty()) {
      begin(List.of(entry));
      return;
    }
    long key = keyFor(entry);
    List<DirectoryEntry> entries = rows.edit(key).entries;
    DirectoryEntry first = entries.getFirst();
    int found = Collections.binarySearch(entries, entry, EntryOrder.BY_ID);
    int at = found < 0 ? -found - 1 : found;
    if (found < 0) entries.add(at, entry);
    else entries.set(at, entry);
    if (at == 0) reindex(key, first, entry);
    splitIfFull(entries, at);
  }

  /// Splits an oversized page. An entry at the end gets the new page to itself, so that ascending
  /// IDs leave full pages.
  private void splitIfFull(List<DirectoryEntry> entries, int changedAt) {
    if (entries.size() == 1 || EntrySize.of(entries) <= PAGE_BYTES) return;
    int from = changedAt == entries.size() - 1 ? changedAt : entries.size() / 2;
    List<DirectoryEntry> moved = entries.subList(from, entries.size());
    begin(moved);
    moved.clear();
  }

  /// Removes an entry that exists.
  void remove(DirectoryEntry entry) {
    long key = keyFor(entry);
    List<DirectoryEntry> entries = rows.edit(key).entries;
    int at = Collections.binarySearch(entries, entry, EntryOrder.BY_ID);
    DirectoryEntry removed = entries.remove(at);
    if (at == 0) reindex(key, removed, entries.isEmpty() ? null : entries.getFirst());
    if (entries.isEmpty()) aggregates.end(requireNonNull(rows.remove(key)).owner());
  }

  private long keyFor(DirectoryEntry entry) {
    Map.Entry<DirectoryEntry, Long> page = byFirstEntry.floorEntry(entry);
    return (page == null ? byFirstEntry.firstEntry() : page).getValue();
  }

  private void begin(List<DirectoryEntry> entries) {
    long key = newKeys.getAsLong();
    rows.insert(key, aggregates.begin(Aggregate.Kind.DIRECTORY_PAGE, key), new PageRow(entries));
    reindex(key, null, entries.getFirst());
  }

  /// @param before the page's former first entry; `null` if the page is new
  /// @param after the page's new first entry; `null` if the page is deleted
  private void reindex(long key, @Nullable DirectoryEntry before, @Nullable DirectoryEntry after) {
    setFirst(key, before, after);
    journal.note((_, _) -> setFirst(key, after, before), key, null);
  }

  private void setFirst(long key, @Nullable DirectoryEntry before, @Nullable DirectoryEntry after) {
    if (before == null) keys.add(key);
    else byFirstEntry.remove(before);
    if (after == null) keys.remove(key);
    else byFirstEntry.put(after, key);
  }

  void write(long key, StateWriter out) {
    FORM.write(DirectoryContent.of(entriesOf(key), SessionRegister.EMPTY), out);
  }

  /// @param shared returns the equal entry that is already in memory, to avoid a second copy
  void load(Aggregate owner, StateReader in, UnaryOperator<DirectoryEntry> shared) {
    DirectoryContent content = FORM.read(in);
    if (content == null || content.size() == 0)
      throw new CorruptStateException("Expected a page of identity data, but it is empty");
    var row = new PageRow(content.entries());
    row.entries.replaceAll(shared);
    rows.load(owner.key(), owner, row);
  }

  /// Indexes a page that a restore has loaded.
  void index(long key) {
    setFirst(key, null, entriesOf(key).getFirst());
  }

  void forget(long key) {
    rows.forget(key);
  }
}
