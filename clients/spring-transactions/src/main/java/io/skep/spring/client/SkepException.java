package io.skep.spring.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import org.jspecify.annotations.Nullable;

/// A request was rejected, or its outcome is unknown.
public final class SkepException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final boolean fromGateway;

  /// A rejection, with the HTTP status that the gateway uses for it.
  public SkepException(int status, String message) {
    this(status, true, message, null);
  }

  SkepException(int status, boolean fromGateway, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.status = status;
    this.fromGateway = fromGateway;
  }

  /// Returns the HTTP status, or 0 if there was no response.
  public int status() {
    return status;
  }

  /// Returns whether the same request can succeed later. This includes rejected credentials, and
  /// responses of a proxy, which say nothing about the request.
  public boolean isTransient() {
    if (status == 413) return false;
    return !fromGateway || status == 401 || status == 408 || status == 429 || status > 501;
  }

  /// Returns whether the gateway itself answered with this HTTP status.
  public boolean isRejection(int expected) {
    return fromGateway && status == expected;
  }

  /// Returns false if this attempt has certainly had no effect.
  public boolean mayHaveRun() {
    if (getCause() instanceof ConnectException || getCause() instanceof HttpConnectTimeoutException)
      return false;
    return status == 0 || status == 408 || status >= 500;
  }
}
