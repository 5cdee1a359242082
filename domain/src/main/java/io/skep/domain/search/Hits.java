package io.skep.domain.search;

import java.util.List;

/// What a search has found.
///
/// @param total how many there are on all pages
/// @param isTotalOpen whether counting stopped early, so that there are more than `total`
/// @param isCut whether there are fewer hits than the page has room for though there are more,
///   because they would have grown too large together; those next to the page's cursor, or to the
///   beginning, are here
public record Hits(List<Hit> hits, long total, boolean isTotalOpen, boolean isCut) {
  public static final Hits NONE = new Hits(List.of(), 0, false);

  /// With all that the page has room for.
  public Hits(List<Hit> hits, long total, boolean isTotalOpen) {
    this(hits, total, isTotalOpen, false);
  }
}
