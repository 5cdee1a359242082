package io.skep.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Request;
import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginTest {
  private static final String TOPOLOGY = "GET /v2/topology";
  private static final String TOKEN = "POST /token";

  @AutoClose private final FakeApi gateway = new FakeApi();
  @AutoClose private final FakeApi provider = new FakeApi();
  private final String issuer = provider.variables.get("SKEP_ADDRESS");
  @TempDir private Path home;

  LoginTest() throws IOException {}

  @BeforeEach
  void prepare() {
    gateway.variables.put("HOME", home.toString());
    gateway.answers(TOPOLOGY, "{}");
    gateway.answers("GET /v2/authentication/me", "{\"username\":\"ada\"}");
    gateway.answers(
        "GET /session",
        """
        {"providers":[{"id":"oidc","issuer":"%s","cliClientId":"skep-cli","scope":["openid","x"]}]}"""
            .formatted(issuer));
    provider.answers(
        "GET /.well-known/openid-configuration",
        """
        {"device_authorization_endpoint":"@/device","token_endpoint":"@/token",
         "revocation_endpoint":"@/revoke"}"""
            .replace("@", issuer));
    provider.answers(
        "POST /device",
        """
        {"device_code":"d1","user_code":"WXYZ","verification_uri":"https://p.example/d","interval":0}""");
    givesToken("first");
  }

  private void givesToken(String name) {
    provider.answers(
        TOKEN,
        "{\"access_token\":\"%s\",\"refresh_token\":\"after-%s\",\"expires_in\":3600}"
            .formatted(name, name));
  }

  private void refusesOnce() {
    gateway.answersOnce(TOPOLOGY, 401, "{\"detail\":\"Expired\"}");
  }

  private void useClient() {
    gateway.variables.putAll(
        Map.of(
            "CAMUNDA_CLIENT_ID", "worker",
            "CAMUNDA_CLIENT_SECRET", "a&b",
            "CAMUNDA_TOKEN_AUDIENCE", "zeebe-api",
            "CAMUNDA_AUTHORIZATION_SERVER_URL", issuer + "/token"));
  }

  private static List<String> headers(FakeApi server) {
    return server.sent(TOPOLOGY).stream().map(one -> String.valueOf(one.authorization())).toList();
  }

  private Path file() {
    return home.resolve(".config/skep/tokens.json");
  }

  @Test
  void shouldSignInByTheDeviceFlowAndKeepTokensForTheUserAlone() throws IOException {
    provider.answersOnce(TOKEN, 400, "{\"error\":\"authorization_pending\"}");

    Result login = gateway.type("login");
    gateway.type("status");

    assertTrue(login.err().contains("https://p.example/d and confirm the code WXYZ"), login.err());
    assertTrue(login.out().contains("as ada"), login.out());
    assertEquals(
        "client_id=skep-cli&scope=openid+x", provider.sent("POST /device").getFirst().body());
    assertEquals(List.of("Bearer first"), headers(gateway));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
    assertEquals("first", gateway.type("login", "--show-token").out().strip());
  }

  @Test
  void shouldSendTokensToNoOtherAddress() throws IOException {
    gateway.type("login");
    try (var other = new FakeApi()) {
      other.refuses(TOPOLOGY, 401, "Who?");

      Result result = gateway.type("status", "--address", other.variables.get("SKEP_ADDRESS"));

      assertEquals(List.of("null"), headers(other));
      assertTrue(result.err().contains("run 'skep login'"), result.err());
    }
  }

  @Test
  void shouldRenewATokenThatIsRefusedAndKeepTheNewOne() {
    gateway.type("login");
    givesToken("second");
    refusesOnce();

    assertEquals(0, gateway.type("status").code());
    gateway.type("status");

    assertEquals(List.of("Bearer first", "Bearer second", "Bearer second"), headers(gateway));
    assertTrue(provider.sent(TOKEN).getLast().body().endsWith("refresh_token=after-first"));
  }

  @Test
  void shouldAskToSignInAgainWhenTheProviderRefusesToRenew() {
    gateway.type("login");
    provider.answersOnce(TOKEN, 400, "{\"error\":\"invalid_grant\"}");
    refusesOnce();

    Result result = gateway.type("status");

    assertEquals(1, result.code());
    assertTrue(result.err().contains("has ended. Run 'skep login' again"), result.err());
  }

  @Test
  void shouldKeepNothingIfTheUserOrTheGatewayRefuses() {
    provider.answersOnce(TOKEN, 400, "{\"error\":\"access_denied\"}");
    gateway.refuses("GET /v2/authentication/me", 401, "it is for account");

    assertTrue(gateway.type("login").err().contains("access_denied"));
    assertTrue(gateway.type("login").err().contains("it is for account"));

    assertFalse(Files.exists(file()));
  }

  @Test
  void shouldForgetAndRevokeAtSignOut() throws IOException {
    gateway.type("login");

    assertEquals(0, gateway.type("logout").code());

    assertFalse(Files.readString(file()).contains("first"));
    assertTrue(provider.sent("POST /revoke").getFirst().body().contains("token=after-first"));
    assertTrue(gateway.type("logout").out().contains("were not signed in"));
  }

  @Test
  void shouldAskForAClientsTokenOnceTheGatewayWantsOne() throws IOException {
    useClient();
    gateway.type("status");
    assertEquals(List.of(), provider.requests);
    refusesOnce();

    gateway.type("status");
    gateway.type("status");

    assertEquals(List.of("null", "null", "Bearer first", "Bearer first"), headers(gateway));
    assertEquals(
        List.of(
            "audience=zeebe-api&client_id=worker&client_secret=a%26b&grant_type=client_credentials"),
        provider.requests.stream().map(Request::body).toList());
    assertFalse(Files.readString(file()).contains("a&b"));
  }

  @Test
  void shouldSendAClientsSecretInTheHeaderIfTheFormIsRefusedAlsoWithoutAHome() {
    useClient();
    gateway.variables.remove("HOME");
    provider.answersOnce(TOKEN, 401, "{\"error\":\"invalid_client\"}");
    refusesOnce();

    assertEquals(0, gateway.type("status").code());

    assertEquals("Basic d29ya2VyOmElMjZi", provider.requests.getLast().authorization());
  }

  @Test
  void shouldSayWhatToDoWhereThereIsNoProvider() {
    gateway.answers("GET /session", "{\"passwords\":true,\"providers\":[]}");

    Result result = gateway.type("login");

    assertEquals(1, result.code());
    assertTrue(result.err().contains("set CAMUNDA_BASIC_AUTH_USERNAME"), result.err());
  }
}
