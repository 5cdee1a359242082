package io.skep.domain.engine.admin.savedview;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.savedview.SavedViewEvent.ViewRemoved;
import io.skep.domain.engine.admin.savedview.SavedViewEvent.ViewStored;
import io.skep.domain.engine.kernel.store.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// All saved views by key; empty on every partition but the first. [ViewLimits] keep it small
/// enough to search without an index. Only [io.skep.domain.engine.State#apply] calls apply.
public final class SavedViewTable {
  /// A page ends with the view that brings it to this size.
  private static final int PAGE_BYTES = 256 << 10;

  private final Journal journal;
  private final TreeMap<Long, SavedView> byKey = new TreeMap<>();
  private long bytes;

  /// Some views, by ascending key.
  ///
  /// @param isMore whether another page follows the last of them
  public record Page(List<SavedView> views, boolean isMore) {}

  public SavedViewTable(Journal journal) {
    this.journal = journal;
  }

  public void apply(SavedViewEvent event) {
    SavedView before = get(event.key());
    journal.note((key, _) -> set(key, before), event.key(), null);
    switch (event) {
      case ViewStored(SavedView view) -> set(view.key(), view);
      case ViewRemoved(long key) -> set(key, null);
    }
  }

  private void set(long key, @Nullable SavedView view) {
    SavedView before = view == null ? byKey.remove(key) : byKey.put(key, view);
    if (before != null) bytes -= before.bytes();
    if (view != null) bytes += view.bytes();
  }

  @Nullable SavedView get(long key) {
    return byKey.get(key);
  }

  /// The total of [SavedView#bytes].
  long bytes() {
    return bytes;
  }

  public int count() {
    return byKey.size();
  }

  /// An immutable copy, by ascending key.
  public List<SavedView> all() {
    return List.copyOf(byKey.values());
  }

  List<SavedView> ownedBy(ViewOwner owner) {
    return byKey.values().stream().filter(view -> view.owner().equals(owner)).toList();
  }

  /// The next page of the views that a selection matches.
  ///
  /// @param afterKey the last key of the previous page; 0 for the first page
  public Page page(Predicate<SavedView> selection, long afterKey) {
    var views = new ArrayList<SavedView>();
    int size = 0;
    for (SavedView view : byKey.tailMap(afterKey, false).values()) {
      if (!selection.test(view)) continue;
      if (size >= PAGE_BYTES) return new Page(views, true);
      views.add(view);
      size += view.bytes();
    }
    return new Page(views, false);
  }

  /// Writes the result of [#all] for a snapshot. Any thread may call it.
  public static void write(List<SavedView> views, StateWriter out) {
    out.writeInt(views.size());
    for (SavedView view : views) RecordForm.of(SavedView.class).write(view, out);
  }

  /// Reads what [#write] has stored into an empty table.
  public void read(StateReader in) {
    for (int left = in.readCount(); left > 0; left--) {
      SavedView view = RecordForm.of(SavedView.class).read(in);
      if (view == null) throw new CorruptStateException("Expected a saved view, but there is null");
      set(view.key(), view);
    }
  }
}
