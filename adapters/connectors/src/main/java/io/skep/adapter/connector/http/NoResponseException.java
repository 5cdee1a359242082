package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.ConnectorException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/// A request got no response. Its code is [GuardedHttp#NO_ANSWER].
public final class NoResponseException extends ConnectorException {
  private static final long serialVersionUID = 1L;

  private final Stage stage;

  /// How far the request got.
  public enum Stage {
    /// The host did not accept a connection.
    UNREACHABLE,
    /// Nothing was sent for another reason, such as an unknown name or an untrusted certificate.
    NOT_SENT,
    /// The server may have received it.
    SENT;

    /// The stage of a failure that occurred before the request was sent.
    public static Stage beforeSending(@Nullable Throwable failure) {
      boolean isUnreachable =
          failure instanceof ConnectException
              || failure instanceof NoRouteToHostException
              || failure instanceof SocketTimeoutException;
      return isUnreachable ? UNREACHABLE : NOT_SENT;
    }
  }

  /// Creates the failure.
  public NoResponseException(Stage stage, String message) {
    super(GuardedHttp.NO_ANSWER, message);
    this.stage = stage;
  }

  /// How far the request got.
  public Stage stage() {
    return stage;
  }
}
