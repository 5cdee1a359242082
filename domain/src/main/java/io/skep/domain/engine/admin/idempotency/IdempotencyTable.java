package io.skep.domain.engine.admin.idempotency;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent.KeyStored;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent.KeysExpired;
import io.skep.domain.engine.admin.idempotency.StoredKey.Status;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A partition's idempotency keys, in pages. Each page is an aggregate that can be evicted, so only
/// the indexes stay in the heap. Only [io.skep.domain.engine.State#apply] calls apply.
public final class IdempotencyTable implements IndexedTable {
  private static final RecordForm<KeyPage> FORM = RecordForm.of(KeyPage.class);

  private final Aggregates aggregates;
  private final DueIndex due;
  private final Table<PageRow> pages;

  // The indexes map numbers to pages. Keys of one page that have the same number share an entry.
  private final FingerprintIndex byId;
  private final FingerprintIndex byWaitingRequest;
  private final FingerprintIndex byInstance;

  /// Contains the open page under the number 0, if there is one.
  private final FingerprintIndex open;

  /// Creates an empty table.
  public IdempotencyTable(Journal journal, Aggregates aggregates, DueIndex due) {
    this.aggregates = aggregates;
    this.due = due;
    pages = new Table<>(journal, aggregates);
    byId = new FingerprintIndex(journal);
    byWaitingRequest = new FingerprintIndex(journal);
    byInstance = new FingerprintIndex(journal);
    open = new FingerprintIndex(journal);
  }

  private static final class PageRow extends Row {
    KeyPage page;

    PageRow(KeyPage page) {
      this.page = page;
    }
  }

  /// A stored key and where it is.
  record Found(long pageKey, int slot, StoredKey stored) {}

  /// How many keys there are, in memory or not.
  public int count() {
    return byId.size();
  }

  /// Whether a command with a key waits for its response.
  public boolean hasWaiting() {
    return !byWaitingRequest.isEmpty();
  }

  /// When a page is deleted, epoch milliseconds; 0 if there is no page with this key.
  public long expiryOfPage(long pageKey) {
    PageRow row = pages.get(pageKey);
    return row == null ? 0 : row.page.expiresAtMs();
  }

  /// The key of a request, unless it is unknown or has expired.
  @Nullable Found find(KeyedRequest request, long nowMs) {
    return find(
        byId,
        request.idHigh(),
        stored -> stored.request().hasSameKey(request) && stored.expiresAtMs() > nowMs);
  }

  /// The key of the command that waits under a request number.
  @Nullable Found findWaiting(long request) {
    return find(byWaitingRequest, request, stored -> refers(stored, Status.WAITING, request));
  }

  /// The key whose response contains values of an instance.
  @Nullable Found findWithValuesOf(long instanceKey) {
    return find(byInstance, instanceKey, stored -> refers(stored, Status.ANSWERED, instanceKey));
  }

  /// The keys with this [KeyedRequest#idHigh] that have a response, expired or not.
  List<Found> findAnswered(long idHigh) {
    var found = new ArrayList<Found>();
    for (long pageKey = 0; (pageKey = byId.after(idHigh, pageKey)) != 0; ) {
      List<StoredKey> keys = page(pageKey).keys();
      for (int slot = 0; slot < keys.size(); slot++) {
        StoredKey stored = keys.get(slot);
        if (stored.request().idHigh() == idHigh && stored.status() == Status.ANSWERED)
          found.add(new Found(pageKey, slot, stored));
      }
    }
    return found;
  }

  /// The keys of a page that have a response. A page on disk does not stay in memory.
  public List<StoredKey> answeredIn(long pageKey) {
    var keys = new ArrayList<StoredKey>();
    aggregates.visit(pageKey, _ -> keys.addAll(page(pageKey).keys()));
    return keys.stream().filter(stored -> stored.status() == Status.ANSWERED).toList();
  }

  private static boolean refers(StoredKey stored, Status status, long reference) {
    return stored.status() == status && stored.reference() == reference;
  }

  private @Nullable Found find(FingerprintIndex index, long number, Predicate<StoredKey> isWanted) {
    for (long pageKey = 0; (pageKey = index.after(number, pageKey)) != 0; ) {
      List<StoredKey> keys = page(pageKey).keys();
      for (int slot = 0; slot < keys.size(); slot++)
        if (isWanted.test(keys.get(slot))) return new Found(pageKey, slot, keys.get(slot));
    }
    return null;
  }

  /// The place for a new key in the open page; `null` if a new page is needed.
  @Nullable Found placeFor(StoredKey stored) {
    long pageKey = open.after(0, 0);
    if (pageKey == 0) return null;
    KeyPage page = page(pageKey);
    return page.hasRoomFor(stored) ? new Found(pageKey, page.keys().size(), stored) : null;
  }

  private KeyPage page(long pageKey) {
    return requireNonNull(pages.get(pageKey)).page;
  }

  /// Applies an event.
  public void apply(IdempotencyEvent event) {
    switch (event) {
      case KeyStored(long pageKey, int slot, StoredKey stored) -> {
        if (pages.get(pageKey) == null) begin(pageKey, stored);
        else store(pageKey, slot, stored);
      }
      case KeysExpired(long pageKey) -> end(pageKey);
    }
  }

  private void begin(long pageKey, StoredKey first) {
    long previous = open.after(0, 0);
    if (previous != 0) {
      pages.edit(previous).page = page(previous).closed();
      open.remove(0, previous);
    }
    var row = new PageRow(new KeyPage(KeyPage.expiryFor(first), true, List.of(first)));
    pages.insert(pageKey, aggregates.begin(Aggregate.Kind.KEY_PAGE, pageKey), row);
    index(pageKey, first);
    index(pageKey, true, row.page.expiresAtMs());
  }

  private void store(long pageKey, int slot, StoredKey stored) {
    KeyPage before = page(pageKey);
    KeyPage after = before.with(slot, stored);
    pages.edit(pageKey).page = after;
    if (slot == before.keys().size()) {
      index(pageKey, stored);
      return;
    }
    StoredKey replaced = before.keys().get(slot);
    if (after.keys().stream()
        .noneMatch(key -> refers(key, replaced.status(), replaced.reference())))
      removeReference(pageKey, replaced);
    index(pageKey, stored);
  }

  private void end(long pageKey) {
    KeyPage page = page(pageKey);
    for (StoredKey stored : page.keys()) {
      remove(byId, stored.request().idHigh(), pageKey);
      removeReference(pageKey, stored);
    }
    if (page.isOpen()) open.remove(0, pageKey);
    due.remove(page.expiresAtMs(), DueIndex.Kind.KEY_PAGE, pageKey);
    aggregates.end(requireNonNull(pages.remove(pageKey)).owner());
  }

  @Override
  public void writeIndexEntry(long pageKey, StateWriter out) {
    KeyPage page = page(pageKey);
    out.writeBoolean(page.isOpen()).writeLong(page.expiresAtMs());
    for (StoredKey stored : page.keys()) {
      boolean hasReference = indexOfReference(stored) != null;
      out.writeLong(stored.request().idHigh()).writeBoolean(hasReference);
      if (hasReference)
        out.writeBoolean(stored.status() == Status.WAITING).writeLong(stored.reference());
    }
  }

  @Override
  public void restoreIndexEntry(long pageKey, StateReader in) {
    index(pageKey, in.readBoolean(), in.readLong());
    while (!in.atEnd()) {
      add(byId, in.readLong(), pageKey);
      if (in.readBoolean())
        add(in.readBoolean() ? byWaitingRequest : byInstance, in.readLong(), pageKey);
    }
  }

  private void index(long pageKey, boolean isOpen, long expiresAtMs) {
    if (isOpen) open.add(0, pageKey);
    due.add(expiresAtMs, DueIndex.Kind.KEY_PAGE, pageKey);
  }

  private void index(long pageKey, StoredKey stored) {
    add(byId, stored.request().idHigh(), pageKey);
    FingerprintIndex byReference = indexOfReference(stored);
    if (byReference != null) add(byReference, stored.reference(), pageKey);
  }

  private void removeReference(long pageKey, StoredKey stored) {
    FingerprintIndex byReference = indexOfReference(stored);
    if (byReference != null) remove(byReference, stored.reference(), pageKey);
  }

  private @Nullable FingerprintIndex indexOfReference(StoredKey stored) {
    return switch (stored.status()) {
      case WAITING -> byWaitingRequest;
      case ANSWERED -> stored.reference() == 0 ? null : byInstance;
      case RESERVED, REDIRECTED, RUNNING -> null;
    };
  }

  private static void add(FingerprintIndex index, long number, long pageKey) {
    if (index.after(number, pageKey - 1) != pageKey) index.add(number, pageKey);
  }

  private static void remove(FingerprintIndex index, long number, long pageKey) {
    if (index.after(number, pageKey - 1) == pageKey) index.remove(number, pageKey);
  }

  /// Evicts a page that is stored.
  public void forget(long pageKey) {
    pages.forget(pageKey);
  }

  /// Writes a page for a checkpoint.
  public void write(long pageKey, StateWriter out) {
    FORM.write(page(pageKey), out);
  }

  /// Reads what [#write] has written.
  public void load(Aggregate owner, StateReader in) {
    pages.load(owner.key(), owner, new PageRow(FORM.read(in)));
  }
}
