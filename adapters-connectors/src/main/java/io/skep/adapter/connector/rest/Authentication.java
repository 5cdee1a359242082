package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.util.Base64;
import java.util.List;

/// How a request proves who sends it.
///
/// @param fields the input `authentication`
record Authentication(String type, Input fields) {
  private static final String CLIENT_CREDENTIALS = "oauth-client-credentials-flow";
  private static final String REFRESH = "oauth-refresh-token";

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
    for (String name : CREDENTIALS) redaction.add(fields.text(name));
    // Templates over this connector have further fields of their own, and not always a type.
    String type =
        fields.choice(
            "type", "noAuth", "noAuth", "basic", "bearer", "apiKey", CLIENT_CREDENTIALS, REFRESH);
    return new Authentication(type, fields);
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
  ObjectNode tokenForm(RequestHeaders headers, String refreshToken) {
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
      headers.set("Authorization", basic(fields.required("clientId"), fields.text("clientSecret")));
    }
    if (fields.has("audience")) form.put("audience", fields.text("audience"));
    if (fields.has("scopes")) form.put("scope", fields.text("scopes"));
    return form;
  }

  private static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }
}
