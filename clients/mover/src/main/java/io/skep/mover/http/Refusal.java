package io.skep.mover.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.mover.source.MoveException;

/// A server has answered with a status of 300 or more.
public final class Refusal extends MoveException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final transient JsonNode body;

  /// @param request such as "GET http://old:8080/job"
  Refusal(String request, int status, JsonNode body) {
    super("Expected an answer to %s, but got status %d: %s".formatted(request, status, told(body)));
    this.status = status;
    this.body = body;
  }

  public int status() {
    return status;
  }

  /// A text node if the answer was no JSON.
  public JsonNode body() {
    return body;
  }

  /// The server's own words.
  public String detail() {
    return told(body);
  }

  private static String told(JsonNode body) {
    for (String at : new String[] {"/detail", "/message", "/error/reason", "/error", "/title", ""})
      if (body.at(at).isTextual() && !body.at(at).asText().isBlank())
        return body.at(at).asText().replaceFirst("^Command '\\w+' rejected with code '\\w+': ", "");
    return "no reason is given";
  }
}
