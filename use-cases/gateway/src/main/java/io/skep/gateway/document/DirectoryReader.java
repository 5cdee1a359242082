package io.skep.gateway.document;

import io.skep.crypto.digest.ContentDigest;
import io.skep.domain.engine.admin.document.Document;
import io.skep.port.out.document.DocumentDirectory;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// Reads a document from this process's directory, after a check of the whole file.
final class DirectoryReader implements CheckedDownload.Pieces {
  private final DocumentDirectory directory;
  private final Document document;
  private final int pieceBytes;

  /// `null` before the first piece.
  private @Nullable InputStream in;

  DirectoryReader(DocumentDirectory directory, Document document, int pieceBytes) {
    this.directory = directory;
    this.document = document;
    this.pieceBytes = pieceBytes;
  }

  @Override
  public byte[] read(long offset) throws IOException {
    if (in == null) {
      try (InputStream whole = directory.open(document.id())) {
        ContentDigest.of(whole).check(document.content());
      }
      in = directory.open(document.id());
    }
    return in.readNBytes(pieceBytes);
  }

  @Override
  public void close() throws IOException {
    if (in != null) in.close();
  }
}
