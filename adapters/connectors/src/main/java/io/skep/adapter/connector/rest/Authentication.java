package io.skep.adapter.connector.rest;

import static io.skep.adapter.connector.rest.OAuthClient.CLIENT_CREDENTIALS;
import static io.skep.adapter.connector.rest.OAuthClient.REFRESH;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;

/// How a request proves who sends it.
///
/// @param fields the input `authentication`
record Authentication(String type, Input fields) {
  /// Templates write this for a password that must be empty, because the field is mandatory.
  private static final String EMPTY_PASSWORD = "SPEC_PASSWORD_EMPTY_PATTERN";

  /// Hidden also where they come from variables, not from secrets.
  private static final List<String> CREDENTIALS =
      List.of("password", "token", "value", "clientSecret", "refreshToken");

  static Authentication of(Input input, Redaction redaction) {
    Input fields = input.context("authentication");
    if (input.has("authenticationConfiguration")) {
      Input stored = input.context("authenticationConfiguration");
      fields = stored.has("authentication") ? stored.context("authentication") : stored;
      var _ = fields.required("type");
    }
    // Templates over this connector have further fields of their own, and not always a type.
    String type =
        fields.choice(
            "type", "noAuth", "noAuth", "basic", "bearer", "apiKey", CLIENT_CREDENTIALS, REFRESH);
    if (type.equals(REFRESH)) {
      // Newer templates have the fields of this flow one level deeper.
      Input nested = fields.context("oauthRefreshToken");
      for (var field : nested.fields().properties())
        if (nested.has(field.getKey())) fields.fields().set(field.getKey(), field.getValue());
    }
    if (fields.text("password").equals(EMPTY_PASSWORD)) fields.fields().put("password", "");
    for (String name : CREDENTIALS) redaction.add(fields.text(name));
    redaction.add(formEncoded(fields.text("clientSecret")));
    return new Authentication(type, fields);
  }

  boolean isNone() {
    return type.equals("noAuth");
  }

  /// Whether it takes a token from an endpoint first.
  boolean isOAuth() {
    return type.equals(CLIENT_CREDENTIALS) || type.equals(REFRESH);
  }

  /// Adds what needs no token.
  void addTo(RequestHeaders headers, ObjectNode query) {
    switch (type) {
      case "basic" ->
          headers.set("Authorization", basic(fields.required("username"), fields.text("password")));
      case "bearer" -> headers.set("Authorization", "Bearer " + fields.required("token").strip());
      case "apiKey" -> {
        if (fields.choice("apiKeyLocation", "", "headers", "query").equals("query"))
          query.put(fields.required("name"), fields.required("value"));
        else headers.set(fields.required("name"), fields.required("value"));
      }
      default -> {}
    }
  }

  /// The form for the token endpoint.
  ///
  /// @param headers of that request
  /// @param refreshToken that the endpoint has put in the place of the model's; empty for none
  /// @param encodesCredentials whether the ID and the secret are form-encoded in a basic header
  ObjectNode tokenForm(RequestHeaders headers, String refreshToken, boolean encodesCredentials) {
    ObjectNode form = Trees.object();
    boolean isInBody = true;
    if (type.equals(REFRESH)) {
      form.put("grant_type", "refresh_token");
      form.put(
          "refresh_token", refreshToken.isEmpty() ? fields.required("refreshToken") : refreshToken);
    } else {
      form.put("grant_type", "client_credentials");
      var _ = fields.required("clientSecret");
      isInBody =
          fields
              .choice("clientAuthentication", "", "basicAuthHeader", "credentialsBody")
              .equals("credentialsBody");
    }
    if (isInBody) {
      form.put("client_id", fields.required("clientId"));
      if (fields.has("clientSecret")) form.put("client_secret", fields.text("clientSecret"));
    } else {
      String id = fields.required("clientId");
      String secret = fields.text("clientSecret");
      headers.set(
          "Authorization",
          encodesCredentials ? basic(formEncoded(id), formEncoded(secret)) : basic(id, secret));
    }
    if (fields.has("audience")) form.put("audience", fields.text("audience"));
    if (fields.has("scopes")) form.put("scope", fields.text("scopes"));
    return form;
  }

  /// Whether the token request has a basic header that differs with and without form encoding.
  boolean hasTwoSpellings() {
    String credentials = fields.text("clientId") + fields.text("clientSecret");
    return type.equals(CLIENT_CREDENTIALS)
        && fields.text("clientAuthentication").strip().equalsIgnoreCase("basicAuthHeader")
        && !formEncoded(credentials).equals(credentials);
  }

  /// A tilde needs no encoding, and is common in secrets.
  private static String formEncoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("%7E", "~");
  }

  private static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }
}
