package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.SignInSettings.Endpoints;
import io.skep.adapter.access.SignInSettings.Registration;
import io.skep.adapter.config.keys.access.SignInKeys;
import io.skep.adapter.config.value.Parameters;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignInKeysTest {
  private static final String OIDC = "camunda.security.authentication.oidc.";

  private Given given;
  private Path directory;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    this.directory = directory;
    given = new Given(directory);
  }

  private Given withClient() {
    return given
        .argument("camunda.security.authentication.method=oidc")
        .argument(OIDC + "jwk-set-uri=http://inside/keys")
        .argument(OIDC + "client-id=skep");
  }

  private List<Registration> registrations() {
    return SignInKeys.settings(given.gateway()).registrations();
  }

  @Test
  void shouldReadEachProviderByItsOwnKeysAndShowNoSecret() {
    given
        .yaml(
            """
            camunda.security.authentication:
              method: oidc
              oidc:
                issuer-uri: https://login.example.com:8443/realms/a
                client-id: skep
                client-secret: hush
                token-uri: http://inside/token
              providers.oidc.partners:
                issuer-uri: https://partners.example.com
                client-id: other
                scope: [openid, email offline_access]
                idp-logout-enabled: false
            """)
        .variable("CAMUNDA_SECURITY_AUTHENTICATION_PROVIDERS_OIDC_PARTNERS_CLIENTSECRET", "hush2");

    List<Registration> all = registrations();

    String back = "{baseUrl}/sso-callback";
    assertEquals(
        List.of(
            new Registration(
                "oidc",
                "login.example.com",
                List.of("openid", "profile"),
                Map.of(),
                new Client("skep", "hush", false, null, back, Endpoints.NONE, null, true, true),
                "skep-cli"),
            new Registration(
                "partners",
                "partners",
                List.of("openid", "email", "offline_access"),
                Map.of(),
                new Client("other", "hush2", false, null, back, Endpoints.NONE, null, true, false),
                "skep-cli")),
        all);
    assertFalse(given.gateway().lines().toString().contains("hush"));
  }

  @Test
  void shouldSignInAtSkepsProviderWithoutTurningCamundasKeysOn() {
    given.argument("skep.access.oidc.issuer=https://login.example.com");
    assertNull(registrations().getFirst().client());

    given
        .variable("SKEP_ACCESS_OIDC_CLIENTID", "skep")
        .argument("skep.access.oidc.tokenUri=http://inside/token");

    assertEquals(
        URI.create("http://inside/token"), registrations().getFirst().client().endpoints().token());
    assertEquals(List.of(), given.gateway().warnings());
    assertFalse(GatewayConfig.of(given.gateway()).access().copy().isRequired());
  }

  @Test
  void shouldCombineParametersOfAllSourcesAndKeepTheirSpelling() {
    String variable = "CAMUNDA_SECURITY_AUTHENTICATION_";
    given
        .yaml(
            """
            camunda.security.authentication:
              method: oidc
              oidc:
                issuer-uri: https://login.example.com
                client-id: skep
                client-secret: hush
                client-authentication-method: client_secret_post
                authorize-request.additional-parameters:
                  audience: ${API}
                  login_hint: overridden
                  ext-Brand.id: a, b=c & d+e
                  prompt: login
                  response_mode: query
              providers.oidc.partners:
                issuer-uri: https://partners.example.com
                authorize-request.additional-parameters.acr_values: mfa
            """)
        .variable("API", "https://skep.example.com/?a=1&b=2")
        .variable(variable + "OIDC_AUTHORIZE_REQUEST_ADDITIONAL_PARAMETERS_LOGIN_HINT", "ada")
        .variable(
            variable + "PROVIDERS_OIDC_PARTNERS_AUTHORIZEREQUEST_ADDITIONALPARAMETERS_DOMAIN_HINT",
            "example.com")
        .argument("skep.access.oidc.authorizeRequest.additionalParameters.prompt=");

    List<Registration> all = registrations();

    assertEquals(
        Map.of(
            "audience", "https://skep.example.com/?a=1&b=2",
            "login_hint", "ada",
            "ext-Brand.id", "a, b=c & d+e",
            "response_mode", "query"),
        all.getFirst().parameters());
    assertEquals(
        Map.of("acr_values", "mfa", "domain_hint", "example.com"), all.getLast().parameters());
    assertTrue(all.getFirst().client().postsSecret());
    assertFalse(given.gateway().warnings().toString().contains("no effect"));
  }

  @ParameterizedTest
  @CsvSource({
    ".resource[0]=a, item of a list",
    "=audience, query string",
    "=a=1&a=2, query string"
  })
  void shouldRefuseParametersWithoutOneValue(String setting, String reason) {
    withClient().argument(OIDC + "authorize-request.additional-parameters" + setting);

    var failure = assertThrows(ConfigurationException.class, given::gateway);

    assertTrue(failure.getMessage().contains(reason), failure.getMessage());
  }

  @Test
  void shouldReadParametersAsTheyAreShown() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 500; i++) {
      var parameters = Map.of("a" + text(random), text(random), "b" + text(random), text(random));

      String shown = Parameters.TYPE.show().apply(parameters);

      assertEquals(parameters, Parameters.TYPE.parser().apply(shown), "-Dseed=" + seed);
    }
  }

  private static String text(SplittableRandom random) {
    String letters = "aZ0 &=+%,.${}é\n";
    var text = new StringBuilder();
    for (int i = random.nextInt(6); i > 0; i--)
      text.append(letters.charAt(random.nextInt(letters.length())));
    return text.toString();
  }

  @ParameterizedTest
  @CsvSource({
    "scope=openid, authorization-uri",
    "token-uri=inside, token-uri",
    "client-authentication-method=client_secret_post, client-secret",
    "authorize-request.additional-parameters.state=a, authorize-request.additional-parameters must not contain 'state'",
    "authorize-request.additional-parameters.Redirect_URI=a, authorize-request.additional-parameters must not contain",
    "authorize-request.additional-parameters=response_mode=form_post, authorize-request.additional-parameters must not contain",
    "authorize-request.additional-parameters=a%26state=b, authorize-request.additional-parameters must consist",
    "redirect-uri=/back, redirect-uri",
    "client-authentication-method=private_key_jwt, assertion.keystore.path"
  })
  void shouldSayWhichKeyToCorrect(String setting, String key) {
    withClient().argument(OIDC + setting);

    var failure = assertThrows(IllegalArgumentException.class, this::registrations);

    assertTrue(failure.getMessage().contains(OIDC + key), failure.getMessage());
  }

  @Test
  @Tag("slow")
  void shouldReadTheKeyOfAssertions() throws Exception {
    Path store = directory.resolve("client.p12");
    var keytool =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-keyalg",
            "EC",
            "-dname",
            "CN=skep",
            "-alias",
            "own",
            "-storepass",
            "changeit",
            "-keystore",
            store.toString());
    assertEquals(0, keytool.start().waitFor());
    withClient()
        .argument(OIDC + "authorization-uri=https://outside/authorize")
        .argument(OIDC + "token-uri=http://inside/token")
        .argument(OIDC + "client-authentication-method=private_key_jwt")
        .argument(OIDC + "assertion.keystore.path=" + store)
        .argument(OIDC + "assertion.keystore.password=changeit");

    assertEquals("EC", registrations().getFirst().client().assertion().key().getAlgorithm());

    given.argument(OIDC + "assertion.keystore.key-alias=another");
    var failure = assertThrows(IllegalArgumentException.class, this::registrations);
    assertTrue(failure.getMessage().contains("among [own]"), failure.getMessage());
  }
}
