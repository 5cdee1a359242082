package io.skep.adapter.connector.email;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.EMAIL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.subethamail.smtp.server.SMTPServer;

class SmtpOAuthTest {
  private static final String CLIENT =
      """
      {'type': 'oauth-client-credentials-flow', 'clientAuthentication': 'credentialsBody',
       'clientId': 'shop', 'clientSecret': 'client-secret', 'scopes': 'mail'}""";
  private static final String REFRESH =
      "{'type': 'oauth-refresh-token', 'clientId': 'shop', 'refreshToken': 'refresh-0'}";

  private final XOAuth2 oauth = new XOAuth2();
  @AutoClose private WorkerRig rig = new WorkerRig(OptionalConnector.EMAIL, "http://unused");
  @AutoClose private final MockServer endpoint = new MockServer();
  @AutoClose private MailServer server = serverWith(EmailConnectorTest.security("TLS"));

  @BeforeAll
  static void trustTheServer(@TempDir Path directory) throws Exception {
    EmailConnectorTest.trustTheServer(directory);
  }

  @AfterAll
  static void restoreTrust() {
    EmailConnectorTest.restoreTrust();
  }

  @BeforeEach
  void issueNumberedTokens() {
    oauth.validTokens.addAll(List.of("access-1", "access-2"));
    endpoint.otherwise(
        _ ->
            response(
                200,
                "{\"access_token\": \"access-%1$d\", \"refresh_token\": \"refresh-%1$d\", \"expires_in\": 3600}"
                    .formatted(endpoint.requests().size())));
  }

  private MailServer serverWith(UnaryOperator<SMTPServer.Builder> options) {
    return new MailServer(
        "127.0.0.1", builder -> options.apply(builder.authenticationHandlerFactory(oauth)));
  }

  private void restart(UnaryOperator<SMTPServer.Builder> options) {
    server.close();
    server = serverWith(options);
  }

  private ObjectNode input(String authentication, String protocol) {
    ObjectNode input =
        json(
            """
            {'authentication': %s,
             'data': {'smtpConfig': {'smtpHost': '127.0.0.1', 'smtpPort': %d, 'smtpCryptographicProtocol': '%s'},
               'smtpAction': {'from': 'ann@example.com', 'to': 'bob@example.com', 'subject': 'Hi', 'body': 'Hello'}}}"""
                .formatted(authentication, server.port(), protocol));
    input
        .withObject("/authentication")
        .put("username", "ann@example.com")
        .put("oauthTokenEndpoint", endpoint.url("/token"));
    return input;
  }

  private JobCommand run(ObjectNode input) {
    return rig.run(rig.job(EMAIL, input, json("{}")));
  }

  private void send(ObjectNode input) {
    JobCommand outcome = run(input);
    assertInstanceOf(CompleteJob.class, outcome, outcome::toString);
  }

  private FailJob assertFailure(ObjectNode input, int retries, String text) {
    FailJob failure = assertInstanceOf(FailJob.class, run(input));
    assertTrue(failure.errorMessage().contains(text), failure::errorMessage);
    assertEquals(retries, failure.retries());
    assertEquals(List.of(), server.mails);
    return failure;
  }

  private void assertSignedInWith(String... tokens) {
    assertEquals(Stream.of(tokens).map(XOAuth2::attempt).toList(), oauth.attempts);
  }

  private List<String> forms() {
    return endpoint.requests().stream().map(MockServer.Request::body).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLS", "SSL"})
  void shouldFetchOneTokenForSeveralMailsOver(String protocol) {
    restart(EmailConnectorTest.security(protocol));

    send(input(CLIENT, protocol));
    send(input(CLIENT, protocol));

    assertEquals(2, server.mails.size());
    assertSignedInWith("access-1", "access-1");
    assertEquals(
        List.of(
            "grant_type=client_credentials&client_id=shop&client_secret=client-secret&scope=mail"),
        forms());
  }

  @Test
  void shouldRenewAnExpiredTokenWithTheRotatedRefreshToken() {
    send(input(REFRESH, "TLS"));
    rig.nowMs.addAndGet(3_600_000);
    send(input(REFRESH, "TLS"));

    assertSignedInWith("access-1", "access-2");
    assertEquals(
        List.of(
            "grant_type=refresh_token&refresh_token=refresh-0&client_id=shop",
            "grant_type=refresh_token&refresh_token=refresh-1&client_id=shop"),
        forms());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReplaceARevokedToken(boolean challenges) {
    oauth.challenges = challenges;
    send(input(CLIENT, "TLS"));
    oauth.validTokens.remove("access-1");

    send(input(CLIENT, "TLS"));

    assertSignedInWith("access-1", "access-1", "access-2");
    assertEquals(2, server.mails.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportARefusedTokenWithoutShowingIt(boolean challenges) {
    oauth.challenges = challenges;
    oauth.validTokens.clear();

    FailJob failure = assertFailure(input(CLIENT, "TLS"), 0, "535 Not accepted");

    assertSignedInWith("access-1");
    assertEquals("535", Trees.of(failure.variables()).at("/error/code").asText());
    assertEquals(challenges, failure.errorMessage().contains("{\"status\":\"401\"}"));
    String shown = failure.errorMessage() + Trees.of(failure.variables()) + rig.spans;
    assertFalse(shown.contains("access-1"), shown);
    // The first is the token, and the second lies within its Base64 form.
    assertTrue(failure.errorMessage().matches(".*Bearer \\*{3}.* in \\w+\\*{3}.*"), shown);
  }

  @Test
  void shouldReportARefusalOfTheTokenEndpointWithoutItsSecret() {
    endpoint.answer(
        response(400, "{\"error\": \"invalid_client\", \"error_description\": \"client-secret\"}"));

    FailJob failure = assertFailure(input(CLIENT, "TLS"), 0, "invalid_client: ***");

    assertEquals("TOKEN_REQUEST_FAILED", Trees.of(failure.variables()).at("/error/code").asText());
    assertSignedInWith();
  }

  @ParameterizedTest
  @CsvSource({
    "/data/smtpConfig, smtpCryptographicProtocol, NONE, OAuth needs encryption",
    "/authentication, username, '', authentication.username",
    "/authentication, username, a\tb, on one line"
  })
  void shouldSendNothingWithAWrongInput(String context, String name, String value, String text) {
    ObjectNode input = input(CLIENT, "TLS");
    input.withObject(context).put(name, value);

    assertFailure(input, 0, text);

    assertEquals(List.of(), forms());
    assertSignedInWith();
  }

  @Test
  void shouldNeedHttpsForAnEndpointThatIsNotPlainlyLocal() {
    ObjectNode input = input(CLIENT, "TLS");
    String url = endpoint.url("/token").replace("127.0.0.1", "[::ffff:127.0.0.1]");
    input.withObject("/authentication").put("oauthTokenEndpoint", url);

    assertFailure(input, 0, "begins with https://");

    assertEquals(List.of(), forms());
  }

  @Test
  void shouldNotCallAnEndpointThatIsNotAllowed() {
    rig.close();
    String onlySmtp = "127.0.0.1:" + server.port();
    rig =
        new WorkerRig(false, List.of(), onlySmtp, Set.of(OptionalConnector.EMAIL), "http://unused");

    assertFailure(input(CLIENT, "TLS"), 0, "allowedHosts");

    assertEquals(List.of(), forms());
  }

  @Test
  void shouldNotSendTheTokenIfTheServerLacksStartTls() {
    restart(builder -> builder);

    assertFailure(input(CLIENT, "TLS"), 2, "STARTTLS is required");

    assertSignedInWith();
  }

  @Test
  void shouldNotSendTheTokenAsAPassword() {
    server.close();
    server = new MailServer("127.0.0.1", EmailConnectorTest.security("TLS"));

    assertFailure(input(CLIENT, "TLS"), 0, "to offer XOAUTH2, but it offers only PLAIN LOGIN");

    assertEquals(List.of(), server.logins);
  }

  @Test
  void shouldNotSendAnonymously() {
    restart(
        _ ->
            EmailConnectorTest.security("TLS")
                .apply(
                    SMTPServer.port(0)
                        .bindAddress(InetAddress.getLoopbackAddress())
                        .hostName("mail.test")));

    assertFailure(input(CLIENT, "TLS"), 0, "it offers no sign-in");
  }
}
