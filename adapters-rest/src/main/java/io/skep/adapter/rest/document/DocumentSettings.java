package io.skep.adapter.rest.document;

import java.nio.file.Path;

/// Where documents are kept.
///
/// @param directory `null` if none are
/// @param maxBytes how much all may take together
public record DocumentSettings(Path directory, long maxBytes) {
  /// What sets the directory.
  public static final String DIRECTORY_KEY = "skep.documents.directory";

  /// What sets how much they may take.
  public static final String SIZE_KEY = "skep.documents.maxSize";
}
