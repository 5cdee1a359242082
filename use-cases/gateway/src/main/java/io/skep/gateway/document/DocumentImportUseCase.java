package io.skep.gateway.document;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.skep.crypto.digest.ContentDigest;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.domain.protocol.DocumentRequest.FindOrigins;
import io.skep.domain.protocol.DocumentRequest.OriginFile;
import io.skep.domain.protocol.QueryResult.OriginsFound;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentImport;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.document.DocumentDirectory;
import io.skep.port.out.document.DocumentDirectory.Entry;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Imports the files of this node's local document directory into the cluster.
///
/// A file stays until its document is deleted or expires. The cluster remembers each imported file,
/// so none is imported twice.
@Singleton
final class DocumentImportUseCase implements DocumentImport {
  private static final long LOOK_MS = 10_000;
  private static final long RETRY_MS = 1_000;

  /// The most files in one request, which has to fit into a message.
  private static final int BATCH = 200;

  private final DocumentCalls calls;
  private final DocumentLookup lookup;
  private final DocumentDirectory directory;
  private final DocumentSettings unlimited;
  private final Clock clock;
  private final OperatorLog log;
  private final CountDownLatch stopped = new CountDownLatch(1);

  /// A cache, so that each file is opened only once.
  private final Map<Entry, OriginFile> known = new HashMap<>();

  /// The skipped files for which a warning was logged.
  private final Set<Entry> reported = new HashSet<>();

  private int imported;
  private boolean isFailing;

  @Inject
  DocumentImportUseCase(
      DocumentCalls calls,
      DocumentLookup lookup,
      DocumentDirectory directory,
      DocumentSettings settings,
      Clock clock,
      OperatorLog log) {
    this.calls = calls;
    this.lookup = lookup;
    this.directory = directory;
    this.unlimited =
        new DocumentSettings(
            null, null, DocumentLimits.NONE, Long.MAX_VALUE, settings.pieceBytes());
    this.clock = clock;
    this.log = log;
  }

  @Override
  public void start() {
    if (directory.isSet()) Thread.ofPlatform().daemon().name("document-import").start(this::run);
  }

  @Override
  public void stop() {
    stopped.countDown();
  }

  private void run() {
    try {
      for (long pauseMs = 0; !stopped.await(pauseMs, MILLISECONDS); )
        pauseMs = look() ? LOOK_MS : RETRY_MS;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Scans the directory once.
  ///
  /// @return false if the cluster cannot accept documents now
  boolean look() {
    try {
      List<Entry> entries = directory.list();
      isFailing = false;
      known.keySet().retainAll(new HashSet<>(entries));
      for (List<Entry> batch : entries.stream().gather(Gatherers.windowFixed(BATCH)).toList())
        if (!lookAt(batch)) return false;
      if (imported > 0)
        log.info(
            "Imported %d documents from this node's local document directory".formatted(imported));
      imported = 0;
    } catch (DocumentException _) {
      return false;
    } catch (IOException | RuntimeException e) {
      if (!isFailing)
        log.error("Failed to import the documents from this node's local document directory", e);
      isFailing = true;
    }
    return true;
  }

  private boolean lookAt(List<Entry> batch) {
    var entries = new HashMap<OriginFile, Entry>();
    for (Entry entry : batch) {
      OriginFile file = known.computeIfAbsent(entry, this::identify);
      if (file != null) entries.put(file, entry);
    }
    if (entries.isEmpty()) return true;
    var asked = new FindOrigins(List.copyOf(entries.keySet()));
    var found = (OriginsFound) calls.ask(asked);
    for (var each : entries.entrySet()) {
      long fingerprint = each.getKey().fingerprint();
      boolean isGone = found.gone().contains(fingerprint);
      if (!isGone && !found.unknown().contains(fingerprint)) continue;
      if (stopped.getCount() == 0) return false;
      try {
        Document file = directory.find(each.getKey().documentId());
        if (file == null || DocumentLookup.fingerprintOf(file) != fingerprint) continue;
        if (isGone || file.hasExpired(clock.nowMs())) directory.delete(file.id());
        else if (!take(each.getValue(), file)) return false;
      } catch (IOException e) {
        skip(each.getValue(), e.getMessage());
      }
    }
    return true;
  }

  /// `null` if it holds no document.
  private @Nullable OriginFile identify(Entry entry) {
    if (!DocumentStoreUseCase.isId(entry.id())) return null;
    try {
      Document file = directory.find(entry.id());
      return file == null ? null : new OriginFile(file.id(), DocumentLookup.fingerprintOf(file));
    } catch (IOException e) {
      skip(entry, e.getMessage());
      return null;
    }
  }

  /// @return false if the cluster cannot take documents now
  private boolean take(Entry entry, Document file) throws IOException {
    Document other = lookup.inCluster(file.id(), file).document();
    if (other != null && !other.content().hash().equals(file.content().hash())) {
      skip(entry, "the cluster has another document with this id; this gateway serves its own");
      return true;
    }
    try (InputStream in = directory.open(file.id())) {
      ContentDigest.of(in).check(file.content());
    }
    try (ReplicatedUpload upload = ReplicatedUpload.open(calls, "", DocumentLimits.NONE);
        InputStream in = directory.open(file.id())) {
      if (upload == null) return false;
      Content content = DocumentUpload.transfer(in, upload, unlimited);
      // Another process has replaced the file. The next scan finds the new one.
      if (!content.hash().equals(file.content().hash())) return true;
      upload.keep(
          new Document(file.id(), content, file.metadata(), file.tenantIds(), file.origins()));
      imported++;
    } catch (DocumentException e) {
      if (e.reason() == DocumentException.Reason.UNAVAILABLE) throw e;
      skip(entry, e.getMessage());
    }
    return true;
  }

  private void skip(Entry entry, @Nullable String why) {
    if (reported.add(entry))
      log.warn(
          "Document '%s' from this node's local document directory was not imported: %s"
              .formatted(entry.id(), why));
  }
}
