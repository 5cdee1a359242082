package io.skep.port.in.document;

import io.skep.domain.engine.admin.document.DocumentLimits;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Where documents are kept, and how large they may be.
///
/// @param directory the value of [#DIRECTORY_KEY]; `null` if it is not set
/// @param dataDirectory of the broker; `null` on a gateway, and on a broker that keeps no data
/// @param limits on all documents together, for uploads through this process
/// @param maxFileBytes the largest size of one document, 0 or more
/// @param pieceBytes how much of a document goes into one message between members, 1 or more
public record DocumentSettings(
    @Nullable Path directory,
    @Nullable Path dataDirectory,
    DocumentLimits limits,
    long maxFileBytes,
    int pieceBytes) {

  /// The key of the configuration for [#directory].
  public static final String DIRECTORY_KEY = "skep.documents.directory";

  /// The key of the configuration for [#maxFileBytes].
  public static final String FILE_SIZE_KEY = "skep.documents.maxFileSize";
}
