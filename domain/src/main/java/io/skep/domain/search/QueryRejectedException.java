package io.skep.domain.search;

import io.skep.domain.engine.Rejection;

/// Rejects a query or request, for example because it names something that does not exist.
public final class QueryRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Rejection.Reason reason;

  public QueryRejectedException(Rejection.Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /// There is no such thing, or it belongs to another tenant.
  ///
  /// @param what such as `process instance`
  public static QueryRejectedException notFound(String what, Object key) {
    return new QueryRejectedException(
        Rejection.Reason.NOT_FOUND,
        "Expected a %s with key '%s', but there is none".formatted(what, key));
  }

  /// `NOT_FOUND`, `INVALID_ARGUMENT`, `FORBIDDEN` or `INVALID_STATE`.
  public Rejection.Reason reason() {
    return reason;
  }
}
