package io.skep.domain.engine.admin.document;

/// The limits for all documents together. Commands carry them, so that all replicas apply the same
/// limits regardless of their configuration.
///
/// @param maxBytes the total size of the contents, 0 or more
/// @param maxCount 0 or more
public record DocumentLimits(long maxBytes, int maxCount) {
  /// The configuration key of [#maxBytes].
  public static final String SIZE_KEY = "skep.documents.maxSize";

  /// The configuration key of [#maxCount].
  public static final String COUNT_KEY = "skep.documents.maxCount";

  /// No limits. Used for imports, whose documents were accepted earlier.
  public static final DocumentLimits NONE = new DocumentLimits(Long.MAX_VALUE, Integer.MAX_VALUE);

  private static final long METADATA_OF_EACH = 256;
  private static final long LEAST_METADATA = 4 << 20;

  /// The limit for all metadata, which stays in the brokers' memory. It grows with [#maxCount].
  long maxMetadataLength() {
    return Math.max(LEAST_METADATA, METADATA_OF_EACH * maxCount);
  }

  /// The error message for a document that would exceed [#maxBytes].
  public String sizeExceeded() {
    return "Expected all documents to take at most %d bytes (%s), but with this one they take more: delete some, or raise the limit"
        .formatted(maxBytes, SIZE_KEY);
  }
}
