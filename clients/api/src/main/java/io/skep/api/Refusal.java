package io.skep.api;

import com.fasterxml.jackson.databind.JsonNode;

/// A server has responded with a status of 300 or more.
public final class Refusal extends ClientException {
  private static final long serialVersionUID = 1L;

  private final transient Response response;

  Refusal(Response response) {
    super(
        "Expected an answer to %s %s, but got status %d: %s"
            .formatted(response.method(), response.uri(), response.status(), detail(response)));
    this.response = response;
  }

  public int status() {
    return response.status();
  }

  /// A text node if the response was not JSON.
  public JsonNode body() {
    return response.problem();
  }

  /// The reason that the server gave.
  public String detail() {
    return detail(response);
  }

  /// Understands RFC 9457, and the errors of Operaton, Elasticsearch and OAuth.
  private static String detail(Response response) {
    String[] places = {"/detail", "/message", "/error/reason", "/error", "/title", ""};
    return Response.reason(response.problem(), "no reason is given", places);
  }
}
