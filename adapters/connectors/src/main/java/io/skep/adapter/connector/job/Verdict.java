package io.skep.adapter.connector.job;

import io.skep.adapter.connector.http.RetryAfter;
import org.apache.hc.core5.http.HttpResponse;

/// What a provider's answer means. A connector only reports it; [FailureRule] acts on it.
public enum Verdict {
  SUCCESS,
  /// Refused for now, because of a rate limit or an overload that other requests would meet too.
  BUSY,
  /// Refused or not delivered for now, for a reason that may concern only this request.
  DEFERRED,
  /// Refused, and the same request would be refused again.
  PERMANENT,
  /// Without effect, and nothing says whether waiting helps: a missing message subscription, for
  /// example, or an unknown host name.
  FAILED,
  /// The request may or may not have had its effect.
  UNKNOWN;

  /// The meaning of an HTTP status.
  ///
  /// @param isRepeatable whether sending the request twice does no harm
  public static Verdict of(HttpResponse response, boolean isRepeatable) {
    int status = response.getCode();
    if (status / 100 == 2) return SUCCESS;
    return switch (status) {
      case 429, 503, 529 -> BUSY;
      case 408, 425 -> DEFERRED;
      // A proxy has lost its server, before or after that has processed the request.
      case 502, 504 -> isRepeatable ? DEFERRED : UNKNOWN;
      case 501, 505 -> PERMANENT;
      default -> {
        if (status / 100 != 4) yield UNKNOWN;
        if (!RetryAfter.isAnnounced(response)) yield PERMANENT;
        // GitHub reports its rate limits with 403.
        yield status == 403 ? BUSY : DEFERRED;
      }
    };
  }

  boolean isTemporary() {
    return this == BUSY || this == DEFERRED;
  }
}
