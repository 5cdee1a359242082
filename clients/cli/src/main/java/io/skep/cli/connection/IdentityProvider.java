package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.Request;
import io.skep.api.Response;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/// Calls of OAuth 2 to an identity provider. Redirects are not followed.
public final class IdentityProvider {
  private static final Duration ANSWER = Duration.ofSeconds(30);

  /// The provider has said no.
  static final class Denial extends Problem {
    private static final long serialVersionUID = 1L;

    private final String code;

    Denial(String code, String description) {
      super(
          "The identity provider rejected the request: "
              + (description.isEmpty() ? code : "%s (%s)".formatted(description, code)));
      this.code = code;
    }

    /// Such as `invalid_grant`.
    String code() {
      return code;
    }
  }

  private IdentityProvider() {}

  static JsonNode describe(String issuer) {
    return send(
        issuer.replaceAll("/+$", "") + "/.well-known/openid-configuration",
        Request.download("").with("Accept", "application/json"));
  }

  /// Posts a form and returns the JSON response.
  ///
  /// @param form whose empty values are left out
  /// @throws Denial if the answer is an error of OAuth
  public static JsonNode post(String url, Map<String, String> form) {
    return send(url, Request.form(form));
  }

  static JsonNode send(String url, Request request) {
    try (var connection =
        new Connection(URI.create(url), Credentials.NONE, null, Api.CONNECT, ANSWER)) {
      Response response = connection.send(request);
      JsonNode body = response.problem();
      // Some providers say with status 200 that a sign-in is pending.
      if (response.status() < 500 && body.path("error").isTextual())
        throw new Denial(body.path("error").asText(), body.path("error_description").asText(""));
      if (response.isSuccess()) return body;
      throw new Problem(
          "The identity provider at %s responded with status %d".formatted(url, response.status()));
    } catch (IllegalArgumentException e) {
      throw new Problem("'%s' is not the address of an identity provider".formatted(url), e);
    } catch (IOException e) {
      String reason = e.getMessage() == null ? "it is unreachable" : e.getMessage();
      throw new Problem("Cannot use the identity provider at %s: %s".formatted(url, reason), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted while waiting for %s".formatted(url), e);
    }
  }
}
