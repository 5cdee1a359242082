package io.skep.domain.search;

import org.jspecify.annotations.Nullable;

/// The page of hits that a search asks for.
///
/// @param limit the maximum number of hits, 0 to [#MAX_LIMIT]
/// @param from how many hits to skip, 0 or more; ignored with a cursor
/// @param after selects the hits after this cursor, or `null`
/// @param before selects the last hits before this cursor, in the normal order, or `null`; not
///   together with `after`
public record Page(int limit, int from, @Nullable Cursor after, @Nullable Cursor before) {
  public static final int MAX_LIMIT = 10_000;
  public static final int DEFAULT_LIMIT = 100;

  /// Returns the first page with this limit.
  public static Page first(int limit) {
    return new Page(limit, 0, null, null);
  }
}
