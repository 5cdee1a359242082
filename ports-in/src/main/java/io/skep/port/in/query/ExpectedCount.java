package io.skep.port.in.query;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.QueryRejectedException;

/// How many items the caller of a change expects it to select.
///
/// @param count 0 or more, or -1 if the caller names none
public record ExpectedCount(long count) {
  /// Accepts every count.
  public static final ExpectedCount ANY = new ExpectedCount(-1);

  /// Checks the number of selected items. Call it before anything is changed.
  ///
  /// @throws QueryRejectedException with `INVALID_STATE` if another count is expected
  public void check(long selected) {
    if (count < 0 || count == selected) return;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected the request to select a count of %d, but it selects %d. Nothing was changed"
            .formatted(count, selected));
  }
}
