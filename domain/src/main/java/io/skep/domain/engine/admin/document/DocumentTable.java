package io.skep.domain.engine.admin.document;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentRemoved;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentStored;
import io.skep.domain.engine.admin.document.DocumentEvent.LinkKeyChosen;
import io.skep.domain.engine.admin.document.DocumentEvent.OriginTaken;
import io.skep.domain.engine.admin.document.DocumentEvent.UploadBegun;
import io.skep.domain.engine.admin.document.DocumentEvent.UploadEnded;
import io.skep.domain.engine.kernel.store.Journal;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The entries of all documents and open uploads, without their bytes. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class DocumentTable {
  private static final Journal.Undoable BY_RUNNING = (_, undo) -> ((Runnable) undo).run();

  private final Journal journal;
  private final TreeMap<String, Document> byId = new TreeMap<>();
  private final TreeSet<Document> byExpiry = new TreeSet<>(new ExpiryOrder());
  private final TreeMap<String, Upload> uploads = new TreeMap<>();
  private final TreeSet<Long> fingerprints = new TreeSet<>();
  private long revision;
  private long lastNumber;
  private String linkKey = "";
  private long bytes;
  private long metadataLength;

  private static final class ExpiryOrder implements Comparator<Document> {
    @Override
    public int compare(Document one, Document other) {
      int order = Long.compare(one.metadata().expiresAtMs(), other.metadata().expiresAtMs());
      return order != 0 ? order : one.id().compareTo(other.id());
    }
  }

  public DocumentTable(Journal journal) {
    this.journal = journal;
  }

  public void apply(DocumentEvent event) {
    revision++;
    onUndo(() -> revision--);
    switch (event) {
      case UploadBegun(Upload upload) -> {
        long before = lastNumber;
        lastNumber = Content.numberOf(upload.name());
        uploads.put(upload.name(), upload);
        onUndo(() -> lastNumber = before);
        onUndo(() -> uploads.remove(upload.name()));
      }
      case UploadEnded(String name) -> {
        Upload before = uploads.remove(name);
        onUndo(() -> uploads.put(name, before));
      }
      case DocumentStored(Document document) -> change(document.id(), document);
      case DocumentRemoved(String id) -> change(id, null);
      case OriginTaken(long fingerprint) -> {
        if (fingerprints.add(fingerprint)) onUndo(() -> fingerprints.remove(fingerprint));
      }
      case LinkKeyChosen(String chosen) -> {
        String before = linkKey;
        linkKey = chosen;
        onUndo(() -> linkKey = before);
      }
    }
  }

  private void onUndo(Runnable undo) {
    journal.note(BY_RUNNING, 0, undo);
  }

  private void change(String id, @Nullable Document document) {
    Document before = byId.get(id);
    set(id, document);
    onUndo(() -> set(id, before));
  }

  /// @param document `null` for none
  private void set(String id, @Nullable Document document) {
    Document before = document == null ? byId.remove(id) : byId.put(id, document);
    if (before != null) {
      byExpiry.remove(before);
      bytes -= before.content().size();
      metadataLength -= before.metadata().length();
    }
    if (document != null) {
      if (document.metadata().expiresAtMs() != DocumentMetadata.NEVER) byExpiry.add(document);
      bytes += document.content().size();
      metadataLength += document.metadata().length();
    }
  }

  /// The document, or `null` if there is none or it has expired.
  ///
  /// @param nowMs epoch milliseconds
  public @Nullable Document find(String id, long nowMs) {
    Document document = byId.get(id);
    return document == null || document.hasExpired(nowMs) ? null : document;
  }

  /// Whether the file with this fingerprint was imported or deleted.
  public boolean isTaken(long fingerprint) {
    return fingerprints.contains(fingerprint);
  }

  /// The number of changes so far, which is the same on all replicas at one position; 0 if there
  /// never was a document or an upload.
  public long revision() {
    return revision;
  }

  /// The key that signs links, in hexadecimal digits; empty before the first document.
  public String linkKey() {
    return linkKey;
  }

  /// When the next document or upload expires, epoch milliseconds; [DocumentMetadata#NEVER] if none
  /// does.
  public long nextExpiryMs() {
    long next =
        byExpiry.isEmpty() ? DocumentMetadata.NEVER : byExpiry.first().metadata().expiresAtMs();
    for (Upload upload : uploads.values()) next = Math.min(next, upload.expiresAtMs());
    return next;
  }

  List<Document> expired(long nowMs, int most) {
    return byExpiry.stream().takeWhile(each -> each.hasExpired(nowMs)).limit(most).toList();
  }

  List<Upload> expiredUploads(long nowMs, int most) {
    return uploads.values().stream()
        .filter(each -> each.expiresAtMs() <= nowMs)
        .limit(most)
        .toList();
  }

  /// The open upload with this name; `null` if there is none.
  @Nullable Upload upload(String name) {
    return uploads.get(name);
  }

  int uploadCount() {
    return uploads.size();
  }

  long lastNumber() {
    return lastNumber;
  }

  int count() {
    return byId.size();
  }

  long bytes() {
    return bytes;
  }

  long metadataLength() {
    return metadataLength;
  }

  /// Returns an immutable copy of the table. Copies one reference for each document.
  public DocumentListing listing() {
    return new DocumentListing(
        revision,
        lastNumber,
        linkKey,
        List.copyOf(byId.values()),
        List.copyOf(uploads.values()),
        List.copyOf(fingerprints));
  }

  /// Reads what [DocumentListing#write] has stored into an empty table.
  public void read(StateReader in) {
    DocumentListing stored = RecordForm.of(DocumentListing.class).read(in);
    if (stored == null) throw new CorruptStateException("Expected documents, but there is null");
    revision = stored.revision();
    lastNumber = stored.lastNumber();
    linkKey = stored.linkKey();
    for (Document document : stored.documents()) set(document.id(), document);
    for (Upload upload : stored.uploads()) uploads.put(upload.name(), upload);
    fingerprints.addAll(stored.fingerprints());
  }
}
