package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Headers of a form's parts that Netty passes over.
final class PartHeaders {
  private static final String END = "\r\n";

  private PartHeaders() {}

  /// One header of each part, in their order; `null` for those that have none.
  ///
  /// @param contentType of the whole, `multipart/...`
  /// @param name in lower case
  static List<String> of(String contentType, byte[] body, String name) {
    // Each byte is a character, so that places in both are the same.
    String text = new String(body, ISO_8859_1);
    String boundary = "--" + boundary(contentType) + END;
    var values = new ArrayList<String>();
    int at = text.indexOf(boundary);
    while (at >= 0) {
      int from = at + boundary.length();
      int to = text.indexOf(END + END, from);
      if (to < 0) break;
      values.add(find(text.substring(from, to), name));
      at = text.indexOf(boundary, to);
    }
    return values;
  }

  private static String boundary(String contentType) {
    int at = contentType.toLowerCase(Locale.ROOT).indexOf("boundary=");
    String value = at < 0 ? "" : contentType.substring(at + "boundary=".length());
    if (value.startsWith("\"")) return value.substring(1, Math.max(1, value.indexOf('"', 1)));
    int end = value.indexOf(';');
    return (end < 0 ? value : value.substring(0, end)).trim();
  }

  private static String find(String headers, String name) {
    return headers
        .lines()
        .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(name + ":"))
        .map(line -> line.substring(name.length() + 1).trim())
        .map(value -> new String(value.getBytes(ISO_8859_1), UTF_8))
        .findFirst()
        .orElse(null);
  }
}
