package io.skep.gateway.document;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteDocument;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteOrigin;
import io.skep.domain.engine.admin.document.Documents;
import io.skep.gateway.document.DocumentLookup.Found;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentDirectory;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/// Uploads, reads, deletes and links documents for clients.
@Singleton
final class DocumentStoreUseCase implements DocumentStore {
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}");

  /// The most concurrent downloads of documents with several pieces. Each keeps a piece in memory
  /// until its client has read it.
  private static final int MAX_DOWNLOADS = 64;

  private static final long DOWNLOAD_WAIT_SECONDS = 10;

  private final DocumentCalls calls;
  private final DocumentLookup lookup;
  private final DocumentLinks links;
  private final DocumentDirectory directory;
  private final DocumentSettings settings;
  private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS, true);

  @Inject
  DocumentStoreUseCase(
      DocumentCalls calls,
      DocumentLookup lookup,
      DocumentLinks links,
      DocumentDirectory directory,
      DocumentSettings settings) {
    this.calls = calls;
    this.lookup = lookup;
    this.links = links;
    this.directory = directory;
    this.settings = settings;
  }

  /// Whether a text is a valid document ID.
  static boolean isId(String id) {
    return ID.matcher(id).matches();
  }

  private static void checkId(String id) {
    if (isId(id)) return;
    throw new DocumentException(
        Reason.INVALID_ARGUMENT,
        "Expected a documentId of up to 200 letters, digits, dots, dashes and underscores, but it is '%s'"
            .formatted(id));
  }

  @Override
  public Upload upload(String wantedId, InputStream content) {
    String id = wantedId.isEmpty() ? UUID.randomUUID().toString() : wantedId;
    checkId(id);
    try {
      if (!wantedId.isEmpty() && isInDirectory(id))
        throw new DocumentException(Reason.ALREADY_EXISTS, Documents.exists(id));
      var sink = ReplicatedUpload.open(calls, id, settings.limits());
      return new DocumentUpload(id, content, sink, settings);
    } catch (IOException e) {
      throw CheckedDownload.failure(id, e);
    }
  }

  private boolean isInDirectory(String id) throws IOException {
    try {
      return lookup.isLocal(directory.find(id));
    } catch (DamagedContentException _) {
      return true;
    }
  }

  @Override
  public Download open(String id, String contentHash, List<String> tenantIds) {
    Found found = visible(id, tenantIds);
    String hash = requireNonNull(found.document()).content().hash();
    if (!contentHash.isEmpty() && !contentHash.equals(hash)) {
      throw new DocumentException(
          Reason.INVALID_ARGUMENT,
          "Expected the content of document '%s' to have the hash %s, but it has %s"
              .formatted(id, contentHash, hash));
    }
    return download(found);
  }

  @Override
  public Download open(Link link) {
    String id = link.documentId();
    if (!isId(id)) throw DocumentLinks.changed();
    Found found;
    try {
      found = link.contentHash().isEmpty() ? lookup.find(id) : lookup.inCluster(id, null);
      links.check(link, found);
    } catch (IOException e) {
      throw CheckedDownload.failure(id, e);
    }
    return download(found);
  }

  private Found visible(String id, List<String> tenantIds) {
    checkId(id);
    Found found;
    try {
      found = lookup.find(id);
    } catch (IOException e) {
      throw CheckedDownload.failure(id, e);
    }
    if (found.document() != null && found.document().isVisibleTo(tenantIds)) return found;
    throw new DocumentException(Reason.NOT_FOUND, Documents.notFound(id));
  }

  private Download download(Found found) {
    Document document = requireNonNull(found.document());
    CheckedDownload.Pieces pieces =
        found.isLocal()
            ? new DirectoryReader(directory, document, settings.pieceBytes())
            : new ReplicaReader(calls, document);
    boolean isLarge = document.content().size() > settings.pieceBytes();
    if (isLarge) awaitRoom();
    try {
      return new CheckedDownload(document, pieces, isLarge ? downloads::release : () -> {});
    } catch (DocumentException e) {
      // The copies of a document that was deleted just now are gone as well.
      if (!document.equals(visible(document.id(), List.of()).document()))
        throw new DocumentException(Reason.NOT_FOUND, Documents.notFound(document.id()));
      throw e;
    }
  }

  private void awaitRoom() {
    try {
      if (downloads.tryAcquire(DOWNLOAD_WAIT_SECONDS, SECONDS)) return;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new DocumentException(
        Reason.UNAVAILABLE,
        "Expected fewer than %d concurrent downloads of large documents, but the limit is reached: try again later"
            .formatted(MAX_DOWNLOADS));
  }

  @Override
  public void delete(String id, List<String> tenantIds) {
    try {
      Found found;
      try {
        found = visible(id, tenantIds);
      } catch (DocumentException e) {
        if (e.reason() != Reason.DAMAGED) throw e;
        directory.delete(id);
        return;
      }
      if (found.isLocal()) {
        // An import of this very file may be under way.
        calls.ask(new DeleteOrigin(id, DocumentLookup.fingerprintOf(requireNonNull(found.file()))));
        directory.delete(id);
      } else {
        calls.ask(new DeleteDocument(id, tenantIds));
      }
    } catch (IOException e) {
      throw CheckedDownload.failure(id, e);
    }
  }

  @Override
  public Link link(String id, long spanMs, List<String> tenantIds) {
    try {
      return links.sign(visible(id, tenantIds), spanMs);
    } catch (IOException e) {
      throw CheckedDownload.failure(id, e);
    }
  }
}
