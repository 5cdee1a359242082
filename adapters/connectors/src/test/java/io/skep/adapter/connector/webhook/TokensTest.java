package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.http.Problem;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.secret.SecretStore;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
  private static final String URL = "https://example.com/keys";

  private final SimulatedTime time = new SimulatedTime();
  private final Tokens tokens = new Tokens(new JwkSets(this::fetch, time), time);
  private ECKey published = key("first");
  private int fetches;

  private byte[] fetch(URI uri) {
    fetches++;
    if (published == null) throw new ConnectorException("away");
    return new JWKSet(published).toString().getBytes(UTF_8);
  }

  @Test
  void shouldTakeOnlyTokensThatAPublishedKeyHasSignedUntilTheyExpire() throws JOSEException {
    String token = token(published, 100);

    assertNotNull(tokens.claims(token, URL));
    assertNull(tokens.claims(token(key("first"), 100), URL));
    assertNull(tokens.claims(new PlainJWT(claims(100)).serialize(), URL));
    assertNull(tokens.claims("", URL));
    time.pass(200_000);
    assertNull(tokens.claims(token, URL));
  }

  @Test
  void shouldFetchForAnUnknownKeyButNotForEachRequest() throws JOSEException {
    // given
    assertNotNull(tokens.claims(token(published, 100), URL));
    published = key("second");
    String token = token(published, 100);

    // when
    for (int i = 0; i < 5; i++) assertNull(tokens.claims(token, URL));
    time.pass(JwkSets.PAUSE_NANOS / 1_000_000);

    // then
    assertNotNull(tokens.claims(token, URL));
    assertEquals(2, fetches);
  }

  @Test
  void shouldKeepUsingTheLastKeysForAnHour() throws JOSEException {
    // given
    String token = token(published, 10_000);
    assertNotNull(tokens.claims(token, URL));

    // when
    published = null;

    // then
    time.pass(3_500_000);
    assertNotNull(tokens.claims(token, URL));
    time.pass(100_000);
    assertEquals(
        503, assertThrows(Unusable.class, () -> tokens.claims(token, URL)).problem().status());
  }

  @Test
  void shouldDemandAllRequiredPermissions() {
    assertDoesNotThrow(() -> check("=[\"write\", \"read\"]"));
    assertEquals(403, assertThrows(Problem.class, () -> check("=[\"read\", \"admin\"]")).status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          orders             | {"iss": "https://id", "aud": "orders", "exp": 9999999999}        | true
          orders             | {"iss": "https://id", "aud": ["a", "orders"], "exp": 9999999999} | true
          ="orders"          | {"iss": "https://id", "aud": "orders", "exp": 9999999999}        | true
          =["a", "orders"]   | {"iss": "https://id", "aud": "orders", "exp": 9999999999}        | true
          =["a", "b"]        | {"iss": "https://id", "aud": "orders", "exp": 9999999999}        | false
          orders             | {"iss": "https://id", "aud": "orders2", "exp": 9999999999}       | false
          orders             | {"iss": "https://id", "exp": 9999999999}                         | false
          orders             | {"iss": "https://id/", "aud": "orders", "exp": 9999999999}       | false
          orders             | {"aud": "orders", "exp": 9999999999}                             | false
          orders             | {"iss": "https://id", "aud": "orders"}                           | false
          orders             | {"iss": "https://id", "aud": "orders", "exp": null}              | false
          """)
  void shouldDemandIssuerAudienceAndExpiry(String audience, String claims, boolean isAccepted)
      throws JOSEException {
    var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload(claims));
    token.sign(new ECDSASigner(published));

    Executable request =
        () ->
            send(
                token.serialize(),
                "inbound.auth.jwt.issuer https://id",
                "inbound.auth.jwt.audience " + audience);

    if (isAccepted) assertDoesNotThrow(request);
    else assertEquals(401, assertThrows(Problem.class, request).status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0.4 | ''     | {}         | true
          0.4 | true   | {}         | false
          0.4 | ''     | {"exp": -100} | false
          0.5 | ''     | {}         | false
          0.5 | false  | {}         | true
          0.6 | ''     | {}         | false
          0.6 | =""    | {}         | false
          0.6 | =false | {}         | true
          0.6 | false  | {"exp": -100} | false
          """)
  void shouldAcceptATokenWithoutExpiryByTheRulesOrTheProperty(
      String rules, String requireExpiry, String claims, boolean isAccepted) throws JOSEException {
    var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload(claims));
    token.sign(new ECDSASigner(published));

    Executable request =
        () ->
            send(
                token.serialize(),
                "skep.rules " + rules,
                "inbound.auth.jwt.requireExpiry " + requireExpiry);

    if (isAccepted) assertDoesNotThrow(request);
    else assertEquals(401, assertThrows(Problem.class, request).status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"issuer", "audience"})
  void shouldCheckIssuerAndAudienceUnderTheRulesOf04(String name) throws JOSEException {
    String token = token(published, 100);

    Executable request = () -> send(token, "skep.rules 0.4", "inbound.auth.jwt." + name + " a");

    assertEquals(401, assertThrows(Problem.class, request).status());
  }

  private void check(String required) throws JOSEException {
    send(
        token(published, 100),
        "inbound.auth.jwt.permissionsExpression =roles",
        "inbound.auth.jwt.requiredPermissions " + required);
  }

  private void send(String token, String first, String second) {
    var request = Requests.request("POST /", "", "authorization: bearer " + token);
    new SenderCheck(request, new Formulas(Requests.FEEL, SecretStore.NONE, ""), tokens, time)
        .check(
            Requests.webhook(
                Trigger.NONE_START,
                "inbound.auth.type JWT",
                "inbound.auth.jwt.jwkUrl " + URL,
                first,
                second));
  }

  private static ECKey key(String id) {
    return assertDoesNotThrow(() -> new ECKeyGenerator(Curve.P_256).keyID(id).generate());
  }

  private JWTClaimsSet claims(long validSeconds) {
    return new JWTClaimsSet.Builder()
        .claim("exp", time.nowMs() / 1_000 + validSeconds)
        .claim("roles", List.of("read", "write"))
        .build();
  }

  private String token(ECKey key, long validSeconds) throws JOSEException {
    var header = new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build();
    var token = new SignedJWT(header, claims(validSeconds));
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }
}
