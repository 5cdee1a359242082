package io.skep.adapter.access.session;

import static io.skep.adapter.access.MockProvider.parameters;
import static io.skep.adapter.access.session.SessionFixture.BASE;
import static io.skep.adapter.access.session.SessionFixture.MINUTE_MS;
import static io.skep.adapter.access.session.SessionFixture.assertRefused;
import static io.skep.adapter.access.session.SessionFixture.shown;
import static io.skep.port.in.session.SignInException.Reason.INVALID;
import static io.skep.port.in.session.SignInException.Reason.UNAVAILABLE;
import static io.skep.port.in.session.SignInException.Reason.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.AccessSettings.Claims;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.access.MockProvider;
import io.skep.adapter.access.Providers;
import io.skep.adapter.access.SignInSettings.Assertion;
import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.SignInSettings.Endpoints;
import io.skep.adapter.access.SignInSettings.Registration;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.Role;
import io.skep.port.in.Access;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Departure;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.Sessions.Ticket;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sessions of people who sign in at a provider.
class CodeFlowTest {
  private static final String CALLBACK = "{baseUrl}/sso-callback";
  private static final Client CLIENT =
      new Client("skep", "secret", false, null, CALLBACK, Endpoints.NONE, null, true, true);

  @AutoClose private final MockProvider provider = new MockProvider();
  private final SessionFixture cluster = new SessionFixture();
  private final Map<String, String> parameters = new HashMap<>();
  private Sessions gateway = gateway(CLIENT);

  CodeFlowTest() throws IOException {}

  private static IdentityProvider known(String id, URI issuer, URI keys) {
    var claims =
        new Claims(
            ClaimPath.parse("sub"),
            ClaimPath.parse("azp"),
            false,
            null,
            ClaimPath.parse("groups"),
            ClaimPath.parse("realm_access.roles"),
            null);
    return new IdentityProvider(
        id, issuer, keys, List.of(), List.of(), Duration.ofMinutes(1), claims, Set.of(), false);
  }

  private Sessions gateway(Client client) {
    return gateway(client, known("oidc", provider.issuer, null));
  }

  private Sessions gateway(Client client, IdentityProvider... providers) {
    return cluster.gateway(
        new AccessSettings(
            null,
            false,
            List.of(providers),
            false,
            true,
            CopySettings.OPTIONAL,
            DirectorySettings.DEFAULT,
            MaskGuard.NONE),
        Stream.of(providers)
            .map(
                one ->
                    new Registration(
                        one.id(), one.id(), List.of("profile"), parameters, client, "cli"))
            .toArray(Registration[]::new));
  }

  private Ticket signIn() {
    Departure departure = gateway.depart("oidc", BASE);
    return gateway.arrive(departure.attempt(), provider.visit(departure.location())).ticket();
  }

  private Set<Role> roles(Ticket ticket) {
    return gateway.identify(shown(ticket)).roles();
  }

  private static Map<String, String> query(String address) {
    return parameters(URI.create(address).getRawQuery());
  }

  @Test
  void shouldSignInWithPkceAndEndOnAnotherGateway() {
    provider.idClaims.put("azp", "skep");
    provider.accessClaims.put("realm_access", Map.of("roles", List.of("operate")));
    provider.userInfo.put("groups", List.of("sales"));

    Departure departure = gateway.depart("oidc", BASE);
    var arrival = gateway(CLIENT).arrive(departure.attempt(), provider.visit(departure.location()));

    Caller caller = gateway.identify(shown(arrival.ticket()));
    assertEquals("ada", caller.name());
    assertFalse(caller.isClient());
    assertEquals(Set.of(Role.OPERATE), caller.roles());
    assertEquals(List.of("sales"), caller.principal().claims().get("groups"));
    assertTrue(arrival.isSecure());
    Map<String, String> asked = query(departure.location());
    Map<String, String> redeemed = provider.tokenRequests.getFirst();
    assertEquals("openid profile", asked.get("scope"));
    assertEquals(BASE + "/sso-callback", asked.get("redirect_uri"));
    assertEquals(BASE + "/sso-callback", redeemed.get("redirect_uri"));
    assertEquals("Basic c2tlcDpzZWNyZXQ=", redeemed.get("authorization"));
    var verifier = new CodeVerifier(redeemed.get("code_verifier"));
    assertEquals(
        CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue(),
        asked.get("code_challenge"));
  }

  @ParameterizedTest
  @CsvSource({"state,another", "iss,https://other.example.com", "error,access_denied", "code,''"})
  void shouldNotRedeemAnAnswerThatDoesNotFit(String name, String value) {
    Departure departure = gateway.depart("oidc", BASE);
    Map<String, String> answer = provider.visit(departure.location());
    answer.put(name, value);

    assertRefused(UNKNOWN, () -> gateway.arrive(departure.attempt(), answer));

    assertEquals(List.of(), provider.tokenRequests);
  }

  @Test
  void shouldTakeAnAttemptNeitherLateNorAsASession() {
    Departure departure = gateway.depart("oidc", BASE);
    assertRefused(UNKNOWN, () -> gateway.identify(new Presented(departure.attempt(), null, false)));

    cluster.clock.advance(16 * MINUTE_MS);

    assertRefused(
        UNKNOWN, () -> gateway.arrive(departure.attempt(), provider.visit(departure.location())));
  }

  @ParameterizedTest
  @CsvSource({
    "nonce,another,nonce",
    "aud,another,audience",
    "iss,https://other.example.com,issuer",
    "exp,1000,Expired",
    "sub,bob,same user"
  })
  void shouldRefuseAnIdTokenThatDoesNotFit(String claim, String value, String told) {
    provider.idClaims.put(claim, claim.equals("exp") ? Long.valueOf(value) : value);

    String message = assertRefused(UNKNOWN, this::signIn);

    assertTrue(message.contains(told), message);
  }

  @Test
  void shouldRefuseAnotherKeyOrAlgorithm() {
    gateway =
        gateway(
            new Client("skep", null, false, null, CALLBACK, Endpoints.NONE, "RS256", true, true));
    assertTrue(assertRefused(UNKNOWN, this::signIn).contains("id-token-algorithm is RS256"));

    gateway = gateway(CLIENT);
    provider.signingKey = MockProvider.key();
    assertTrue(assertRefused(UNKNOWN, this::signIn).contains("signature"));
  }

  @Test
  void shouldPassOverAnAccessTokenOfAnotherIssuer() {
    provider.accessClaims.put("iss", "https://other.example.com");
    provider.accessClaims.put("realm_access", Map.of("roles", List.of("administer")));

    assertEquals(Set.of(), roles(signIn()));
  }

  @Test
  @Tag("slow")
  void shouldRenewOnceForAllTabsAndTakeTheNewClaims() {
    Ticket ticket = signIn();
    gateway.renew(shown(ticket));
    assertEquals(1, provider.tokenRequests.size());
    provider.accessClaims.put("realm_access", Map.of("roles", List.of("look")));
    cluster.clock.advance(11 * MINUTE_MS);
    assertRefused(UNKNOWN, () -> roles(ticket));

    List<CompletableFuture<Ticket>> tabs =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(
                        () -> gateway.renew(shown(ticket)), Thread::startVirtualThread))
            .limit(4)
            .toList();

    for (var tab : tabs) assertEquals(Set.of(Role.LOOK), roles(tab.join()));
    cluster.clock.advance(11 * MINUTE_MS);
    gateway(CLIENT).renew(shown(tabs.getFirst().join()));
    assertEquals(
        List.of("r1", "r2"),
        provider.tokenRequests.stream().skip(1).map(one -> one.get("refresh_token")).toList());
  }

  @Test
  @Tag("slow")
  void shouldWaitForAProviderThatIsAwayAndEndWhenItRefuses() {
    provider.userInfo.put("realm_access", Map.of("roles", List.of("work")));
    Ticket ticket = signIn();
    cluster.clock.advance(11 * MINUTE_MS);

    provider.statuses.put("/token", 503);
    assertRefused(UNAVAILABLE, () -> gateway.renew(shown(ticket)));
    provider.statuses.clear();
    provider.statuses.put("/userinfo", 503);
    Ticket renewed = gateway.renew(shown(ticket));
    assertEquals(Set.of(Role.WORK), roles(renewed));

    cluster.clock.advance(11 * MINUTE_MS);
    provider.statuses.put("/token", 400);
    assertRefused(UNKNOWN, () -> gateway.renew(shown(renewed)));
  }

  @Test
  @Tag("slow")
  void shouldNotBecomeAnotherUserByARenewal() {
    Ticket ticket = signIn();
    cluster.clock.advance(11 * MINUTE_MS);
    provider.idClaims.put("sub", "bob");
    provider.userInfo.put("sub", "bob");

    assertRefused(UNKNOWN, () -> gateway.renew(shown(ticket)));
  }

  @ParameterizedTest
  @CsvSource({"400", "401", "403"})
  void shouldUseTheIdTokenIfUserInfoRefuses(int status) {
    provider.idClaims.put("realm_access", Map.of("roles", List.of("work")));
    provider.statuses.put("/userinfo", status);

    Ticket ticket = signIn();
    assertEquals(Set.of(Role.WORK), roles(ticket));
    cluster.clock.advance(11 * MINUTE_MS);

    assertEquals(Set.of(Role.WORK), roles(gateway.renew(shown(ticket))));
  }

  @Test
  void shouldNameBothIssuersOfASignIn() {
    String both = "from %s, but its issuer is '%1$s/'".formatted(provider.issuer);
    Departure departure = gateway.depart("oidc", BASE);
    Map<String, String> answer = provider.visit(departure.location());
    answer.put("iss", provider.issuer + "/");
    provider.idClaims.put("iss", provider.issuer + "/");

    String ofResponse = assertRefused(UNKNOWN, () -> gateway.arrive(departure.attempt(), answer));
    String ofIdToken = assertRefused(UNKNOWN, this::signIn);

    assertTrue(ofResponse.contains(both), ofResponse);
    assertTrue(ofIdToken.contains(both), ofIdToken);
  }

  @ParameterizedTest
  @CsvSource({"1", "2"})
  void shouldNameBothIssuersOfABearerToken(int count) {
    var all =
        List.of(known("a", provider.issuer, null), known("b", provider.issuer.resolve("/b"), null));
    var providers = new Providers(all.subList(0, count), cluster.clock);
    provider.accessClaims.put("iss", "https://other/\n" + "x".repeat(1_000));
    var refusal = new CompletableFuture<String>();

    providers.check(
        provider.accessToken(),
        _ -> refusal.complete("accepted"),
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            refusal.complete("identified");
          }

          @Override
          public void unknown(String reason) {
            refusal.complete(reason);
          }

          @Override
          public void undecided(String reason) {
            refusal.complete("undecided");
          }
        });

    String reason = refusal.join();
    assertTrue(reason.startsWith("Expected a token from " + provider.issuer), reason);
    assertTrue(reason.contains("its issuer is 'https://other/?xx"), reason);
    assertTrue(reason.length() < 500, reason);
  }

  @Test
  void shouldEndWithTheAccessTokenIfThereIsNoRefreshToken() {
    provider.givesRefreshTokens = false;
    Ticket ticket = signIn();

    cluster.clock.advance(11 * MINUTE_MS);

    assertRefused(UNKNOWN, () -> gateway.renew(shown(ticket)));
  }

  @Test
  void shouldSignOutAtTheProvider() {
    Ticket ticket = signIn();

    String location = gateway.signOut(shown(ticket), BASE);

    assertTrue(location.startsWith(provider.issuer + "/leave?"), location);
    assertEquals(BASE + "/post-logout", query(location).get("post_logout_redirect_uri"));
    assertTrue(query(location).containsKey("id_token_hint"));
    assertRefused(UNKNOWN, () -> roles(ticket));
  }

  @Test
  @Tag("slow")
  void shouldKeepTheGroupsOfALargeIdTokenOnlyOnce() {
    List<String> groups =
        IntStream.range(0, 250)
            .mapToObj(each -> UUID.nameUUIDFromBytes(new byte[] {(byte) each}).toString())
            .toList();
    provider.idClaims.put("groups", groups);
    provider.accessClaims.put("realm_access", Map.of("roles", List.of("operate")));

    Ticket ticket = signIn();

    assertTrue(ticket.sealed().length() < 10_000, "has " + ticket.sealed().length());
    provider.givesIdTokens = false;
    provider.accessClaims.clear();
    for (int round = 0; round < 2; round++) {
      cluster.clock.advance(11 * MINUTE_MS);
      ticket = gateway.renew(shown(ticket));
      assertEquals(groups, gateway.identify(shown(ticket)).principal().claims().get("groups"));
      assertEquals(Set.of(), roles(ticket));
    }
    Map<String, String> leaving = query(gateway.signOut(shown(ticket), BASE));
    assertEquals(Set.of("client_id", "post_logout_redirect_uri"), leaving.keySet());
  }

  @Test
  void shouldUseConfiguredEndpointsWithoutAnIssuer() {
    var endpoints =
        new Endpoints(
            URI.create("https://outside.example.com/authorize?realm=a"),
            provider.issuer.resolve("/token"),
            provider.issuer.resolve("/userinfo"),
            provider.issuer.resolve("/leave"));
    provider.statuses.putAll(Map.of("/.well-known/openid-configuration", 500, "/userinfo", 401));
    var client =
        new Client(
            "skep", null, false, null, "http://fixed/sso-callback", endpoints, null, false, false);
    gateway = gateway(client, known("oidc", null, provider.issuer.resolve("/keys")));

    Ticket ticket = signIn();

    assertEquals("ada", gateway.identify(shown(ticket)).name());
    assertEquals("skep", provider.tokenRequests.getFirst().get("client_id"));
    assertEquals(
        "http://fixed/sso-callback", provider.tokenRequests.getFirst().get("redirect_uri"));
    assertEquals("a", query(gateway.depart("oidc", BASE).location()).get("realm"));
    assertNull(gateway.signOut(shown(ticket), BASE));
  }

  @Test
  void shouldAddParametersToTheAuthorizationRequest() {
    parameters.putAll(
        Map.of("audience", "https://api/?a=1&state=2", "prompt", "login", "max_age", "60"));

    Map<String, String> asked = query(gateway(CLIENT).depart("oidc", BASE).location());

    parameters.forEach((name, value) -> assertEquals(value, asked.get(name), name));
  }

  @Test
  void shouldPostTheSecretWhenItRedeemsAndRenews() {
    gateway =
        gateway(new Client("skep", "a&b", true, null, CALLBACK, Endpoints.NONE, null, true, true));

    Ticket ticket = signIn();
    cluster.clock.advance(11 * MINUTE_MS);
    gateway.renew(shown(ticket));

    assertEquals(
        List.of("authorization_code", "refresh_token"),
        provider.tokenRequests.stream().map(form -> form.get("grant_type")).toList());
    for (Map<String, String> form : provider.tokenRequests) {
      assertEquals("skep", form.get("client_id"));
      assertEquals("a&b", form.get("client_secret"));
      assertNull(form.get("authorization"));
    }
  }

  @Test
  void shouldProveItselfByAPrivateKey() throws Exception {
    ECKey key = MockProvider.key();
    var assertion = new Assertion(key.toPrivateKey(), "its-id", "its-thumbprint");
    gateway =
        gateway(
            new Client("skep", null, false, assertion, CALLBACK, Endpoints.NONE, null, true, true));

    signIn();

    var sent = SignedJWT.parse(provider.tokenRequests.getFirst().get("client_assertion"));
    assertTrue(sent.verify(new ECDSAVerifier(key)));
    assertEquals("its-id", sent.getHeader().getKeyID());
    assertEquals("skep", sent.getJWTClaimsSet().getIssuer());
    assertEquals(List.of(provider.issuer + "/token"), sent.getJWTClaimsSet().getAudience());
  }

  @Test
  void shouldKeepSeveralProvidersApart() throws IOException {
    try (var second = new MockProvider()) {
      Sessions both =
          gateway(CLIENT, known("oidc", provider.issuer, null), known("b", second.issuer, null));

      Departure departure = both.depart("b", BASE);
      Ticket ticket = both.arrive(departure.attempt(), second.visit(departure.location())).ticket();

      assertEquals(second.issuer.toString(), both.identify(shown(ticket)).principal().issuer());
      assertEquals(List.of(), provider.tokenRequests);
      assertRefused(UNKNOWN, () -> roles(ticket));
      assertRefused(INVALID, () -> both.depart("c", BASE));
    }
  }

  @Test
  void shouldMakeASessionOfAPastedToken() {
    Ticket ticket = gateway.signInWithToken(provider.accessToken());

    assertEquals("ada", gateway(CLIENT).identify(shown(ticket)).name());
    assertRefused(UNKNOWN, () -> gateway.signInWithToken("nothing"));
  }
}
