package io.skep.adapter.access;

import static io.skep.adapter.access.AccessTest.basic;
import static io.skep.domain.access.OwnerType.CLIENT;
import static io.skep.domain.access.OwnerType.GROUP;
import static io.skep.domain.access.OwnerType.MAPPING_RULE;
import static io.skep.domain.access.OwnerType.ROLE;
import static io.skep.domain.access.OwnerType.USER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.skep.adapter.access.AccessSettings.Claims;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.MaskGuard.Overwrite;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.directory.CopySettings;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.directory.DirectorySettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the directory gives to those who come with a password or a token.
class DirectoryCallersTest implements DirectoryCopy {
  private static final Permit PUBLISH = new Permit(ResourceType.MESSAGE, PermissionType.CREATE);
  private static final String ONE = "https://one.example.com";
  private static final String TWO = "https://two.example.com";

  private final List<Identity> identities = new ArrayList<>();
  private final List<Member> members = new ArrayList<>();
  private final List<Authorization> authorizations = new ArrayList<>();
  private final Map<String, ECKey> keys = new ConcurrentHashMap<>();
  private volatile Directory directory;
  private volatile boolean awaitsFirstCopy;
  private volatile Runnable onRefresh = () -> {};
  private ConfiguredAccess access;
  private HttpServer server;

  @AfterEach
  void stopServer() {
    if (server != null) server.stop(0);
  }

  @Override
  public Directory current() {
    return directory;
  }

  @Override
  public boolean isNeeded() {
    return !awaitsFirstCopy;
  }

  @Override
  public boolean awaitsFirstCopy() {
    return awaitsFirstCopy;
  }

  @Override
  public CompletionStage<Void> refresh() {
    onRefresh.run();
    return DirectoryCopy.super.refresh();
  }

  @Test
  void shouldGiveAUserWhatGroupsAndRolesHaveAndNoTenantByItself() throws Exception {
    // given
    identities.add(user("ada", "one"));
    members.add(new Member(IdentityType.GROUP, "sales", USER, "ada"));
    members.add(new Member(IdentityType.ROLE, "clerk", GROUP, "sales"));
    grant(ROLE, "clerk");
    grant(CLIENT, "ada");
    start(null, true);

    // when
    Caller before = caller(basic("ada", "one"));
    members.add(new Member(IdentityType.TENANT, "blue", ROLE, "clerk"));
    members.add(new Member(IdentityType.ROLE, "admin", GROUP, "sales"));
    publish();
    Caller after = caller(basic("ada", "one"));

    // then
    assertEquals(Set.of("ROLE clerk"), before.grants().reach(PUBLISH).ids());
    assertEquals(Set.of(), before.roles());
    assertFalse(access.tenants(before).sees("<default>") || access.tenants(before).sees("blue"));
    assertEquals(List.of("blue"), after.tenants());
    assertTrue(after.may(Role.ADMINISTER));
    assertEquals(Set.of("sales"), after.grants().groupIds());
  }

  @Test
  void shouldMaskForAllButAdministratorsAndWhoMayReveal() throws Exception {
    // given
    identities.addAll(List.of(user("ada", "one"), user("bob", "two"), user("cy", "three")));
    members.add(new Member(IdentityType.ROLE, "admin", USER, "ada"));
    authorizations.add(
        new Authorization(
            1, USER, "bob", ResourceType.PERSONAL_DATA, "*", null, List.of(PermissionType.REVEAL)));
    grant(USER, "cy");
    start(null, true);

    // then
    assertFalse(access.tenants(caller(basic("ada", "one"))).masked().has("email"));
    assertFalse(access.tenants(caller(basic("bob", "two"))).masked().has("email"));
    assertTrue(access.tenants(caller(basic("cy", "three"))).masked().has("email"));
    assertEquals(
        new MaskGuard(new MaskedVariables(List.of("email")), Overwrite.ALLOW, false),
        access.tenants(caller(basic("bob", "two"))).guard());
    assertEquals(
        Overwrite.REJECT, access.tenants(caller(basic("cy", "three"))).guard().overwrite());
  }

  @Test
  void shouldForgetAPasswordAsSoonAsItIsChangedOrItsUserIsGone() throws Exception {
    // given
    identities.add(user("ada", "one"));
    start(null, false);
    Caller first = caller(basic("ada", "one"));
    assertTrue(first.may(Role.ADMINISTER), "authorizations are off");

    // when, then
    identities.set(0, user("ada", "two"));
    publish();
    assertInstanceOf(String.class, answer(basic("ada", "one")));
    assertFalse(first.principal().equals(caller(basic("ada", "two")).principal()));
    identities.clear();
    publish();
    assertEquals("Invalid username or password", answer(basic("ada", "two")));
  }

  @Test
  void shouldPreferTheUsersFileAndAcceptItsUsersWithoutADirectoryCopy(@TempDir Path folder)
      throws Exception {
    // given
    identities.addAll(List.of(user("ada", "one"), user("bob", "other")));
    grant(USER, "bob");
    start(Files.writeString(folder.resolve("users"), "bob:look::" + hash("two")), true);
    assertEquals(Set.of("USER bob"), caller(basic("bob", "two")).grants().reach(PUBLISH).ids());
    assertInstanceOf(String.class, answer(basic("bob", "other")));
    caller(basic("ada", "one"));

    // when
    directory = null;

    // then
    Caller bob = caller(basic("bob", "two"));
    assertTrue(bob.may(Role.LOOK) && bob.grants().isEmpty());
    assertTrue(answer(basic("ada", "one")).toString().startsWith("undecided"));
  }

  @Test
  void shouldNotCallAPasswordWrongBeforeTheFirstCopy(@TempDir Path folder) throws Exception {
    // given
    identities.add(user("ada", "one"));
    start(Files.writeString(folder.resolve("users"), "bob:look::" + hash("two")), true);
    Principal session = caller(basic("ada", "one")).principal();

    // when
    directory = null;
    awaitsFirstCopy = true;

    // then
    assertTrue(answer(basic("ada", "one")).toString().startsWith("undecided"));
    Object again = AccessTest.ask(listener -> access.identify(session, listener)).get(60, SECONDS);
    assertTrue(again.toString().startsWith("undecided"));
    assertTrue(caller(basic("bob", "two")).may(Role.LOOK));
  }

  @Test
  void shouldTryToFetchTheFirstCopyBeforeItGivesUp() throws Exception {
    // given
    identities.add(user("ada", "one"));
    start(null, true);
    directory = null;
    awaitsFirstCopy = true;

    // when
    onRefresh = this::publish;

    // then
    assertEquals("ada", caller(basic("ada", "one")).name());
  }

  @Test
  void shouldTakeGroupsFromTheTokenAndMatchMappingRules() throws Exception {
    // given
    identities.add(new Identity.MappingRule(0, "staff", "", "$.org.staff", "true"));
    identities.add(new Identity.MappingRule(0, "blue", "", "colours", "blue"));
    identities.add(new Identity.MappingRule(0, "red", "", "colours", "red"));
    members.add(new Member(IdentityType.GROUP, "assigned", USER, "ada"));
    for (String id : List.of("staff", "blue", "red")) grant(MAPPING_RULE, id);
    for (String id : List.of("assigned", "Sales EU")) grant(GROUP, id);
    start(null, true, provider(ONE, "teams", false, "a"), provider(TWO, null, false, "b"));
    Map<String, Object> claims =
        Map.of(
            "name",
            "ada",
            "teams",
            "Sales EU",
            "org",
            Map.of("staff", true),
            "colours",
            List.of("blue", "reddish"),
            "roles",
            "administer");

    // when
    Caller grouped = caller(token(ONE, "a", claims));
    Caller assigned = caller(token(TWO, "b", Map.of("name", "ada")));

    // then
    assertEquals(
        Set.of("GROUP Sales EU", "MAPPING_RULE staff", "MAPPING_RULE blue"),
        grouped.grants().reach(PUBLISH).ids());
    assertEquals(Set.of(), grouped.roles());
    assertEquals(Caller.NO_TENANTS, grouped.tenants());
    assertEquals(Set.of("GROUP assigned"), assigned.grants().reach(PUBLISH).ids());
    directory = null;
    assertTrue(answer(token(ONE, "a", claims)).toString().startsWith("undecided"));
  }

  @Test
  void shouldReportAGroupOverageOnlyIfRightsDependOnGroups() throws Exception {
    // given
    start(null, true, provider(ONE, "roles", false, "a"), provider(TWO, null, false, "b"));
    Map<String, Object> overage = Map.of("name", "ada", "hasgroups", true);
    Map<String, Object> appRoles = Map.of("name", "ada", "hasgroups", true, "roles", "sales");

    // then
    assertTrue(access.groupOverage(caller(token(ONE, "a", overage))).isPresent());
    assertTrue(access.groupOverage(caller(token(ONE, "a", appRoles))).isEmpty());
    assertTrue(access.groupOverage(caller(token(TWO, "b", overage))).isEmpty());

    // when
    identities.add(new Identity.MappingRule(0, "sales", "", "$.groups", "sales"));
    publish();

    // then
    assertTrue(access.groupOverage(caller(token(TWO, "b", overage))).isPresent());
  }

  @Test
  void shouldDistinguishClientsFromUsers() throws Exception {
    start(null, true, provider(ONE, null, false, "a"), provider(TWO, null, true, "b"));
    Map<String, Object> both = Map.of("name", "ada", "azp", "billing");

    Caller client = caller(token(ONE, "a", both));

    assertTrue(
        client.isClient()
            && client.name().equals("billing")
            && client.grants().username().isEmpty());
    assertEquals("ada", caller(token(TWO, "b", both)).grants().username());
    assertEquals("ada", access.principalOf(ONE, both).name());
    assertTrue(answer(token(ONE, "a", Map.of("sub", "17"))).toString().contains("has no identity"));
  }

  @Test
  void shouldTakeWhoHasSignedInOnTheCommandLineForAUser() throws Exception {
    start(null, true, provider(ONE, null, false, "a"));

    Caller person = caller(token(ONE, "a", Map.of("name", "ada", "azp", "skep-cli")));

    assertEquals("ada", person.name());
    assertFalse(person.isClient());
    assertTrue(caller(token(ONE, "a", Map.of("azp", "skep-cli"))).isClient());
    assertTrue(caller(token(ONE, "a", Map.of("name", "skep-cli", "azp", "skep-cli"))).isClient());
  }

  @Test
  void shouldExplainThatTheGroupsOfATokenReplaceAssignedOnes() throws Exception {
    members.add(new Member(IdentityType.GROUP, "sales", USER, "ada"));
    start(null, true, provider(ONE, "teams", false, "a"), provider(TWO, null, false, "b"));

    assertEquals(
        List.of(
            "The groups to which 'ada' is assigned here are ignored: sales. The token claim 'teams' determines the groups instead."),
        notes("ada", ONE));
    assertEquals(List.of(), notes("ada", TWO));
    assertEquals(List.of(), notes("bob", ONE));
  }

  private List<String> notes(String user, String issuer) {
    return access.standingOf(directory, new Owner(USER, user), Map.of("iss", issuer)).notes();
  }

  @Test
  void shouldTakeATokenOnlyByTheKeysAndTheSkewOfItsOwnProvider() throws Exception {
    start(null, true, provider(ONE, null, false, "a", "more"), provider(TWO, null, false, "b"));
    Map<String, Object> ada = Map.of("name", "ada");
    long now = Instant.now().getEpochSecond();

    caller(token(ONE, "more", ada));
    caller(token(ONE, "a", Map.of("name", "ada", "exp", now - 600)));
    assertInstanceOf(
        String.class, answer(token(ONE, "a", Map.of("name", "ada", "exp", now - 7_200))));
    assertInstanceOf(String.class, answer(token(TWO, "a", ada)));
    assertInstanceOf(String.class, answer(token("https://third.example.com", "a", ada)));
  }

  @Test
  void shouldKeepOfLargeClaimsWhatIsLookedAt() throws Exception {
    identities.add(new Identity.MappingRule(0, "staff", "", "org.staff", "true"));
    start(null, true, provider(ONE, "teams", false, "a"));

    Principal principal =
        access.principalOf(
            ONE,
            Map.of(
                "sub",
                "7",
                "name",
                "ada",
                "teams",
                "a",
                "org",
                Map.of(),
                "picture",
                "x".repeat(2_000)));

    assertEquals(Set.of("sub", "name", "teams", "org"), principal.claims().keySet());
  }

  @Test
  void shouldWarnIfThereIsNoUserOrNoAdministrator() throws Exception {
    AccessSettings settings = start(null, true);
    assertTrue(
        LockOut.warning(settings, directory, List.of())
            .orElseThrow()
            .startsWith("Sign-in is not possible"));

    identities.add(user("ada", "one"));
    publish();
    assertTrue(
        LockOut.warning(settings, directory, List.of())
            .orElseThrow()
            .startsWith("The role admin has no members"));

    members.add(new Member(IdentityType.ROLE, "admin", USER, "ada"));
    publish();
    assertTrue(LockOut.warning(settings, directory, List.of()).isEmpty());
  }

  private AccessSettings start(
      Path file, boolean hasAuthorizations, IdentityProvider... providers) {
    var settings =
        new AccessSettings(
            file,
            providers.length == 0,
            List.of(providers),
            true,
            hasAuthorizations,
            CopySettings.OPTIONAL,
            DirectorySettings.DEFAULT,
            new MaskGuard(new MaskedVariables(List.of("email")), Overwrite.REJECT));
    access = new ConfiguredAccess(settings, this, new SettableClock(), GatewayAudit.NONE);
    publish();
    return settings;
  }

  private void publish() {
    directory = Directory.of(1, new DirectoryContent(identities, members, authorizations));
  }

  /// On a message that is named like the owner.
  private void grant(OwnerType type, String id) {
    long key = 1_000_000L + authorizations.size();
    authorizations.add(
        new Authorization(
            key,
            type,
            id,
            ResourceType.MESSAGE,
            type + " " + id,
            null,
            List.of(PermissionType.CREATE)));
  }

  private Object answer(String authorization) throws Exception {
    return AccessTest.ask(access, authorization).get(60, SECONDS);
  }

  private Caller caller(String authorization) throws Exception {
    Object answer = answer(authorization);
    return assertInstanceOf(Caller.class, answer, answer::toString);
  }

  private static Identity user(String name, String password) throws Exception {
    return new Identity.User(0, name, "", "", hash(password));
  }

  /// Of one iteration, and salted with the password.
  private static String hash(String password) throws Exception {
    byte[] salt = password.getBytes(UTF_8);
    byte[] hash =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(password.toCharArray(), salt, 1, 256))
            .getEncoded();
    Base64.Encoder encoder = Base64.getEncoder();
    return String.join(
        "$", "pbkdf2-sha256", "1", encoder.encodeToString(salt), encoder.encodeToString(hash));
  }

  /// Whose clock may differ by an hour.
  ///
  /// @param keyIds each key has a place of its own
  private IdentityProvider provider(
      String issuer, String groups, boolean prefersName, String... keyIds) throws Exception {
    if (server == null) serveKeys();
    var places = new ArrayList<URI>();
    for (String id : keyIds) {
      keys.put(id, new ECKeyGenerator(Curve.P_256).keyID(id).generate());
      places.add(URI.create("http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), id)));
    }
    var claims =
        new Claims(
            ClaimPath.parse("name"),
            ClaimPath.parse("azp"),
            prefersName,
            "skep-cli",
            groups == null ? null : ClaimPath.parse(groups),
            null,
            null);
    return new IdentityProvider(
        issuer,
        URI.create(issuer),
        places.removeFirst(),
        places,
        List.of(),
        Duration.ofHours(1),
        claims,
        Set.of(),
        false);
  }

  private void serveKeys() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          ECKey key = keys.get(exchange.getRequestURI().getPath().substring(1));
          byte[] body = new JWKSet(key.toPublicJWK()).toString().getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  private String token(String issuer, String keyId, Map<String, Object> said) throws Exception {
    var claims =
        new HashMap<String, Object>(
            Map.of("iss", issuer, "exp", Instant.now().getEpochSecond() + 600));
    claims.putAll(said);
    var token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(keyId).build(),
            JWTClaimsSet.parse(claims));
    token.sign(new ECDSASigner(keys.get(keyId)));
    return "Bearer " + token.serialize();
  }
}
