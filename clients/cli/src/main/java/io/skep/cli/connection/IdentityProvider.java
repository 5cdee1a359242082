package io.skep.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// Calls of OAuth 2 to an identity provider. Redirects are not followed.
public final class IdentityProvider {
  private static final Duration ANSWER = Duration.ofSeconds(30);

  /// The provider has said no.
  static final class Denial extends Problem {
    private static final long serialVersionUID = 1L;

    private final String code;

    Denial(String code, String description) {
      super(
          "The identity provider has refused: "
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
    return send(request(issuer.replaceAll("/+$", "") + "/.well-known/openid-configuration"));
  }

  /// Posts a form and returns the JSON response.
  ///
  /// @param form whose empty values are left out
  /// @throws Denial if the answer is an error of OAuth
  public static JsonNode post(String url, Map<String, String> form) {
    return send(posting(url, form));
  }

  /// The same, with a value for the header `Authorization`.
  static JsonNode post(String url, Map<String, String> form, String authorization) {
    return send(posting(url, form).header("Authorization", authorization));
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private static HttpRequest.Builder posting(String url, Map<String, String> form) {
    String body =
        new TreeMap<>(form)
            .entrySet().stream()
                .filter(field -> !field.getValue().isEmpty())
                .map(field -> field.getKey() + "=" + encoded(field.getValue()))
                .collect(joining("&"));
    return request(url)
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder request(String url) {
    try {
      return HttpRequest.newBuilder(URI.create(url))
          .timeout(ANSWER)
          .header("Accept", "application/json");
    } catch (IllegalArgumentException e) {
      throw new Problem(
          "Expected the address of an identity provider, but got '%s'".formatted(url), e);
    }
  }

  private static JsonNode send(HttpRequest.Builder builder) {
    HttpRequest request = builder.build();
    HttpClient client = Api.client(request.uri().getScheme().equalsIgnoreCase("https"));
    try {
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      JsonNode body = parse(response.body());
      int status = response.statusCode();
      // Some providers say with status 200 that a sign-in is pending.
      if (status < 500 && body.path("error").isTextual())
        throw new Denial(body.path("error").asText(), body.path("error_description").asText(""));
      if (status >= 300)
        throw new Problem(
            "Expected an identity provider at %s, but got status %d"
                .formatted(request.uri(), status));
      return body;
    } catch (IOException e) {
      throw new Problem(
          "Expected an identity provider at %s, but %s"
              .formatted(
                  request.uri(),
                  e.getMessage() == null ? "nobody answers there" : "got: " + e.getMessage()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted before %s had answered".formatted(request.uri()), e);
    } finally {
      client.shutdownNow();
    }
  }

  private static JsonNode parse(String body) {
    try {
      return Api.JSON.readTree(body);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }
}
