package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.diskSize;
import static io.skep.adapter.config.value.ValueType.number;
import static io.skep.adapter.config.value.ValueType.path;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.port.in.document.DocumentSettings;
import java.nio.file.Path;
import java.util.List;

/// Keys for the place and the limits of documents.
public final class DocumentKeys {
  private static final int PIECE_BYTES = 128 * 1024;

  static final Key<Path> DIRECTORY =
      Key.optional(
          DocumentSettings.DIRECTORY_KEY,
          path(),
          "the data directory; gateways need none",
          "Directory in which a broker stores its copies of documents, in its own"
              + " subdirectory. Brokers and gateways import files named `ID.document` from it into"
              + " the cluster");
  static final Key<Long> SIZE =
      Key.of(
          DocumentLimits.SIZE_KEY,
          diskSize(0),
          "1GB",
          "Maximum total size of all documents. The gateway that receives an upload applies its own value");
  static final Key<Integer> COUNT =
      Key.of(
          DocumentLimits.COUNT_KEY,
          number(0, 10_000_000),
          "50000",
          "Maximum number of documents. Each uses about 600 bytes of a broker's heap. The"
              + " gateway that receives an upload applies its own value");
  static final Key<Long> FILE_SIZE =
      Key.of(DocumentSettings.FILE_SIZE_KEY, diskSize(0), "100MB", "Maximum size of one document");

  public static final List<Key<?>> ALL = List.of(DIRECTORY, SIZE, COUNT, FILE_SIZE);

  private DocumentKeys() {}

  /// The places and limits of documents that are configured.
  ///
  /// @param dataDirectory `null` if this process keeps no data
  /// @param maxMessageBytes between members
  public static DocumentSettings settings(
      Configuration configuration, Path dataDirectory, int maxMessageBytes) {
    return new DocumentSettings(
        configuration.file(DIRECTORY),
        dataDirectory,
        new DocumentLimits(configuration.of(SIZE), configuration.of(COUNT)),
        configuration.of(FILE_SIZE),
        Math.min(PIECE_BYTES, maxMessageBytes));
  }
}
