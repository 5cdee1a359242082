package io.skep.adapter.access;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.skep.adapter.access.AccessSettings.Claims;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.harness.Await;
import io.skep.port.in.Access;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.directory.DirectoryCopy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessTest {
  private final SettableClock clock = new SettableClock();
  private final AtomicInteger fetches = new AtomicInteger();
  private volatile boolean isAway;
  private HttpServer provider;
  private volatile JWKSet keys;

  @AfterEach
  void stop() {
    if (provider != null) provider.stop(0);
  }

  /// Returns the identified caller, or the reason for the refusal.
  private static Object identify(Access access, String authorization) throws Exception {
    return ask(access, authorization).get(30, TimeUnit.SECONDS);
  }

  static CompletableFuture<Object> ask(Access access, String authorization) {
    return ask(listener -> access.identify(authorization, listener));
  }

  static CompletableFuture<Object> ask(Consumer<Access.Listener> identify) {
    var result = new CompletableFuture<Object>();
    identify.accept(
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            result.complete(caller);
          }

          @Override
          public void unknown(String reason) {
            result.complete(reason);
          }

          @Override
          public void undecided(String reason) {
            result.complete("undecided: " + reason);
          }
        });
    return result;
  }

  /// Its name, roles and tenants.
  private static Caller plain(Object answer) {
    Caller caller = assertInstanceOf(Caller.class, answer);
    assertTrue(caller.grants().isEmpty());
    return new Caller(caller.name(), caller.roles(), caller.tenants());
  }

  static String basic(String user, String password) {
    byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(both);
  }

  private ConfiguredAccess users(Path file) {
    return new ConfiguredAccess(
        TestSettings.of(file, null), DirectoryCopy.NONE, clock, GatewayAudit.NONE);
  }

  @Test
  void shouldAllowAllCallersIfNoAuthenticationIsConfigured() throws Exception {
    var access =
        new ConfiguredAccess(
            TestSettings.of(null, null), DirectoryCopy.NONE, clock, GatewayAudit.NONE);
    assertTrue(access.isOpen());
    assertEquals(Caller.ANYBODY, identify(access, null));
  }

  @Test
  @Tag("slow")
  void shouldKnowUsersByTheirPasswords(@TempDir Path folder) throws Exception {
    // given
    Path file = folder.resolve("users");
    String line = UserLine.of("ada", "operate", "a,b", "pass:word ü".toCharArray());
    Files.writeString(file, "# people\n\n" + line + "\n");
    var access = users(file);

    // when
    Object right = identify(access, basic("ada", "pass:word ü"));
    Object wrong = identify(access, basic("ada", "pass"));
    Object other = identify(access, basic("eve", "pass:word ü"));

    // then
    assertEquals(new Caller("ada", Set.of(Role.OPERATE), List.of("a", "b")), plain(right));
    assertEquals("Invalid username or password", wrong);
    assertEquals(wrong, other);
    assertFalse(line.contains("pass:word"));
    assertTrue(identify(access, null).toString().startsWith("Expected a user"));
    assertTrue(identify(access, "Bearer x").toString().contains("(Basic)"));
  }

  @Test
  @Tag("slow")
  void shouldLeaveVirtualThreadsToOthersWhilePasswordsAreLookedAt(@TempDir Path folder)
      throws Exception {
    // given
    Path file = folder.resolve("users");
    Files.writeString(file, UserLine.of("ada", "work", "", "secret".toCharArray()));
    var access = users(file);
    var guesses = new ArrayList<CompletableFuture<Object>>();

    // when
    for (int i = 0; i < 4 * Runtime.getRuntime().availableProcessors(); i++)
      guesses.add(ask(access, basic("ada", "guess " + i)));
    Thread.sleep(50);
    Thread.startVirtualThread(() -> {}).join();

    // then
    long looked = guesses.stream().filter(CompletableFuture::isDone).count();
    assertTrue(looked < guesses.size() / 2, () -> "another had to wait for " + looked);
  }

  @Test
  void shouldNameTheLineThatIsWrongWithoutItsContent(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("users");
    Files.writeString(file, "# people\nada:operate:a:secret\n");
    var failure = assertThrows(IllegalArgumentException.class, () -> users(file));
    assertTrue(failure.getMessage().contains("line 2"), failure.getMessage());
    assertFalse(failure.getMessage().contains("secret"), failure.getMessage());
  }

  @Test
  @Tag("slow")
  void shouldTakeTokensOfTheProviderAndNoOthers() throws Exception {
    // given
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    JWTClaimsSet good = claims().build();

    // when
    Object right = identify(access, "Bearer " + signed(good, key));

    // then
    assertEquals(new Caller("worker", Set.of(Role.WORK, Role.LOOK), List.of("a")), plain(right));
    var forged = new RSAKeyGenerator(2048).keyID("1").generate();
    var shared = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), good);
    shared.sign(new MACSigner(key.toPublicJWK().toJSONString().getBytes(StandardCharsets.UTF_8)));
    for (String token :
        List.of(
            signed(good, forged),
            shared.serialize(),
            new PlainJWT(good).serialize(),
            signed(claims().audience("other").build(), key),
            signed(claims().issuer("http://127.0.0.1/other").build(), key),
            signed(claims().expirationTime(inSeconds(-120)).build(), key),
            signed(claims().expirationTime(null).build(), key),
            signed(claims().notBeforeTime(inSeconds(600)).build(), key),
            "x.y.z",
            // The library stumbles over a header that is `null`.
            "bnVsbA.e30.AAAA")) {
      Object answer = identify(access, "Bearer " + token);
      assertTrue(answer.toString().startsWith("Expected a token"), answer::toString);
      assertFalse(answer.toString().contains(token), answer::toString);
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepANameWhole() throws Exception {
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    String token = signed(claims().claim("client", "Ada Lovelace").build(), key);
    assertEquals("Ada Lovelace", ((Caller) identify(access, "Bearer " + token)).name());
  }

  @Test
  @Tag("slow")
  void shouldFindClaimsWhoseNamesHaveDots() throws Exception {
    // given
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key, "https://example.com/roles", "clients.my.app.tenants");
    JWTClaimsSet claims =
        claims()
            .claim("https://example.com/roles", "look operate")
            .claim("clients", Map.of("my", "other", "my.app", Map.of("tenants", List.of("b"))))
            .build();

    // when
    Object caller = identify(access, "Bearer " + signed(claims, key));

    // then
    assertEquals(
        new Caller("worker", Set.of(Role.WORK, Role.LOOK, Role.OPERATE), List.of("b")),
        plain(caller));
  }

  @Test
  @Tag("slow")
  void shouldFindNewKeysOfTheProvider() throws Exception {
    // given
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    identify(access, "Bearer " + signed(claims().build(), key));

    // when
    RSAKey next = new RSAKeyGenerator(2048).keyID("2").generate();
    keys = new JWKSet(next.toPublicJWK());

    // then
    Object answer = identify(access, "Bearer " + signed(claims().build(), next));
    assertEquals("worker", ((Caller) answer).name());
  }

  @Test
  @Tag("slow")
  void shouldNotCallATokenWrongWhileTheProviderIsAway() throws Exception {
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    String token = signed(claims().build(), key);
    provider.stop(0);
    assertTrue(identify(access, "Bearer " + token).toString().startsWith("undecided"));
  }

  @Test
  @Tag("slow")
  void shouldTakeTokensForHoursWhileTheProviderIsAwayAndRecover() throws Exception {
    // given
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    String token = "Bearer " + signed(claims().expirationTime(inSeconds(3_600)).build(), key);
    assertInstanceOf(Caller.class, identify(access, token));

    // when
    isAway = true;
    clock.advance(6 * 3_600_000L);

    // then
    Await.within(Duration.ofSeconds(30))
        .every(1)
        .until(
            "the outage to be noticed",
            () -> {
              assertInstanceOf(Caller.class, identify(access, token));
              return access.providerOutageMs() != 0;
            });
    clock.advance(ProviderKeys.OUTAGE_MS);
    assertTrue(identify(access, token).toString().startsWith("undecided"));
    isAway = false;
    assertInstanceOf(Caller.class, identify(access, token));
    assertEquals(0, access.providerOutageMs());
  }

  @Test
  @Tag("slow")
  void shouldRefuseUnknownKeyIdsAndFindANewKeyRightAfter() throws Exception {
    // given
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    var tokens = new ArrayList<String>();
    for (int i = 0; i < 20; i++)
      tokens.add(signed(claims().build(), new RSAKey.Builder(key).keyID("unknown" + i).build()));

    // when
    var calls = tokens.stream().map(token -> ask(access, "Bearer " + token)).toList();

    // then
    for (var call : calls) {
      Object answer = call.get(30, TimeUnit.SECONDS);
      assertTrue(answer.toString().startsWith("Expected a token"), answer::toString);
    }
    assertTrue(fetches.get() < 10, fetches::toString);
    RSAKey next = new RSAKey.Builder(key).keyID("2").build();
    keys = new JWKSet(next.toPublicJWK());
    assertInstanceOf(Caller.class, identify(access, "Bearer " + signed(claims().build(), next)));
  }

  @Test
  @Tag("slow")
  void shouldTakeTheAudiencesTypesAndNamesThatProvidersUse() throws Exception {
    // given
    RSAKey key = new RSAKeyGenerator(2048).keyID("1").generate();
    Access access = tokens(key);
    Function<JWTClaimsSet.Builder, Object> answer =
        claims ->
            assertDoesNotThrow(() -> identify(access, "Bearer " + signed(claims.build(), key)));
    String none = null;

    // then
    assertInstanceOf(Caller.class, answer.apply(claims().audience("api://skep")));
    assertInstanceOf(
        Caller.class, answer.apply(claims().audience(none).claim("client_id", "zeebe-api")));
    assertInstanceOf(
        String.class, answer.apply(claims().audience(none).claim("client_id", "other")));
    assertInstanceOf(
        String.class, answer.apply(claims().audience("other").claim("client_id", "zeebe-api")));
    assertInstanceOf(String.class, answer.apply(claims().audience(none)));
    var nameless = claims().subject(null).claim("client", null);
    assertTrue(answer.apply(nameless).toString().contains("has no identity"));
    assertEquals("billing", ((Caller) answer.apply(nameless.claim("client_id", "billing"))).name());
    for (String type : List.of("JWT", "at+jwt", "application/at+jwt", "logout+jwt")) {
      var header = new JWSHeader.Builder(JWSAlgorithm.RS256).type(new JOSEObjectType(type));
      var token = new SignedJWT(header.build(), claims().build());
      token.sign(new RSASSASigner(key));
      assertEquals(
          !type.startsWith("logout"),
          identify(access, "Bearer " + token.serialize()) instanceof Caller,
          type);
    }
  }

  @Test
  void shouldTakeTokensSignedByEd25519() throws Exception {
    // given
    Access access = tokens(new RSAKeyGenerator(2048).keyID("1").generate());
    var generator = KeyPairGenerator.getInstance("Ed25519");
    KeyPair pair = generator.generateKeyPair();
    byte[] x = Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44);
    keys =
        new JWKSet(new OctetKeyPair.Builder(Curve.Ed25519, Base64URL.encode(x)).keyID("e").build());

    // then
    assertInstanceOf(Caller.class, identify(access, "Bearer " + signedByEdwards(pair)));
    Object forged = identify(access, "Bearer " + signedByEdwards(generator.generateKeyPair()));
    assertTrue(forged.toString().startsWith("Expected a token"), forged::toString);
  }

  private String signedByEdwards(KeyPair pair) throws Exception {
    var header = new JWSHeader.Builder(JWSAlgorithm.EdDSA).keyID("e").build();
    byte[] content = new SignedJWT(header, claims().build()).getSigningInput();
    var signature = Signature.getInstance("Ed25519");
    signature.initSign(pair.getPrivate());
    signature.update(content);
    return new String(content, StandardCharsets.US_ASCII)
        + "."
        + Base64URL.encode(signature.sign());
  }

  private String issuer() {
    return "http://127.0.0.1:" + provider.getAddress().getPort();
  }

  private Access tokens(RSAKey key) throws Exception {
    return tokens(key, "access.roles", "tenants");
  }

  private Access tokens(RSAKey key, String rolesClaim, String tenantsClaim) throws Exception {
    keys = new JWKSet(key.toPublicJWK());
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    provider.createContext(
        "/",
        exchange -> {
          String answer =
              exchange.getRequestURI().getPath().equals("/keys")
                  ? keys.toString()
                  : "{\"jwks_uri\":\"%s/keys\"}".formatted(issuer());
          byte[] body = answer.getBytes(StandardCharsets.UTF_8);
          if (exchange.getRequestURI().getPath().equals("/keys")) fetches.incrementAndGet();
          exchange.sendResponseHeaders(isAway ? 503 : 200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    provider.start();
    var settings =
        new IdentityProvider(
            "oidc",
            URI.create(issuer()),
            null,
            List.of(),
            List.of("zeebe-api", "api://skep"),
            Duration.ofMinutes(1),
            new Claims(
                ClaimPath.parse("client"),
                null,
                false,
                null,
                null,
                ClaimPath.parse(rolesClaim),
                ClaimPath.parse(tenantsClaim)),
            Set.of(Role.WORK),
            true);
    return new ConfiguredAccess(
        TestSettings.of(null, settings), DirectoryCopy.NONE, clock, GatewayAudit.NONE);
  }

  private JWTClaimsSet.Builder claims() {
    return new JWTClaimsSet.Builder()
        .issuer(issuer())
        .audience("zeebe-api")
        .subject("17")
        .claim("client", "worker")
        .claim("access", Map.of("roles", List.of("look", "somebody-elses")))
        .claim("tenants", "a")
        .expirationTime(inSeconds(60));
  }

  @SuppressWarnings("JavaUtilDate") // the library's
  private static Date inSeconds(int seconds) {
    return Date.from(Instant.now().plusSeconds(seconds));
  }

  private static String signed(JWTClaimsSet claims, RSAKey key) throws Exception {
    var header = new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build();
    var token = new SignedJWT(header, claims);
    token.sign(new RSASSASigner(key));
    return token.serialize();
  }
}
