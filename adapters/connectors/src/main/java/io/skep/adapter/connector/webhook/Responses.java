package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.http.Response;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Makes answers of the values of expressions.
///
/// Webhooks have the console's origin. So a model sets no header that acts on the whole origin or
/// on a proxy, and a browser shows its pages in a sandbox without scripts.
final class Responses {
  private static final Map<String, String> GUARDS =
      Map.of("content-security-policy", "sandbox allow-forms", "x-content-type-options", "nosniff");

  private static final Set<String> RESERVED =
      Set.of(
          "alt-svc",
          "clear-site-data",
          "connection",
          "content-encoding",
          "content-length",
          "keep-alive",
          "nel",
          "report-to",
          "service-worker-allowed",
          "set-cookie",
          "strict-transport-security",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "www-authenticate",
          "x-sendfile");
  private static final String OF_NGINX = "x-accel-";
  private static final Pattern NAME = Pattern.compile("[-!#$%&'*+.^_`|~0-9a-z]+");
  private static final Pattern VALUE = Pattern.compile("[\\t -~]*");

  private Responses() {}

  /// Status 200 with a body: a string as text, a null as nothing, all else as JSON.
  static Response ofBody(JsonNode body) {
    return of(200, Map.of(), body);
  }

  /// Of a context with `statusCode`, `headers` and `body`, each of which may be missing.
  ///
  /// @param property that gave the value
  /// @throws Unusable if it is no such context
  static Response of(JsonNode value, String property) {
    if (!value.isObject()) throw wrong(property, "a context with statusCode, headers and body");
    JsonNode code = value.path("statusCode");
    int status = isAbsent(code) ? 200 : code.asInt();
    if (status < 200 || status > 599) throw wrong(property, "a statusCode from 200 to 599");
    var headers = new LinkedHashMap<String, String>();
    for (var header : value.path("headers").properties()) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      if (header.getValue().isNull() || RESERVED.contains(name) || name.startsWith(OF_NGINX))
        continue;
      String text = header.getValue().asText().strip();
      if (!NAME.matcher(name).matches() || !VALUE.matcher(text).matches())
        throw wrong(property, "headers of printable ASCII characters");
      headers.put(name, text);
    }
    return of(status, headers, value.path("body"));
  }

  private static Response of(int status, Map<String, String> given, JsonNode body) {
    var headers = new LinkedHashMap<>(given);
    headers.putAll(GUARDS);
    String type = headers.remove("content-type");
    if (isAbsent(body) || status == 204 || status == 205 || status == 304)
      return new Response(status, null, new byte[0], headers);
    if (type == null) type = body.isTextual() ? "text/plain;charset=UTF-8" : "application/json";
    byte[] bytes = body.isTextual() ? body.textValue().getBytes(UTF_8) : Trees.bytes(body);
    return new Response(status, type, bytes, headers);
  }

  private static boolean isAbsent(JsonNode value) {
    return value.isNull() || value.isMissingNode();
  }

  private static Unusable wrong(String property, String expected) {
    return new Unusable("Expected '%s' to give %s, but it does not".formatted(property, expected));
  }
}
