package io.skep.adapter.config;

import static io.skep.domain.access.caller.Role.WORK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.domain.access.ClaimPath;
import io.skep.port.in.directory.CopySettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticationCheckTest {
  private static final String PREFIX = "camunda.security.authentication.";
  private static final String PROVIDER =
      """
      camunda:
        security:
          authentication:
            method: oidc
            oidc:
              issuer-uri: https://login.example.com
              jwk-set-uri: https://login.example.com/keys
              username-claim: email
              audiences: [engine, console]
      """;

  private Given given;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    given = new Given(directory);
  }

  @Test
  void shouldGiveTokensNoMoreThanBeforeIfAuthorizationsAreOff() {
    // when
    Configuration configuration =
        given.yaml(PROVIDER).variable("CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED", "false").broker();

    // then
    IdentityProvider provider = access(configuration).providers().getFirst();
    assertEquals("https://login.example.com", provider.issuerName());
    assertEquals(URI.create("https://login.example.com/keys"), provider.keys());
    assertEquals(ClaimPath.parse("email"), provider.claims().name());
    assertEquals(List.of("engine", "console"), provider.audiences());
    assertEquals(Set.of(WORK), provider.roles());
    assertTrue(
        configuration.warnings().getFirst().contains("skep.access.oidc.roles to administer"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"skep.access.oidc.issuer=", "skep.access.oidc.issuer=https://a.example.com"})
  void shouldGiveTokensNothingByThemselvesWhereAuthorizationsAreOn(String issuer) {
    // given
    given.yaml(PROVIDER).argument(issuer);
    if (!issuer.endsWith("=")) given.argument("camunda.security.authorizations.enabled=true");

    // when
    AccessSettings access = access(given.broker());

    // then
    IdentityProvider provider = access.providers().getFirst();
    assertEquals(Set.of(), provider.roles());
    assertNull(provider.claims().roles());
    assertNull(provider.claims().tenants());
    assertTrue(access.copy().isRequired());
    assertFalse(access.hasPasswords());
  }

  @Test
  void shouldKeepTheDefaultsOfSkepsProvider() {
    // when
    AccessSettings access =
        access(
            given
                .argument("skep.access.oidc.issuer=https://a.example.com")
                .argument("skep.access.oidc.groupsClaim=teams")
                .broker());

    // then
    IdentityProvider provider = access.providers().getFirst();
    assertEquals(Set.of(WORK), provider.roles());
    assertEquals(List.of("zeebe-api"), provider.audiences());
    assertEquals(ClaimPath.parse("teams"), provider.claims().groups());
    assertEquals(CopySettings.OPTIONAL, access.copy());
    assertFalse(access.hasPasswords());
  }

  @Test
  void shouldReadEachProviderByItself() {
    // given
    String variable = "CAMUNDA_SECURITY_AUTHENTICATION_PROVIDERS_OIDC_OUR_PARTNERS_";
    given
        .yaml(PROVIDER)
        .variable(variable + "JWK_SET_URI", "https://b.example.com/keys")
        .variable(variable + "CLIENTIDCLAIM", "$.app.id")
        .variable(variable + "ADDITIONAL_JWK_SET_URIS_0", "https://c.example.com/keys")
        .argument(PREFIX + "providers.oidc.our-partners.clock-skew=5s");

    // when
    List<IdentityProvider> providers = access(given.broker()).providers();

    // then
    assertEquals(
        List.of("oidc", "ourpartners"), providers.stream().map(IdentityProvider::id).toList());
    IdentityProvider second = providers.getLast();
    assertNull(second.issuer());
    assertEquals(List.of(URI.create("https://c.example.com/keys")), second.moreKeys());
    assertEquals(List.of(), second.audiences());
    assertEquals(ClaimPath.parse("sub"), second.claims().name());
    assertEquals(ClaimPath.parse("$.app.id"), second.claims().clientId());
    assertEquals(Duration.ofSeconds(5), second.clockSkew());
    assertEquals(Duration.ofMinutes(1), providers.getFirst().clockSkew());
  }

  @ParameterizedTest
  @CsvSource({
    "oidc.groups-claim=$..groups, groups-claim",
    "oidc.additional-jwk-set-uris=keys.json, additional-jwk-set-uris",
    "providers.oidc.twin.issuer-uri=https://login.example.com, 'twin'",
  })
  void shouldRefuseAProviderThatMakesNoSense(String key, String named) {
    // given
    Configuration configuration = given.yaml(PROVIDER).argument(PREFIX + key).broker();

    // when
    var refusal = assertThrows(IllegalArgumentException.class, () -> access(configuration));

    // then
    assertTrue(refusal.getMessage().contains(named), refusal.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "authentication.method=basic",
        "authentication.unprotected-api=false",
        "authorizations.enabled=true"
      })
  void shouldCloseTheApiToAllButTheUsersOfTheDirectory(String key) {
    // when
    AccessSettings access = access(given.argument("camunda.security." + key).broker());

    // then
    assertTrue(
        access.hasDirectoryUsers() && access.hasAuthorizations() && access.copy().isRequired());
  }

  @ParameterizedTest
  @CsvSource({
    "method=oidc, skep.access.users=users, skep.access.oidc.issuer",
    "oidc.issuer-uri=https://a.example.com, skep.access.oidc.issuer=, method to basic or oidc",
    "providers.oidc.b.audiences=b, camunda.security.authentication.method=oidc, providers.oidc.b.issuer-uri",
    "unprotected-api=false, camunda.security.authentication.method=none, skep.access.users",
    "unprotected-api=true, camunda.security.authorizations.enabled=true, a protected API",
  })
  void shouldSayWhatToSet(String key, String other, String missing) {
    // when
    String problem = given.argument(PREFIX + key).argument(other).problem(Role.BROKER);

    // then
    assertTrue(problem.contains(missing), problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"method=basic", "unprotected-api=false", "unprotected-api=true"})
  void shouldStartClosedWithUsersOfSkep(String key) {
    // when
    var configuration = given.argument(PREFIX + key).argument("skep.access.users=users").broker();

    // then
    assertFalse(access(configuration).isOpen());
  }

  @ParameterizedTest
  @CsvSource({"identity-auth, skep.access.oidc.issuer", "ldap-auth, skep.access.users"})
  void shouldNotStartOpenWithAProfileThatAsksForAuthentication(String profile, String missing) {
    // when
    String problem =
        given.variable("SPRING_PROFILES_ACTIVE", "broker," + profile).problem(Role.BROKER);

    // then
    assertTrue(problem.contains(missing) && problem.contains("profile " + profile), problem);
  }

  @Test
  void shouldFindAGuardInJsonAndInAFileOfProperties() {
    // given
    given
        .variable("SPRING_APPLICATION_JSON", "{\"server\":{\"ssl\":{\"client-auth\":\"need\"}}}")
        .yaml("config/application.properties", "management.security.enabled=true\n");

    // when
    String problems = given.problems(Role.BROKER).toString();

    // then
    assertTrue(problems.contains("server.ssl.client-auth"), problems);
    assertTrue(problems.contains("management.security.enabled"), problems);
  }

  @Test
  void shouldStopIfTwoNamesOfAGuardDiffer() {
    // when
    String problem =
        given
            .yaml(
                "zeebe.broker.gateway.security.enabled: false\ncamunda.api.grpc.ssl.enabled: true")
            .problem(Role.BROKER);

    // then
    assertTrue(problem.contains("camunda.api.grpc.ssl.enabled are names of one key"), problem);
  }

  private static AccessSettings access(Configuration configuration) {
    return AccessKeys.settings(configuration, GatewayKeys.EMBEDDED);
  }
}
