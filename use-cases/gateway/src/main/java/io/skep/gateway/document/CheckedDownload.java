package io.skep.gateway.document;

import io.skep.crypto.digest.ContentDigest;
import io.skep.domain.engine.admin.document.Document;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.out.document.DamagedContentException;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A document download that hashes the bytes as it reads them, and withholds the last piece if the
/// hash is wrong, because a copy can be damaged after it was checked.
final class CheckedDownload implements DocumentStore.Download {
  private final Document document;
  private final Pieces pieces;
  private final Runnable onClose;
  private final ContentDigest digest = new ContentDigest();

  /// Read ahead, so that a document without an intact copy fails before the response has begun.
  private byte @Nullable [] first;

  /// The source of a document's bytes, which are requested in order.
  interface Pieces extends Closeable {
    /// Returns an empty piece only at the end.
    byte[] read(long offset) throws IOException;
  }

  /// @param onClose also runs if the constructor fails
  CheckedDownload(Document document, Pieces pieces, Runnable onClose) {
    this.document = document;
    this.pieces = pieces;
    this.onClose = onClose;
    try {
      first = read();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  @Override
  public Document document() {
    return document;
  }

  @Override
  public byte @Nullable [] next() {
    byte[] piece = first;
    first = null;
    if (piece != null) return piece;
    return digest.size() < document.content().size() ? read() : null;
  }

  private byte[] read() {
    try {
      byte[] piece = pieces.read(digest.size());
      digest.add(piece);
      if (piece.length == 0 || digest.size() >= document.content().size())
        digest.check(document.content());
      return piece;
    } catch (IOException e) {
      throw failure(document.id(), e);
    }
  }

  /// The error for a client whose file cannot be read or written.
  static DocumentException failure(String id, IOException cause) {
    return cause instanceof DamagedContentException
        ? new DocumentException(
            Reason.DAMAGED,
            "Expected document '%s' to match the uploaded content, but it is damaged: delete it, and upload it again (%s)"
                .formatted(id, cause.getMessage()))
        : new DocumentException(
            Reason.INTERNAL,
            "Expected to read or write document '%s', but: %s".formatted(id, cause));
  }

  @Override
  public void close() {
    try {
      pieces.close();
    } catch (IOException _) {
      // A failed close loses nothing, because the file was only read.
    } finally {
      onClose.run();
    }
  }
}
