package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;

/// What an identity provider has given, and where it is renewed. A text that is missing is empty.
///
/// @param endsAtMs of the access token, epoch milliseconds
public record Tokens(
    String accessToken,
    long endsAtMs,
    String refreshToken,
    String clientId,
    String tokenUrl,
    String revocationUrl) {
  private static final long USUAL_SECONDS = 300;

  /// A token is not sent in its last moments.
  private static final long MARGIN_MS = 5_000;

  /// Of a client that has none yet.
  static Tokens none(String clientId, String tokenUrl, String revocationUrl) {
    return new Tokens("", 0, "", clientId, tokenUrl, revocationUrl);
  }

  /// With the answer of the token endpoint.
  Tokens with(JsonNode answer) {
    String token = answer.path("access_token").asText("");
    if (!token.matches("[!-~]+"))
      throw new Problem("The response of %s has no access token".formatted(tokenUrl));
    long seconds = Math.min(answer.path("expires_in").asLong(USUAL_SECONDS), Integer.MAX_VALUE);
    return new Tokens(
        token,
        System.currentTimeMillis() + seconds * 1_000,
        answer.path("refresh_token").asText(refreshToken),
        clientId,
        tokenUrl,
        revocationUrl);
  }

  public String header() {
    return "Bearer " + accessToken;
  }

  /// `null` if the access token has ended.
  @Nullable String freshHeader() {
    return System.currentTimeMillis() < endsAtMs - MARGIN_MS ? header() : null;
  }

  static Tokens of(JsonNode json) {
    return new Tokens(
        json.path("accessToken").asText(),
        json.path("endsAtMs").asLong(),
        json.path("refreshToken").asText(),
        json.path("clientId").asText(),
        json.path("tokenUrl").asText(),
        json.path("revocationUrl").asText());
  }

  ObjectNode toJson() {
    return Json.MAPPER
        .createObjectNode()
        .put("accessToken", accessToken)
        .put("endsAtMs", endsAtMs)
        .put("refreshToken", refreshToken)
        .put("clientId", clientId)
        .put("tokenUrl", tokenUrl)
        .put("revocationUrl", revocationUrl);
  }

  /// Without the tokens.
  @Override
  public String toString() {
    return "Tokens of " + clientId;
  }
}
