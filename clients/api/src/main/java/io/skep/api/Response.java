package io.skep.api;

import static com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.net.URI;

/// An HTTP response with any status, and the method and URI of its request.
///
/// @param contentType empty if the server named none
/// @param hadCredentials whether the request had an `Authorization` header
/// @param hasRetryAfter whether the response has a `Retry-After` header
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Response(
    String method,
    URI uri,
    boolean hadCredentials,
    int status,
    String contentType,
    boolean hasRetryAfter,
    byte[] body) {
  private static final int SHOWN_BYTES = 300;

  public boolean isSuccess() {
    return status < 300;
  }

  /// The body; a missing node if it is empty.
  ///
  /// @throws IOException if it is not JSON
  public JsonNode json() throws IOException {
    return Json.MAPPER.reader(FAIL_ON_TRAILING_TOKENS).readTree(body);
  }

  /// The body; a text node with its beginning if it is not JSON.
  public JsonNode problem() {
    try {
      return json();
    } catch (IOException e) {
      return TextNode.valueOf(
          new String(body, 0, Math.min(body.length, SHOWN_BYTES), UTF_8).strip());
    }
  }

  /// The reason for a refusal, without the prefix that only client libraries need.
  ///
  /// @param pointers JSON pointers into the problem, of which the first with a text is used
  public static String reason(JsonNode problem, String otherwise, String... pointers) {
    for (String at : pointers) {
      String text = problem.at(at).textValue();
      if (text != null && !text.isBlank())
        return text.replaceFirst("^Command '\\w+' rejected with code '\\w+': ", "");
    }
    return otherwise;
  }
}
