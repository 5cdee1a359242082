package io.skep.adapter.connector.webhook;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Verifies Twilio's signature, which covers the URL with its query, and the fields of a form. For
/// any other body, Twilio adds the body's hash to the query.
final class TwilioSignature {
  static final String HEADER = "x-twilio-signature";

  private static final Pattern SHA_256_SETTING =
      Pattern.compile("(?i)(^|,)\\s*algorithm\\s*=\\s*HMAC_SHA256\\s*(,|$)");
  private static final Pattern URL = Pattern.compile("((https?)://[^/]*?)(:\\d+)?(/.*)");

  private TwilioSignature() {}

  static boolean isValid(WebhookRequest request, byte[] key) {
    String sent = request.header(HEADER);
    String fields = signedFields(request);
    if (sent == null || fields == null) return false;
    String settings = request.header("x-twilio-webhooks-signature-settings");
    boolean isSha256 = settings != null && SHA_256_SETTING.matcher(settings).find();
    String algorithm = isSha256 ? Signature.SHA_256 : Signature.SHA_1;
    String query = request.query().isEmpty() ? "" : "?" + request.query();
    for (String url : withAndWithoutPort(request.url())) {
      byte[] expected = Signature.hmac(algorithm, key, url + query + fields, new byte[0]);
      if (Signature.isSame(Base64.getEncoder().encodeToString(expected), sent)) return true;
    }
    return false;
  }

  /// What follows the URL in the signed text; `null` if the signature cannot cover this body.
  private static @Nullable String signedFields(WebhookRequest request) {
    String hash = request.parameters().get("bodySHA256");
    if (hash != null) return Signature.isSame(sha256(request.bytes()), hash) ? "" : null;
    if (!request.isForm()) return request.bytes().length == 0 ? "" : null;
    var text = new StringBuilder();
    new TreeMap<>(request.fields())
        .forEach(
            (name, values) -> {
              for (String value : new TreeSet<>(values)) text.append(name).append(value);
            });
    return text.toString();
  }

  /// Whether Twilio signs the port depends on the product that calls.
  private static List<String> withAndWithoutPort(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) return List.of(url);
    String defaultPort = parts.group(2).equals("https") ? ":443" : ":80";
    return List.of(
        url, parts.group(1) + (parts.group(3) == null ? defaultPort : "") + parts.group(4));
  }

  private static String sha256(byte[] body) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected every JDK to have SHA-256", e);
    }
  }
}
