package io.skep.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The target of a request: its path and query (RFC 9112, 3.2). Its parts are still
/// percent-encoded.
///
/// @param authority host and port, if the client sent a whole address; else `null`
/// @param contextPath the server's prefix if the path began with it, else empty
/// @param path behind the prefix; empty if the prefix was all
/// @param query behind the question mark; empty if there is none
public record Target(@Nullable String authority, String contextPath, String path, String query) {
  private static final Pattern ABSOLUTE = Pattern.compile("(?i)https?://([^/?#]*)");

  /// Splits the second word of a request.
  ///
  /// @param contextPath such as `/skep`, or empty
  public static Target parse(String text, String contextPath) {
    String authority = null;
    String rest = text;
    if (!text.startsWith("/")) {
      Matcher absolute = ABSOLUTE.matcher(text);
      if (absolute.lookingAt()) {
        authority = absolute.group(1);
        rest = text.substring(absolute.end());
      }
      if (!rest.startsWith("/")) rest = "/" + rest;
    }
    int fragment = rest.indexOf('#');
    if (fragment >= 0) rest = rest.substring(0, fragment);
    int mark = rest.indexOf('?');
    String path = mark < 0 ? rest : rest.substring(0, mark);
    int end = contextPath.length();
    boolean isBelow =
        path.startsWith(contextPath) && (path.length() == end || path.charAt(end) == '/');
    return new Target(
        authority,
        isBelow ? contextPath : "",
        isBelow ? path.substring(end) : path,
        mark < 0 ? "" : rest.substring(mark + 1));
  }

  /// A prefix with a slash at its beginning and none at its end; empty for `/`.
  public static String prefix(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && text.charAt(from) == '/') from++;
    while (to > from && text.charAt(to - 1) == '/') to--;
    return from == to ? "" : "/" + text.substring(from, to);
  }

  /// What stands between the path's slashes, decoded afterwards: `%2F` separates nothing. A slash
  /// at the end does not count.
  ///
  /// @throws Problem if a percent sign is not followed by two hex digits
  public List<String> segments() {
    var segments = new ArrayList<String>();
    for (int from = 1; from < path.length(); ) {
      int slash = path.indexOf('/', from);
      int to = slash < 0 ? path.length() : slash;
      segments.add(decode(path.substring(from, to)));
      from = to + 1;
    }
    return segments;
  }

  /// The path for people to read.
  ///
  /// @throws Problem if a percent sign is not followed by two hex digits
  public String decodedPath() {
    return decode(path);
  }

  private static String decode(String text) {
    if (text.indexOf('%') < 0) return text;
    try {
      return new QueryStringDecoder(text).path();
    } catch (IllegalArgumentException _) {
      throw malformed(text);
    }
  }

  /// The query, decoded. Of a name that comes twice the first value counts.
  ///
  /// @throws Problem if a percent sign is not followed by two hex digits
  public Map<String, String> parameters() {
    if (query.isEmpty()) return Map.of();
    var first = new LinkedHashMap<String, String>();
    allParameters().forEach((name, values) -> first.put(name, values.getFirst()));
    return Collections.unmodifiableMap(first);
  }

  /// The query, decoded, with all values of each name in their order.
  ///
  /// @throws Problem if a percent sign is not followed by two hex digits
  public Map<String, List<String>> allParameters() {
    try {
      return new QueryStringDecoder("?" + query).parameters();
    } catch (IllegalArgumentException _) {
      throw malformed(query);
    }
  }

  private static Problem malformed(String text) {
    return Problem.unreadable(
        "Expected two hex digits after each %% in the URL, but it has '%s': write %%25 for a percent sign"
            .formatted(text));
  }
}
