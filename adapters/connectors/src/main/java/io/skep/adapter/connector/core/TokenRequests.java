package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Gives the failures of a token request their own error code, so that an error expression cannot
/// mistake them for a response of the API, which was never called.
public final class TokenRequests {
  /// The code of the error for a token endpoint that returns no token.
  public static final String FAILED = "TOKEN_REQUEST_FAILED";

  /// The codes for no response, an unusable one, and the status of a refusal whose pause the job
  /// shares. A host that is not allowed keeps its code.
  private static final Pattern OF_TRANSPORT =
      Pattern.compile("\\d{3}|UNREADABLE_RESPONSE|BODY_TOO_LARGE");

  private TokenRequests() {}

  /// The result of a token request.
  ///
  /// @throws ConnectorException with [#FAILED] if there is no usable response
  public static <T> T send(Supplier<T> request) {
    try {
      return request.get();
    } catch (ConnectorException e) {
      if (e.code() == null || !OF_TRANSPORT.matcher(e.code()).matches()) throw e;
      throw new ConnectorException(FAILED, "The token request failed. " + e.getMessage());
    }
  }

  /// The failure for a response without a token. Of the endpoint, it names only the host.
  ///
  /// @param reason from the response; empty if it gives none
  /// @param variables what an error expression sees as `error.variables`
  public static ConnectorException refusal(
      URI endpoint, int status, String reason, @Nullable ObjectNode variables) {
    String message =
        "Expected a token from '%s', but got status %d%s"
            .formatted(
                endpoint.getAuthority().replaceFirst(":\\d+$", ""),
                status,
                reason.isBlank() ? " and no token" : ": " + reason);
    return new ConnectorException(FAILED, message, variables);
  }
}
