package io.skep.spring.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Gets access tokens with client credentials, and keeps each for most of its lifetime.
final class AccessTokens {
  private final HttpClient http;
  private final ClientSettings.OAuth settings;
  private final Duration timeout;
  private @Nullable String token;
  private long renewAtNanos;

  AccessTokens(HttpClient http, ClientSettings.OAuth settings, Duration timeout) {
    this.http = http;
    this.settings = settings;
    this.timeout = timeout;
  }

  /// @throws SkepException with status 401 if the provider gives no token
  synchronized String current() throws InterruptedException {
    if (token != null && System.nanoTime() - renewAtNanos < 0) return token;
    JsonNode granted = request();
    long lifetimeSeconds = Math.min(granted.path("expires_in").asLong(60), 86_400);
    renewAtNanos = System.nanoTime() + Duration.ofSeconds(lifetimeSeconds).toNanos() / 5 * 4;
    token = granted.path("access_token").asText();
    return token;
  }

  synchronized void forget() {
    token = null;
  }

  private JsonNode request() throws InterruptedException {
    String form =
        "grant_type=client_credentials"
            + field("client_id", settings.clientId())
            + field("client_secret", settings.clientSecret())
            + field("audience", settings.audience())
            + field("scope", settings.scope());
    HttpRequest request =
        HttpRequest.newBuilder(settings.tokenUrl())
            .timeout(timeout)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      JsonNode granted = SkepClient.parseOrMissing(response.body());
      if (response.statusCode() == 200 && granted.path("access_token").isTextual()) return granted;
      throw failure(
          "it answered " + response.statusCode() + " " + granted.path("error").asText(), null);
    } catch (IOException e) {
      throw failure("the request failed with " + e, e);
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

  private static String field(String name, @Nullable String value) {
    return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value, UTF_8);
  }
}
