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
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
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
                new Client("skep", "hush", null, back, Endpoints.NONE, null, true, true),
                "skep-cli"),
            new Registration(
                "partners",
                "partners",
                List.of("openid", "email", "offline_access"),
                new Client("other", "hush2", null, back, Endpoints.NONE, null, true, false),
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

  @ParameterizedTest
  @CsvSource({
    "scope=openid, authorization-uri",
    "token-uri=inside, token-uri",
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
