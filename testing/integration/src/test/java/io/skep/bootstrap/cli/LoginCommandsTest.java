package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Handler;
import io.skep.cli.StubServer.Request;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `skep login`, `skep logout` and client credentials, with a stub identity provider.
@Tag("slow")
@Tag("cli")
class LoginCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static final String ME = "GET /v2/authentication/me";
  private static final String TOPOLOGY = "GET /v2/topology";
  private static final String TOKEN = "POST /token";

  @AutoClose private final StubServer provider = new StubServer();
  @TempDir private Path home;

  @BeforeEach
  void prepare() {
    skep.shell.variables.keySet().removeIf(name -> name.startsWith("CAMUNDA_BASIC_AUTH"));
    skep.shell.variables.put("HOME", home.toString());
    // The broker's provider signs the tokens, and the stub hands them out.
    skep.proxy.on(
        "GET /session", skep.patched("{'providers':[{'issuer':'" + provider.address() + "'}]}"));
    provider.on(
        "GET /.well-known/openid-configuration",
        json(
            200,
            "{'device_authorization_endpoint':'@/device','token_endpoint':'@/token','revocation_endpoint':'@/revoke'}"
                .replace("@", provider.address())));
    provider.on(
        "POST /device",
        json(
            200,
            "{'device_code':'d1','user_code':'WXYZ','verification_uri':'https://p.example/d','interval':0}"));
    provider.on("POST /revoke", json(200, ""));
    issueTokensOf("ada");
  }

  private static Handler json(int status, String body) {
    return _ -> Response.json(status, body.replace('\'', '"'));
  }

  private String bearer(String user) {
    return skep.provider().tokenOf(user, List.of());
  }

  private String token(String user) {
    return bearer(user).replace("Bearer ", "");
  }

  private void issueTokensOf(String user) {
    provider.on(
        TOKEN,
        json(
            200,
            "{'access_token':'%s','refresh_token':'after-%s','expires_in':3600}"
                .formatted(token(user), user)));
  }

  private void refuseOnce() {
    skep.proxy.once(TOPOLOGY, _ -> Response.problem(401, "Expired"));
  }

  private void useClientCredentials() {
    skep.shell.variables.putAll(
        Map.of(
            "CAMUNDA_CLIENT_ID", "worker",
            "CAMUNDA_CLIENT_SECRET", "a&b",
            "CAMUNDA_TOKEN_AUDIENCE", "zeebe-api",
            "CAMUNDA_AUTHORIZATION_SERVER_URL", provider.address() + "/token"));
  }

  private static List<String> headers(StubServer server) {
    return server.sent(TOPOLOGY).stream().map(one -> String.valueOf(one.authorization())).toList();
  }

  private static Set<String> form(Request request) {
    return Set.of(request.body().split("&"));
  }

  private Path file() {
    return home.resolve(".config/skep/tokens.json");
  }

  @Test
  void shouldSignInByTheDeviceFlowAndKeepTokensForTheUserAlone() throws IOException {
    provider.once(TOKEN, json(400, "{'error':'authorization_pending'}"));

    Result login = skep.run("login");
    skep.ok("cluster status");

    assertContains("https://p.example/d and confirm the code WXYZ", login.err());
    assertContains("as ada", login.out());
    assertEquals(
        Set.of("client_id=skep-cli", "scope=openid+x", "audience=a%26b"),
        form(provider.sent("POST /device").getFirst()));
    assertEquals(List.of(bearer("ada")), headers(skep.proxy));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
    assertEquals(token("ada"), skep.ok("login --show-token").strip());
  }

  @Test
  void shouldPreferTheOwnAudienceToThatOfTheGateway() {
    skep.shell.variables.put("CAMUNDA_TOKEN_AUDIENCE", "own");

    skep.ok("login");

    assertEquals(
        Set.of("client_id=skep-cli", "scope=openid+x", "audience=own"),
        form(provider.sent("POST /device").getFirst()));
  }

  @Test
  void shouldWarnOfAGroupOverage() {
    skep.proxy.on(ME, skep.patched("{'groupOverage':true}"));

    assertContains("too many groups", skep.run("login").err());
  }

  @Test
  void shouldSendTokensToNoOtherAddress() {
    skep.ok("login");
    try (var other = new StubServer()) {
      other.refuse(TOPOLOGY, 401, "Who?");

      assertContains("run 'skep login'", skep.fails("cluster status --address " + other.address()));

      assertEquals(List.of("null"), headers(other));
    }
  }

  @Test
  void shouldRenewATokenThatIsRefusedAndKeepTheNewOne() {
    skep.ok("login");
    issueTokensOf("bob");
    refuseOnce();

    skep.ok("cluster status");
    skep.ok("cluster status");

    assertEquals(List.of(bearer("ada"), bearer("bob"), bearer("bob")), headers(skep.proxy));
    assertTrue(form(provider.sent(TOKEN).getLast()).contains("refresh_token=after-ada"));
  }

  @Test
  void shouldAskToSignInAgainWhenTheProviderRefusesToRenew() {
    skep.ok("login");
    provider.once(TOKEN, json(400, "{'error':'invalid_grant'}"));
    refuseOnce();

    assertContains("has expired. Run 'skep login' again", skep.fails("cluster status"));
  }

  @Test
  void shouldKeepNothingIfTheUserOrTheGatewayRefuses() {
    provider.once(TOKEN, json(400, "{'error':'access_denied'}"));
    provider.once(TOKEN, json(200, "{'access_token':'unsigned','expires_in':3600}"));

    assertContains("access_denied", skep.fails("login"));
    assertContains("rejected your credentials: Expected", skep.fails("login"));

    assertEquals("Bearer unsigned", skep.proxy.sent(ME).getFirst().authorization());
    assertFalse(Files.exists(file()));
  }

  @Test
  void shouldForgetAndRevokeAtSignOut() throws IOException {
    skep.ok("login");

    skep.ok("logout");

    assertFalse(Files.readString(file()).contains(token("ada")));
    assertFalse(Files.readString(file()).contains("after-ada"));
    assertTrue(form(provider.sent("POST /revoke").getFirst()).contains("token=after-ada"));
    assertContains("were not signed in", skep.ok("logout"));
  }

  @Test
  void shouldRequestAClientTokenOnceTheGatewayWantsOne() throws IOException {
    useClientCredentials();
    skep.ok("cluster status");
    assertEquals(List.of(), provider.requests);

    skep.ok("instance list");
    skep.ok("cluster status");

    assertEquals(
        List.of("null", "null", bearer("ada"), bearer("ada")),
        skep.proxy.requests.stream().map(one -> String.valueOf(one.authorization())).toList());
    assertEquals(
        List.of(
            Set.of(
                "audience=zeebe-api",
                "client_id=worker",
                "client_secret=a%26b",
                "grant_type=client_credentials")),
        provider.requests.stream().map(LoginCommandsTest::form).toList());
    assertFalse(Files.readString(file()).contains("a&b"));
  }

  @Test
  void shouldSendAClientSecretInTheHeaderIfTheFormIsRefusedAlsoWithoutAHome() {
    useClientCredentials();
    skep.shell.variables.remove("HOME");
    provider.once(TOKEN, json(401, "{'error':'invalid_client'}"));

    skep.ok("instance list");

    assertEquals("Basic d29ya2VyOmElMjZi", provider.requests.getLast().authorization());
  }

  @Test
  void shouldSayWhatToDoWhereThereIsNoProvider() {
    skep.proxy.on("GET /session", skep.patched("{'providers':[]}"));

    assertContains("set CAMUNDA_BASIC_AUTH_USERNAME", skep.fails("login"));
  }
}
