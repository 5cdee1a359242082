package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.Requests.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.Seeds;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.http.Problem;
import io.skep.port.out.Clock;
import io.skep.port.out.secret.SecretStore;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `testing/connectors/webhooks.test.js` checks the same schemes with the providers' libraries.
class ProviderSignaturesTest {
  private static final long SEED = Seeds.first();
  private static final long NOW = 1_800_000_000;
  private static final String NEW = "whsec_bmV3LWtleQ==";
  private static final String OLD = "whsec_b2xkLWtleQ==";
  private static final String BODY = "{\"name\":\"Zoë\"}";
  private static final String FORM = "content-type: application/x-www-form-urlencoded";

  private final Map<String, String> secrets = new HashMap<>(Map.of("NEW", NEW, "OLD", OLD));
  private final Formulas formulas = new Formulas(Requests.FEEL, new Store(secrets), "t");

  @ParameterizedTest
  @ValueSource(strings = {"slack", "stripe", "standardWebhooks", "github"})
  void shouldAcceptThePreviousKeyUntilItsSecretIsDeleted(String provider) {
    // given
    Webhook webhook = named(provider, "inbound.hmacPreviousSecret {{secrets.OLD}}");
    assertEquals(200, status(webhook, signed(provider, OLD, NOW, BODY)));
    assertEquals(401, status(named(provider), signed(provider, OLD, NOW, BODY)));

    // when
    secrets.remove("OLD");

    // then
    assertEquals(401, status(webhook, signed(provider, OLD, NOW, BODY)));
    assertEquals(200, status(webhook, signed(provider, NEW, NOW, BODY)));
    assertEquals(401, status(webhook, signed(provider, NEW, NOW, BODY + " ")));
    assertEquals(401, status(webhook, request("POST /", BODY)));
    assertEquals(List.of("{{secrets.NEW}}"), webhook.withSecrets());
  }

  @ParameterizedTest
  @ValueSource(strings = {"slack", "stripe", "standardWebhooks"})
  void shouldRejectATimestampOutsideTheReplayWindow(String provider) {
    Webhook webhook = named(provider);
    var late = signed(provider, NEW, NOW - 301, BODY);

    assertEquals(200, status(webhook, signed(provider, NEW, NOW - 300, BODY)));
    assertEquals(200, status(webhook, signed(provider, NEW, NOW + 300, BODY)));
    assertEquals(401, status(webhook, signed(provider, NEW, NOW + 301, BODY)));
    assertEquals(200, status(named(provider, "inbound.hmacTolerance PT10M"), late));
    var problem = assertThrows(Problem.class, () -> sender(late).check(webhook));
    assertTrue(problem.detail().contains("within 300 seconds"), problem::detail);
  }

  @Test
  void shouldNotQuoteAStandardWebhooksSecretThatIsNotBase64() {
    secrets.put("NEW", "whsec_hunter2!");

    var e =
        assertThrows(
            Unusable.class, () -> status(named("standardWebhooks"), request("POST /", BODY)));

    assertTrue(e.getMessage().contains("Base64"));
    assertFalse(e.getMessage().contains("hunter2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST /h?order=7  | b=2&a=x+y   | /h?order=7ax yb2 | 200
          POST /h?order=8  | b=2         | /hb2             | 401
          POST /h          | t=2&t=1&t=2 | /ht1t2           | 200
          POST /h          | t=1&t=2     | /ht1             | 401
          GET /h?a=x%20y   | ''          | /h?a=x%20y       | 200
          GET /h?a=1&a=2   | ''          | /h?a=1           | 401
          POST /h          | b=2         | :443/hb2         | 200
          POST /h          | {"a":1}     | /h               | 401
          POST /h?HASH     | {}          | /h?HASH          | 200
          POST /h?HASH     | {"a":1}     | /h?HASH          | 401
          """)
  void shouldFollowTwiliosRuleAlsoWithThePropertiesOfItsTemplate(
      String call, String body, String signed, int status) {
    // given
    String hash = "bodySHA256=44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a";
    var request = fromTwilio(call.replace("HASH", hash), body, signed.replace("HASH", hash));

    // then
    assertEquals(status, status(named("twilio"), request));
    assertEquals(status, status(custom("X-Twilio-Signature"), request));
  }

  @Test
  void shouldStillAcceptCamundasRuleWhereItCoversTheWholeRequest() {
    var request = fromTwilio("POST /h", "{\"a\":\"1\"}", "/ha1");

    assertEquals(200, status(custom("X-Twilio-Signature"), request));
    assertEquals(401, status(named("twilio"), request));
  }

  @Test
  void shouldNotListValuesThatACustomSignatureLeavesOut() {
    String signature = base64(hmac("HmacSHA1", NEW.getBytes(UTF_8), "http://example.com/ht1"));
    var request = request("POST /h", "t=1&t=2", FORM, "host: example.com", "sig: " + signature);

    assertEquals(200, status(custom("sig"), request));
    assertEquals(
        "[\"1\"]",
        request.scope(Trees.MAPPER.createArrayNode()).at("/allValues/body/t").toString());
  }

  @ParameterizedTest
  @CsvSource({"slack, ''", "github, {}"})
  void shouldSendAnEmptyResponseOnlyToSlackForAnUnmatchedRequest(String provider, String expected) {
    Webhook webhook = named(provider, "activationCondition =false", "consumeUnmatchedEvents true");

    var choice = choose(List.of(webhook), signed(provider, NEW, NOW, BODY));

    byte[] response = assertInstanceOf(Selection.Consumed.class, choice).response().body();
    assertEquals(expected, new String(response, UTF_8));
  }

  @Test
  void shouldAnswerOnlyASignedChallengeOfSlack() {
    // given
    String body = "{\"type\":\"url_verification\",\"challenge\":\"c1\"}";
    List<Webhook> slack =
        List.of(
            Requests.webhook(
                ConnectorSettings.SLACK_WEBHOOK,
                Trigger.NONE_START,
                "inbound.slackSigningSecret {{secrets.NEW}}"));

    // when
    var answer = choose(slack, signed("slack", NEW, NOW, body, body));

    // then
    byte[] response = assertInstanceOf(Selection.Verified.class, answer).response().body();
    assertEquals("{\"challenge\":\"c1\"}", new String(response, UTF_8));
    assertInstanceOf(Selection.Chosen.class, choose(slack, signed("slack", NEW, NOW, BODY)));
    var wrongKey = signed("slack", OLD, NOW, body, body);
    assertEquals(401, assertThrows(Problem.class, () -> choose(slack, wrongKey)).status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"slack", "stripe", "standardWebhooks", "github", "twilio"})
  void shouldRejectAnyMalformedHeaderWith401(String provider) {
    var random = new SplittableRandom(SEED);
    Webhook webhook = named(provider);
    String[] pieces = {"t=", "v0=", "v1=", "v1,", "sha256=", ",", " ", "=", "-", "ä", "" + NOW};
    String[] names = {
      "x-slack-signature", "x-slack-request-timestamp", "stripe-signature", "webhook-id",
      "webhook-timestamp", "webhook-signature", "x-hub-signature-256", "x-twilio-signature"
    };
    for (int round = 0; round < 200; round++) {
      var headers = new String[names.length];
      for (int i = 0; i < names.length; i++) {
        var header = new StringBuilder(names[i] + ": ");
        for (int n = random.nextInt(6); n > 0; n--)
          header.append(pieces[random.nextInt(pieces.length)]);
        headers[i] = header.toString();
      }
      assertEquals(401, status(webhook, request("POST /", "", headers)), "seed " + SEED);
    }
  }

  private static Webhook named(String provider, String... more) {
    String all = "inbound.hmacProvider %s;inbound.hmacSecret {{secrets.NEW}};".formatted(provider);
    return Requests.webhook(Trigger.NONE_START, (all + String.join(";", more)).split(";", 0));
  }

  private static Webhook custom(String header) {
    return Requests.webhook(
        Trigger.NONE_START,
        "inbound.hmacSecret {{secrets.NEW}}",
        "inbound.hmacHeader " + header,
        "inbound.hmacAlgorithm sha_1",
        "inbound.hmacScopes =[\"url\",\"body\",\"parameters\"]");
  }

  private static WebhookRequest fromTwilio(String call, String body, String signed) {
    String signature =
        base64(hmac("HmacSHA1", NEW.getBytes(UTF_8), "https://example.com" + signed));
    return request(
        call,
        body,
        FORM,
        "host: example.com",
        "x-forwarded-proto: https",
        "x-twilio-signature: " + signature);
  }

  /// A request with this body, and the signature of [#BODY].
  private static WebhookRequest signed(String provider, String secret, long seconds, String body) {
    return signed(provider, secret, seconds, body, BODY);
  }

  private static WebhookRequest signed(
      String provider, String secret, long seconds, String body, String signedBody) {
    String[] headers =
        switch (provider) {
          case "slack" ->
              new String[] {
                "x-slack-request-timestamp: " + seconds,
                "x-slack-signature: v0=" + hex(secret, "v0:" + seconds + ":" + signedBody)
              };
          case "stripe" ->
              new String[] {
                "stripe-signature: t=%d,v1=00,v1=%s,v0=00"
                    .formatted(seconds, hex(secret, seconds + "." + signedBody))
              };
          case "github" -> new String[] {"x-hub-signature-256: sha256=" + hex(secret, signedBody)};
          default -> {
            byte[] key = Base64.getDecoder().decode(secret.substring("whsec_".length()));
            String signature = base64(hmac("HmacSHA256", key, "m1." + seconds + "." + signedBody));
            yield new String[] {
              "webhook-id: m1",
              "webhook-timestamp: " + seconds,
              "webhook-signature: v1,AAAA v1," + signature
            };
          }
        };
    return request("POST /", body, headers);
  }

  private Selection.Choice choose(List<Webhook> webhooks, WebhookRequest request) {
    return new Selection(request, formulas, sender(request)).choose(webhooks);
  }

  private int status(Webhook webhook, WebhookRequest request) {
    try {
      sender(request).check(webhook);
      return 200;
    } catch (Problem problem) {
      return problem.status();
    }
  }

  private SenderCheck sender(WebhookRequest request) {
    return new SenderCheck(request, formulas, null, new StoppedClock());
  }

  private static String hex(String secret, String text) {
    return HexFormat.of().formatHex(hmac("HmacSHA256", secret.getBytes(UTF_8), text));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] hmac(String algorithm, byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private record StoppedClock() implements Clock {
    @Override
    public long nowMs() {
      return NOW * 1_000;
    }

    @Override
    public long nanoTime() {
      return 0;
    }
  }

  private record Store(Map<String, String> values) implements SecretStore {
    @Override
    public Optional<String> find(String tenantId, String name) {
      return Optional.ofNullable(values.get(name));
    }

    @Override
    public List<String> names(String tenantId) {
      return List.copyOf(values.keySet());
    }
  }
}
