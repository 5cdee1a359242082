package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Trees;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// How a request is signed with an HMAC.
///
/// @param secret may name secrets
/// @param header has the signature; in lower case
/// @param algorithm by its name in the JDK
/// @param timestampHeader in lower case; empty if no time is signed
/// @param toleranceSeconds how far that time may be off, in either direction
record Signature(
    String secret,
    String header,
    String algorithm,
    Scope scope,
    String timestampHeader,
    long toleranceSeconds) {

  /// As in GitHub's `sha256=`.
  private static final Pattern PREFIX = Pattern.compile("(?i)^(sha[-_]?\\d{1,3}|v\\d)=");

  private static final Pattern SECONDS = Pattern.compile("\\d{1,12}");

  /// What is signed, beside the time.
  enum Scope {
    BODY,
    URL_AND_PARAMETERS,
    URL_AND_BODY,
    /// The parameters of a `GET`, else the body.
    ALL
  }

  /// Whether the request has the signature of this key.
  ///
  /// @param key not empty
  /// @param nowMs epoch milliseconds
  boolean isValid(WebhookRequest request, String key, long nowMs) {
    String sent = request.header(header);
    byte[] signed = signed(request);
    if (sent == null || signed == null) return false;
    Mac mac = mac(key);
    if (!timestampHeader.isEmpty()) {
      String seconds = request.header(timestampHeader);
      if (seconds == null || !SECONDS.matcher(seconds).matches()) return false;
      if (Math.abs(nowMs / 1_000 - Long.parseLong(seconds)) > toleranceSeconds) return false;
      mac.update((seconds + ":").getBytes(UTF_8));
    }
    byte[] expected = mac.doFinal(signed);
    String bare = PREFIX.matcher(sent).replaceFirst("");
    return isSame(HexFormat.of().formatHex(expected), bare.toLowerCase(Locale.ROOT))
        || isSame(Base64.getEncoder().encodeToString(expected), bare);
  }

  /// Takes a time that depends on the length of `sent` alone.
  static boolean isSame(String expected, String sent) {
    return MessageDigest.isEqual(sent.getBytes(UTF_8), expected.getBytes(UTF_8));
  }

  private Mac mac(String key) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key.getBytes(UTF_8), algorithm));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected every JDK to have " + algorithm, e);
    }
  }

  /// `null` if this scope cannot sign such a request.
  private byte @Nullable [] signed(WebhookRequest request) {
    return switch (scope) {
      case BODY -> request.bytes();
      case URL_AND_PARAMETERS -> withParameters(request);
      case URL_AND_BODY -> withBody(request);
      case ALL -> request.method().equals("GET") ? withParameters(request) : withBody(request);
    };
  }

  private static byte[] withParameters(WebhookRequest request) {
    String query =
        request.parameters().entrySet().stream()
            .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
            .collect(joining("&"));
    return (request.url() + (query.isEmpty() ? "" : "?" + query)).getBytes(UTF_8);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private static byte @Nullable [] withBody(WebhookRequest request) {
    if (!request.isFormOrJson()) return null;
    JsonNode body = request.body();
    var text = new StringBuilder(request.url());
    if (!body.isObject())
      return text.append(new String(Trees.bytes(body), UTF_8)).toString().getBytes(UTF_8);
    var sorted = new TreeMap<String, JsonNode>();
    body.properties().forEach(member -> sorted.put(member.getKey(), member.getValue()));
    for (var member : sorted.entrySet()) {
      if (!member.getValue().isTextual()) return null;
      text.append(member.getKey()).append(member.getValue().textValue());
    }
    return text.toString().getBytes(UTF_8);
  }
}
