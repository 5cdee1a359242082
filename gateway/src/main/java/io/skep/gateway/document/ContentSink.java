package io.skep.gateway.document;

import io.skep.domain.engine.admin.document.Document;
import java.io.IOException;

/// The destination of the bytes of one upload.
interface ContentSink extends AutoCloseable {

  /// See [io.skep.domain.engine.admin.document.Content#name].
  String name();

  /// How many bytes the limit on all documents has left for it.
  long roomBytes();

  /// Takes the next piece.
  ///
  /// @param hash empty but for the last piece: then that of the whole
  void write(long offset, byte[] piece, String hash) throws IOException;

  /// Makes a document of what was written.
  void keep(Document document) throws IOException;

  /// Gives up what was not kept.
  @Override
  void close();
}
