package io.skep.domain.search;

import org.jspecify.annotations.Nullable;

/// A partition's answer to a query with [Reach#LOCAL].
///
/// @param rest the archived rows that still have to be read; `null` if `found` is the whole answer
public record LocalResult<T>(T found, @Nullable ArchiveShare rest) {
  /// One that needs nothing from the archive.
  public static <T> LocalResult<T> whole(T found) {
    return new LocalResult<>(found, null);
  }
}
