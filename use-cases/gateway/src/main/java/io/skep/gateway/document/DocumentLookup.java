package io.skep.gateway.document;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.protocol.DocumentRequest.FindDocument;
import io.skep.domain.protocol.DocumentRequest.FindOrigins;
import io.skep.domain.protocol.DocumentRequest.OriginFile;
import io.skep.domain.protocol.QueryResult.DocumentFound;
import io.skep.domain.protocol.QueryResult.OriginsFound;
import io.skep.port.out.Clock;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentDirectory;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Resolves a document ID at this gateway: to a file in the local directory until that file is
/// imported, and otherwise to the cluster's document.
final class DocumentLookup {
  private final DocumentCalls calls;
  private final DocumentDirectory directory;
  private final Clock clock;

  /// @param document `null` if there is none
  /// @param isLocal whether the document is only in the local directory
  /// @param linkKey the cluster's key; empty for a local document, and before the first document
  /// @param file the local file with that ID, even if it is imported; `null` if there is none
  record Found(
      @Nullable Document document, boolean isLocal, String linkKey, @Nullable Document file) {}

  @Inject
  DocumentLookup(DocumentCalls calls, DocumentDirectory directory, Clock clock) {
    this.calls = calls;
    this.directory = directory;
    this.clock = clock;
  }

  /// @throws DamagedContentException if there is nothing but a file that cannot be read
  Found find(String id) throws IOException {
    Document file;
    try {
      file = directory.find(id);
    } catch (IOException e) {
      Found found = inCluster(id, null);
      if (found.document() == null) throw e;
      return found;
    }
    return isLocal(file) ? new Found(file, true, "", file) : inCluster(id, file);
  }

  /// Whether a file of the directory is a document that the cluster has not heard of.
  ///
  /// @param file maybe `null`
  boolean isLocal(@Nullable Document file) {
    if (file == null || file.hasExpired(clock.nowMs())) return false;
    var asked = new FindOrigins(List.of(new OriginFile(file.id(), fingerprintOf(file))));
    return !((OriginsFound) calls.ask(asked)).unknown().isEmpty();
  }

  /// @param file see [Found#file]
  Found inCluster(String id, @Nullable Document file) {
    var found = (DocumentFound) calls.ask(new FindDocument(id));
    return new Found(found.document(), false, found.linkKey(), file);
  }

  /// The fingerprint of a document in the local directory.
  static long fingerprintOf(Document file) {
    return file.origins().getFirst().fingerprint();
  }
}
