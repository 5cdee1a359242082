package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Trees;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A signature that the model describes with Camunda's HMAC properties.
///
/// @param header has the signature; in lower case
/// @param algorithm by its name in the JDK
/// @param timestampHeader in lower case; empty if no time is signed
record CustomScheme(String header, String algorithm, Scope scope, String timestampHeader)
    implements SignatureScheme {

  /// As in GitHub's `sha256=`.
  private static final Pattern PREFIX = Pattern.compile("(?i)^(sha[-_]?\\d{1,3}|v\\d)=");

  /// What is signed, beside the time.
  enum Scope {
    BODY,
    URL_AND_PARAMETERS,
    URL_AND_BODY,
    /// The parameters of a `GET`, else the body.
    ALL
  }

  @Override
  public boolean isSigned(WebhookRequest request, byte[] key) {
    if (!isTwilio()) return followsScope(request, key);
    return TwilioSignature.isValid(request, key)
        || (scopeCoversAllOf(request) && followsScope(request, key));
  }

  @Override
  public @Nullable String timestamp(WebhookRequest request) {
    if (timestampHeader.isEmpty()) return null;
    return Objects.requireNonNullElse(request.header(timestampHeader), "");
  }

  @Override
  public boolean signsOnlyFirstValues() {
    return scope != Scope.BODY && !isTwilio();
  }

  /// Whether these are the properties of Camunda's Twilio template.
  private boolean isTwilio() {
    return header.equals(TwilioSignature.HEADER)
        && scope != Scope.BODY
        && timestampHeader.isEmpty();
  }

  private boolean scopeCoversAllOf(WebhookRequest request) {
    return !request.hasRepeatedValues()
        && (signsParameters(request) ? request.bytes().length == 0 : request.query().isEmpty());
  }

  private boolean signsParameters(WebhookRequest request) {
    return scope == Scope.URL_AND_PARAMETERS
        || (scope == Scope.ALL && request.method().equals("GET"));
  }

  private boolean followsScope(WebhookRequest request, byte[] key) {
    String sent = request.header(header);
    byte[] signed = signed(request);
    if (sent == null || signed == null) return false;
    String seconds = timestamp(request);
    byte[] expected = Signature.hmac(algorithm, key, seconds == null ? "" : seconds + ":", signed);
    String bare = PREFIX.matcher(sent).replaceFirst("");
    return Signature.isSame(HexFormat.of().formatHex(expected), bare.toLowerCase(Locale.ROOT))
        || Signature.isSame(Base64.getEncoder().encodeToString(expected), bare);
  }

  /// `null` if this scope cannot sign such a request.
  private byte @Nullable [] signed(WebhookRequest request) {
    if (scope == Scope.BODY) return request.bytes();
    return signsParameters(request) ? withParameters(request) : withBody(request);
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
    JsonNode body = request.exactBody();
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
