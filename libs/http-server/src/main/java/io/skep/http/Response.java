package io.skep.http;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An HTTP response.
///
/// @param status the HTTP status, such as 200
/// @param contentType `null` if there is no body
/// @param body not to be written to
/// @param headers further ones, by name
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Response(
    int status, @Nullable String contentType, byte[] body, Map<String, String> headers) {
  /// The one header that comes several times. Its values are kept as lines.
  static final String COOKIES = "set-cookie";

  private static final byte[] NOTHING = {};
  private static final Response DONE = new Response(204, null, NOTHING);

  public Response(int status, @Nullable String contentType, byte[] body) {
    this(status, contentType, body, Map.of());
  }

  /// Returns the response for a success without content.
  public static Response done() {
    return DONE;
  }

  public static Response json(byte[] body) {
    return new Response(200, "application/json", body);
  }

  public static Response json(JsonWriter body) {
    return json(body.bytes());
  }

  public static Response json(int status, JsonWriter body) {
    return new Response(status, "application/json", body.bytes());
  }

  /// There is something of that kind elsewhere.
  public static Response redirect(String location) {
    return new Response(302, null, NOTHING).with("location", location);
  }

  /// The same with one more header `Set-Cookie`.
  public Response withCookie(String cookie) {
    String former = headers.get(COOKIES);
    return with(COOKIES, former == null ? cookie : former + "\n" + cookie);
  }

  public Response with(String header, String value) {
    var more = new LinkedHashMap<>(headers);
    more.put(header, value);
    return new Response(status, contentType, body, more);
  }
}
