package io.skep.domain.engine.admin.document;

/// The limits for all documents together. Part of a command, so that all replicas go by the same.
///
/// @param maxBytes of their contents, 0 or more
/// @param maxCount 0 or more
public record DocumentLimits(long maxBytes, int maxCount) {
  /// The key of the configuration for [#maxBytes].
  public static final String SIZE_KEY = "skep.documents.maxSize";

  /// The key of the configuration for [#maxCount].
  public static final String COUNT_KEY = "skep.documents.maxCount";

  /// For imports, which were accepted long ago.
  public static final DocumentLimits NONE = new DocumentLimits(Long.MAX_VALUE, Integer.MAX_VALUE);

  private static final long METADATA_OF_EACH = 256;
  private static final long LEAST_METADATA = 4 << 20;

  /// Metadata stay in the brokers' memory, so they are limited with the count.
  long maxMetadataLength() {
    return Math.max(LEAST_METADATA, METADATA_OF_EACH * maxCount);
  }

  /// What a client is told whose document does not fit into [#maxBytes].
  public String sizeExceeded() {
    return "Expected all documents to take at most %d bytes (%s), but with this one they take more: delete some, or raise the limit"
        .formatted(maxBytes, SIZE_KEY);
  }
}
