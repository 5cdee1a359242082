package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.job.Input;
import java.net.IDN;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes addresses and forms of what a model gives.
final class Addresses {
  private static final Pattern URL =
      Pattern.compile("(?is)(https?://)([^/?#]+)([^?#]*)(?:\\?([^#]*))?(?:#.*)?");
  private static final Pattern ENCODED = Pattern.compile("(?:[\\w.~=/-]|%\\p{XDigit}{2})*+");
  private static final String UNCHANGED = "-._~!$&'()*,;=:@/?";
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private Addresses() {}

  /// The address in an input. What an address cannot have is encoded, and what is encoded stays so.
  ///
  /// @param isEncoded whether plus signs stay too, and anything that would need encoding is an
  ///   error
  /// @param parameters are added to its query
  static URI of(Input input, String name, boolean isEncoded, ObjectNode parameters) {
    Matcher url = URL.matcher(input.required(name).strip());
    if (!url.matches()) throw input.wrong(name, "an address that begins with http:// or https://");
    if (url.group(2).contains("@"))
      throw input.wrong(name, "an address without a user, which goes into 'authentication'");
    var query = new ArrayList<String>();
    if (url.group(4) != null && !url.group(4).isEmpty())
      query.add(isEncoded ? url.group(4) : encoded(url.group(4).replace('+', ' ')));
    if (!parameters.isEmpty()) query.add(form(parameters).replace("+", "%20"));
    try {
      return new URI(
          url.group(1)
              + authority(url.group(2))
              + (isEncoded ? url.group(3) : encoded(url.group(3)))
              + (query.isEmpty() ? "" : "?" + String.join("&", query)));
    } catch (URISyntaxException | IllegalArgumentException _) {
      throw input.wrong(name, isEncoded ? "an address that is encoded already" : "an address");
    }
  }

  /// A URL in which the secrets within the values of its query are encoded, so that a `+`, `&` or
  /// `#` in a secret reaches the server. A secret that is percent-encoded already stays as it is.
  static String withValues(String url, Set<String> secrets) {
    int query = url.indexOf('?');
    if (query < 0) return url;
    List<String> raw =
        secrets.stream()
            .filter(secret -> !ENCODED.matcher(secret).matches())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    var encoded = new StringBuilder(url.substring(0, query));
    boolean isInValue = false;
    int at = query;
    while (at < url.length()) {
      String secret = isInValue ? secretAt(url, at, raw) : "";
      if (secret.isEmpty()) {
        char next = url.charAt(at++);
        isInValue = next == '=' || (isInValue && next != '&');
        encoded.append(next);
      } else {
        encoded.append(URLEncoder.encode(secret, UTF_8).replace("+", "%20"));
        at += secret.length();
      }
    }
    return encoded.toString();
  }

  private static String secretAt(String url, int at, List<String> secrets) {
    for (String secret : secrets) if (url.startsWith(secret, at)) return secret;
    return "";
  }

  private static String authority(String text) {
    if (text.chars().allMatch(c -> c < 0x80)) return text;
    int colon = text.contains(":") ? text.lastIndexOf(':') : text.length();
    return IDN.toASCII(text.substring(0, colon)) + text.substring(colon);
  }

  private static String encoded(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    var encoded = new StringBuilder();
    for (int i = 0; i < bytes.length; i++) {
      byte b = bytes[i];
      boolean isEscape =
          b == '%'
              && i + 2 < bytes.length
              && HexFormat.isHexDigit(bytes[i + 1] & 0xff)
              && HexFormat.isHexDigit(bytes[i + 2] & 0xff);
      if (isEscape || (b > 0 && (Character.isLetterOrDigit(b) || UNCHANGED.indexOf(b) >= 0)))
        encoded.append((char) b);
      else encoded.append('%').append(HEX.toHexDigits(b));
    }
    return encoded.toString();
  }

  /// As `application/x-www-form-urlencoded`. A list repeats its name, and null is the name alone.
  static String form(ObjectNode fields) {
    var pairs = new ArrayList<String>();
    for (var field : fields.properties()) {
      String name = URLEncoder.encode(field.getKey(), UTF_8);
      for (JsonNode value : itemsOf(field.getValue()))
        pairs.add(
            value.isNull() ? name : name + "=" + URLEncoder.encode(Input.plain(value), UTF_8));
    }
    return String.join("&", pairs);
  }

  /// The items of a list, or any other value by itself.
  static Iterable<JsonNode> itemsOf(JsonNode value) {
    return value.isArray() ? value : List.of(value);
  }
}
