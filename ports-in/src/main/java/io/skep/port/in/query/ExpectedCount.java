package io.skep.port.in.query;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.QueryRejectedException;

/// How many items the caller of a change expects it to select.
///
/// @param count 0 or more, or -1 if the caller names none
/// @param most the number of business IDs in a filter that has properties without a value;
///   [Long#MAX_VALUE] for other filters
public record ExpectedCount(long count, long most) {
  /// Accepts every count.
  public static final ExpectedCount ANY = new ExpectedCount(-1);

  /// A count without an upper limit.
  public ExpectedCount(long count) {
    this(count, Long.MAX_VALUE);
  }

  /// Checks the number of selected items. Call it before anything is changed.
  ///
  /// @throws QueryRejectedException with `INVALID_STATE` if another count is expected, and with
  ///   `INVALID_ARGUMENT` if there are more than [#most]
  public void check(long selected) {
    if (selected > most)
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected a filter with null or empty properties to select at most one instance for each of its business IDs, but it selects %d: give those properties a value, or leave them out"
              .formatted(selected));
    if (count < 0 || count == selected) return;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected the request to select a count of %d, but it selects %d. Nothing was changed"
            .formatted(count, selected));
  }
}
