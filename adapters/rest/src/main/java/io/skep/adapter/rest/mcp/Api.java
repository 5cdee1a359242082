package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.rest.http.InnerCalls;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// The REST API as a tool uses it: paths below `/v2/`, and JSON as trees. Each call waits for its
/// answer, and throws a [io.skep.http.Problem] if that is no success.
record Api(InnerCalls calls) {
  private static final String ROOT = "/v2/";

  /// For a value in a query.
  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  boolean isAdmitted(String method, String path) {
    return calls.isAdmitted(method, ROOT + path);
  }

  JsonNode get(String path) {
    return Trees.read(send("GET", path));
  }

  /// Gives the body of the answer as it is.
  byte[] send(String method, String path) {
    return calls.call(method, ROOT + path, new byte[0]).body();
  }

  /// Gives the body of the answer as it is.
  byte[] send(String method, String path, JsonNode body) {
    return calls.call(method, ROOT + path, Trees.bytes(body)).body();
  }

  /// The first page of a search.
  ///
  /// @param entity such as `incidents`
  JsonNode search(String entity, ObjectNode filter, int limit) {
    ObjectNode body = Trees.object().set("filter", filter);
    body.putObject("page").put("limit", limit);
    return Trees.read(send("POST", entity + "/search", body));
  }
}
