package io.skep.spring.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A request was rejected, or its outcome is unknown.
public final class SkepException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final Pattern DISCONNECT = Pattern.compile("(?i)broken pipe|connection reset");

  private final int status;
  private final boolean fromGateway;
  private final boolean isUnsent;
  private final String code;

  /// A rejection, with the HTTP status that the gateway uses for it.
  public SkepException(int status, String message) {
    this(status, true, message, null);
  }

  SkepException(int status, boolean fromGateway, String message, @Nullable Throwable cause) {
    this(status, fromGateway, message, null, cause);
  }

  /// Creates an exception for a response, whose code is `null` if the response has none.
  SkepException(
      int status,
      boolean fromGateway,
      String message,
      @Nullable String code,
      @Nullable Throwable cause) {
    super(message, causeToShow(message, cause));
    this.code = code == null ? "" : code;
    isUnsent = cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
    this.status = status;
    this.fromGateway = fromGateway;
  }

  /// If a controller fails with an `EOFException` among its causes, or with a root cause that
  /// mentions a reset connection, Spring MVC assumes that its own client has disconnected. It then
  /// responds with 200, although the transaction has rolled back. So the original exception is only
  /// attached to a neutral root cause.
  private static @Nullable Throwable causeToShow(String message, @Nullable Throwable cause) {
    if (!(cause instanceof IOException) && !DISCONNECT.matcher(message).find()) return cause;
    var neutral = new IOException("A connection has failed");
    if (cause != null) neutral.addSuppressed(cause);
    return neutral;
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

  /// Returns whether the gateway answered with this problem code, such as `JOB_LEASED`.
  public boolean hasCode(String expected) {
    return fromGateway && code.equals(expected);
  }

  /// Returns false if this attempt has certainly had no effect.
  public boolean mayHaveRun() {
    if (isUnsent) return false;
    return status == 0 || status == 408 || status >= 500;
  }
}
