package io.skep.spring.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientCredentials;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.Request;
import io.skep.api.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Gets access tokens with client credentials, and keeps each for most of its lifetime.
final class AccessTokens {
  private final ClientSettings.OAuth settings;
  private final Connection provider;
  private @Nullable String token;
  private long renewAtNanos;

  AccessTokens(ClientSettings.OAuth settings, Duration timeout) {
    this.settings = settings;
    provider = new Connection(settings.tokenUrl(), Credentials.NONE, null, timeout, timeout);
  }

  /// @throws SkepException with status 401 if the provider gives no token
  synchronized String current() {
    if (token != null && System.nanoTime() - renewAtNanos < 0) return token;
    var client =
        new ClientCredentials(
            settings.clientId(),
            settings.clientSecret(),
            Objects.requireNonNullElse(settings.audience(), ""),
            Objects.requireNonNullElse(settings.scope(), ""),
            "");
    // Only a refusal has no cause.
    JsonNode granted = client.requestToken(this::request, failure -> failure.getCause() == null);
    long lifetimeSeconds = Math.min(granted.path("expires_in").asLong(60), 86_400);
    renewAtNanos = System.nanoTime() + Duration.ofSeconds(lifetimeSeconds).toNanos() / 5 * 4;
    token = granted.path("access_token").asText();
    return token;
  }

  synchronized void forget() {
    token = null;
  }

  private JsonNode request(Request request) {
    try {
      Response response = provider.send(request.with("User-Agent", SkepClient.USER_AGENT));
      JsonNode granted = response.problem();
      if (response.status() == 200 && granted.path("access_token").isTextual()) return granted;
      throw failure(
          "it answered " + response.status() + " " + granted.path("error").asText(), null);
    } catch (IOException e) {
      throw failure("the request failed with " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure("the request was interrupted", e);
    }
  }

  private SkepException failure(String reason, @Nullable Throwable cause) {
    return new SkepException(
        401,
        false,
        "Expected an access token from %s, but %s. Check skep.client.oauth"
            .formatted(settings.tokenUrl(), reason.strip()),
        cause);
  }
}
