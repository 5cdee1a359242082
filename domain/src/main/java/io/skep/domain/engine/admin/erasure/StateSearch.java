package io.skep.domain.engine.admin.erasure;

import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.Identity;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.engine.admin.idempotency.StoredKey;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import io.skep.domain.engine.process.message.Message;
import io.skep.domain.engine.process.message.MessageContent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Searches a partition's state for the values of an erasure, in the parts that the history does
/// not show. It reads one page at a time, so that commands can run in between, and changes nothing.
public final class StateSearch {
  /// A page ends after this many items or bytes. Each item may have to be read from the disk.
  private static final int PAGE_ITEMS = 256;

  private static final int PAGE_BYTES = 1 << 20;

  /// An estimate for the parts of a document's entry that have a fixed size.
  private static final int DOCUMENT_BYTES = 512;

  private final State state;
  private final SearchedValues values;
  private final List<String> tenantIds;
  private final ResponseSearch responses;
  private final List<Found> found = new ArrayList<>();
  private int items;
  private long bytes;

  /// The parts, in the order in which they are searched.
  public enum Part implements Numbered {
    BUFFERED_MESSAGES(1),
    /// The responses that are stored with idempotency keys.
    STORED_RESPONSES(2),
    IDENTITIES(3),
    /// The values and reasons of batches that have not ended. They are few, and on the first page.
    BATCH_OPERATIONS(4);

    private final int number;

    Part(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// An item that contains a value.
  ///
  /// @param key of a stored response: see [ErasureCommand.EraseResponses]
  /// @param isWord whether the value is a whole word there
  /// @param expiresAtMs epoch milliseconds; 0 if it does not expire
  public record Found(Part part, long key, boolean isWord, long expiresAtMs) {}

  /// The position after which a page begins.
  public record Cursor(Part part, long atMs, long key) {
    public static final Cursor START = startOf(Part.BUFFERED_MESSAGES);

    /// Where [StateSearch#responses] begins.
    public static final Cursor RESPONSES = startOf(Part.STORED_RESPONSES);

    private static Cursor startOf(Part part) {
      return new Cursor(part, Long.MIN_VALUE, 0);
    }
  }

  /// One page, which may be empty though another follows.
  ///
  /// @param next `null` on the last page
  public record Page(List<Found> found, @Nullable Cursor next) {}

  private StateSearch(State state, SearchedValues values, Set<String> ids, List<String> tenantIds) {
    responses = new ResponseSearch(values, ids, tenantIds);
    this.state = state;
    this.values = values;
    this.tenantIds = tenantIds;
  }

  /// Searches one page, between two turns.
  ///
  /// @param tenantIds of the caller; empty for all. Identities and most responses have no tenant
  public static Page page(State state, SearchedValues values, List<String> tenantIds, Cursor from) {
    var search = new StateSearch(state, values, Set.of(), tenantIds);
    if (from.equals(Cursor.START)) search.searchBatches();
    Cursor next = from;
    while (next != null && search.hasRoom()) next = search.step(next);
    return new Page(search.found, next);
  }

  /// Searches one page of the stored responses only.
  ///
  /// @param ids of documents and process instances. A response that names one matches as a word
  public static Page responses(
      State state, SearchedValues values, List<String> ids, List<String> tenantIds, Cursor from) {
    var search = new StateSearch(state, values, new HashSet<>(ids), tenantIds);
    for (Cursor next = from;
        next != null && next.part() == Part.STORED_RESPONSES;
        next = search.step(next)) if (!search.hasRoom()) return new Page(search.found, next);
    return new Page(search.found, null);
  }

  private boolean hasRoom() {
    return items < PAGE_ITEMS && bytes < PAGE_BYTES;
  }

  private @Nullable Cursor step(Cursor from) {
    if (from.part() == Part.IDENTITIES) {
      items++;
      long page = state.directory().visitPageAfter(from.key(), this::searchIdentity);
      return page == 0 ? null : new Cursor(from.part(), from.atMs(), page);
    }
    boolean isMessage = from.part() == Part.BUFFERED_MESSAGES;
    DueIndex.Kind kind = isMessage ? DueIndex.Kind.MESSAGE : DueIndex.Kind.KEY_PAGE;
    DueIndex.Due due = state.due().after(kind, from.atMs(), from.key());
    if (due == null) return Cursor.startOf(isMessage ? Part.STORED_RESPONSES : Part.IDENTITIES);
    items++;
    if (isMessage) state.aggregates().visit(due.key(), _ -> searchMessage(due.key()));
    else searchResponses(due.key(), due.atMs());
    return new Cursor(from.part(), due.atMs(), due.key());
  }

  private void searchResponses(long pageKey, long expiresAtMs) {
    for (StoredKey stored : state.idempotencyKeys().answeredIn(pageKey)) {
      bytes += stored.response().length;
      add(
          Part.STORED_RESPONSES,
          stored.request().idHigh(),
          expiresAtMs,
          responses.match(stored.response()));
    }
  }

  private void searchMessage(long key) {
    Message stored = state.messages().get(key);
    MessageContent message = stored.content();
    if (!tenantIds.isEmpty() && !tenantIds.contains(message.tenantId())) return;
    search(
        Part.BUFFERED_MESSAGES,
        stored.key(),
        message.deadlineMs(),
        message.name(),
        message.correlationKey(),
        message.messageId(),
        message.businessId(),
        message.variables().toString());
  }

  private void searchBatches() {
    for (RunningBatch batch : state.batches().all()) {
      VariableUpdate update = batch.work().variableUpdate();
      boolean isVisible =
          tenantIds.isEmpty()
              || (!batch.tenantIds().isEmpty() && tenantIds.containsAll(batch.tenantIds()));
      if (!isVisible) continue;
      String[] texts =
          update == null
              ? new String[] {batch.work().reason()}
              : new String[] {update.name(), update.value(), update.expression()};
      search(Part.BATCH_OPERATIONS, batch.key(), 0, texts);
    }
  }

  private void searchIdentity(DirectoryEntry entry) {
    if (!(entry instanceof Identity identity)) return;
    String email = identity instanceof Identity.User user ? user.email() : "";
    search(Part.IDENTITIES, identity.key(), 0, identity.id(), identity.name(), email);
  }

  private void search(Part part, long key, long expiresAtMs, String... texts) {
    Match match = Match.NONE;
    for (String text : texts) {
      bytes += text.length();
      match = match.or(values.in(text));
    }
    add(part, key, expiresAtMs, match);
  }

  private void add(Part part, long key, long expiresAtMs, Match match) {
    if (match != Match.NONE) found.add(new Found(part, key, match == Match.WORD, expiresAtMs));
  }

  /// One page of the documents that a caller can see, in the order of their IDs; empty after the
  /// last page.
  ///
  /// @param afterId the last ID of the previous page; empty for the first page
  /// @param tenantIds of the caller; empty for all
  public static List<Document> documents(State state, String afterId, List<String> tenantIds) {
    var page = new ArrayList<Document>();
    long size = 0;
    for (Document document : state.documents().listing().documents()) {
      if (document.id().compareTo(afterId) <= 0 || !document.isVisibleTo(tenantIds)) continue;
      page.add(document);
      DocumentMetadata metadata = document.metadata();
      size += DOCUMENT_BYTES + metadata.fileName().length() + metadata.properties().text().length;
      if (size >= PAGE_BYTES) break;
    }
    return page;
  }
}
