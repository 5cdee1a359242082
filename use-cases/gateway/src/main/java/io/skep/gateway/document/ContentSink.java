package io.skep.gateway.document;

import io.skep.domain.engine.admin.document.Document;
import java.io.IOException;

/// The destination of the bytes of one upload.
interface ContentSink extends AutoCloseable {

  /// See [io.skep.domain.engine.admin.document.Content#name].
  String name();

  /// How many bytes the upload may take within the total limit for documents.
  long roomBytes();

  /// Writes the next piece.
  ///
  /// @param hash the hash of the whole content with the last piece; otherwise empty
  void write(long offset, byte[] piece, String hash) throws IOException;

  /// Stores the written content as a document.
  void keep(Document document) throws IOException;

  /// Discards the content unless it was kept.
  @Override
  void close();
}
