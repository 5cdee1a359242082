package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.Requests.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignatureTest {
  private static final String[] PROXY = {"host: example.com", "x-forwarded-proto: https"};

  /// The second test case of RFC 2202 and RFC 4231.
  @ParameterizedTest
  @CsvSource({
    "sha_1, effcdf6ae5eb2fa2d27416d5f184df9c259a7c79",
    "sha_256, 5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843",
    "sha_512, 164b7a7bfcf819e2e395fbe73b56e0a387bd64222e831fd610270cd7ea2505549758bf75c05a994a6d034f65f8f0e6fdcaeab1a34d4a6b4b636e070a38bce737"
  })
  void shouldTakeHexAndBase64WithOrWithoutAPrefix(String algorithm, String hex) {
    // given
    Signature signature = signature(algorithm, "=[]");
    String body = "what do ya want for nothing?";
    String base64 = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));

    // then
    for (String sent : new String[] {hex, "sha256=" + hex, base64, "v1=" + base64})
      assertTrue(isValid(signature, request("POST /", body, "sig: " + sent), "Jefe", 0), sent);
    for (String sent : new String[] {"", "sha256=", hex.substring(0, 20), hex + "00"})
      assertFalse(isValid(signature, request("POST /", body, "sig: " + sent), "Jefe", 0), sent);
    assertFalse(isValid(signature, request("POST /", body + " ", "sig: " + hex), "Jefe", 0));
    assertFalse(isValid(signature, request("POST /", body, "sig: " + hex), "jefe", 0));
    assertFalse(isValid(signature, request("POST /", body), "Jefe", 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          URL,PARAMETERS      | GET /h?b=x%20y&a=1&b=2 | ''              | ''   | /h?b=x+y&a=1          | true
          PARAMETERS,URL      | GET /h?a=2             | ''              | ''   | /h?a=1                | false
          URL,BODY            | POST /h?q=1            | b=2&a=x+y       | form | /hax yb2              | true
          URL,BODY            | POST /h                | {"b":"2","a":"1"} | json | /ha1b2              | true
          URL,BODY            | POST /h                | [1, {"a": 2}]   | json | /h[1,{"a":2}]         | true
          URL,BODY            | POST /h                | [99999999999999999999] | json | /h[99999999999999999999] | true
          URL,BODY            | POST /h                | {"a":1}         | json | /ha1                  | false
          URL,BODY            | POST /h                | <a/>            | xml  | /h<a/>                | false
          BODY,URL,PARAMETERS | GET /h?a=1             | ''              | ''   | /h?a=1                | true
          BODY,URL,PARAMETERS | PUT /h?a=1             | b=2             | form | /hb2                  | true
          """)
  void shouldSignWhatTheScopesSay(
      String scopes, String call, String body, String type, String signed, boolean isValid)
      throws GeneralSecurityException {
    // given
    String contentType = "application/" + (type.equals("form") ? "x-www-form-urlencoded" : type);
    String sent = "sig: " + hmac("https://example.com" + signed);
    var request = request(call, body, sent, "content-type: " + contentType, PROXY[0], PROXY[1]);

    // then
    assertEquals(isValid, isValid(signature("sha_256", scopes), request, "key", 0));
  }

  @Test
  @Tag("slow")
  void shouldTakeASignedTimeThatIsFiveMinutesOffAtMost() throws GeneralSecurityException {
    // given
    Signature signature = signature("sha_256", "=[\"TIMESTAMP\", \"BODY\"]");
    String sent = "sig: " + hmac("1000:text");
    var request = request("POST /", "text", sent, "time: 1000");

    // then
    assertTrue(isValid(signature, request, "key", 1_300_000));
    assertTrue(isValid(signature, request, "key", 700_000));
    assertFalse(isValid(signature, request, "key", 1_301_000));
    assertFalse(isValid(signature, request, "key", 699_000));
    assertFalse(
        isValid(signature, request("POST /", "text", sent, "time: 1001"), "key", 1_000_000));
    assertFalse(isValid(signature, request("POST /", "text", sent), "key", 1_000_000));
  }

  private static boolean isValid(
      Signature signature, WebhookRequest request, String key, long nowMs) {
    return signature.scheme().isSigned(request, key.getBytes(UTF_8))
        && signature.isRecent(request, nowMs);
  }

  private static Signature signature(String algorithm, String scopes) {
    return Requests.webhook(
            Trigger.NONE_START,
            "inbound.shouldValidateHmac enabled",
            "inbound.hmacSecret key",
            "inbound.hmacHeader Sig",
            "inbound.hmacTimestampHeader Time",
            "inbound.hmacAlgorithm " + algorithm,
            "inbound.hmacScopes " + scopes)
        .signature();
  }

  private static String hmac(String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec("key".getBytes(UTF_8), "HmacSHA256"));
    return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
  }
}
