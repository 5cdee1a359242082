package io.skep.gateway.document;

import io.skep.crypto.digest.ContentDigest;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.port.in.TenantScope;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.document.DocumentStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Streams a client's upload into a [ReplicatedUpload], with one piece in memory at a time, and
/// enforces the size limits.
final class DocumentUpload implements DocumentStore.Upload {
  private final String id;
  private final ReplicatedUpload sink;
  private final Content content;

  /// Transfers all bytes. Closes the sink if that fails.
  DocumentUpload(String id, InputStream in, ReplicatedUpload sink, DocumentSettings settings)
      throws IOException {
    this.id = id;
    this.sink = sink;
    try {
      content = transfer(in, sink, settings);
    } catch (IOException | RuntimeException e) {
      sink.close();
      throw e;
    }
  }

  /// Writes a stream into a sink, within the limits of the settings.
  static Content transfer(InputStream in, ReplicatedUpload sink, DocumentSettings settings)
      throws IOException {
    var digest = new ContentDigest();
    String hash = "";
    while (hash.isEmpty()) {
      long offset = digest.size();
      byte[] piece = in.readNBytes(settings.pieceBytes());
      digest.add(piece);
      if (digest.size() > settings.maxFileBytes()) {
        throw new DocumentException(
            Reason.TOO_LARGE,
            "Expected a document of at most %d bytes (%s), but it is larger"
                .formatted(settings.maxFileBytes(), DocumentSettings.FILE_SIZE_KEY));
      }
      if (digest.size() > sink.roomBytes())
        throw new DocumentException(Reason.NO_ROOM, settings.limits().sizeExceeded());
      if (piece.length < settings.pieceBytes()) hash = digest.hash();
      sink.write(offset, piece, hash);
    }
    return new Content(sink.name(), digest.size(), hash);
  }

  @Override
  public Document keep(DocumentMetadata said, TenantScope uploader) {
    var metadata =
        new DocumentMetadata(
            said.contentType(),
            said.fileName().isEmpty() ? id : said.fileName(),
            said.expiresAtMs(),
            said.processDefinitionId(),
            said.processInstanceKey(),
            said.properties());
    var document = new Document(id, content, metadata, uploader.assigned(), List.of());
    sink.keep(document);
    return document;
  }

  @Override
  public void close() {
    sink.close();
  }
}
