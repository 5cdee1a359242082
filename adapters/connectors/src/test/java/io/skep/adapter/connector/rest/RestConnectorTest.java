package io.skep.adapter.connector.rest;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.domain.Certificates;
import io.skep.domain.Seeds;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is beyond one job of [RestRowsTest], or newer than the connector that its rows were
/// compared with.
class RestConnectorTest {
  private static final String RESULT = "{'resultVariable': 'r'}";

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig(true, List.of());

  private ObjectNode input(String fields) {
    ObjectNode input = json("{'method': 'GET'}").put("url", server.url("/a"));
    return input.setAll(json(fields.replace("MOCK", server.url(""))));
  }

  private static JsonNode result(JobCommand outcome) {
    return Trees.of(assertInstanceOf(CompleteJob.class, outcome).variables()).path("r");
  }

  private static JsonNode error(JobCommand outcome) {
    return Trees.of(assertInstanceOf(FailJob.class, outcome).variables()).path("error");
  }

  private static MockServer.Response token(String token, String more) {
    return response(
        200, json("{'access_token': '%s', 'expires_in': 100%s}".formatted(token, more)).toString());
  }

  private ObjectNode withClientCredentials() {
    return input(
        """
        {'authentication': {'type': 'oauth-client-credentials-flow', 'oauthTokenEndpoint': 'MOCK/token',
          'clientId': 'c', 'clientSecret': 'hush', 'clientAuthentication': 'credentialsBody'}}""");
  }

  private List<String> linesWithTokens() {
    return server.requests().stream()
        .map(each -> (each.line() + " " + each.header("Authorization")).strip())
        .toList();
  }

  @Test
  void shouldKeepATokenUntilShortlyBeforeItExpires() {
    // given
    server.answer(token("one", ""), response(200, ""), response(200, ""), token("two", ""));

    // when
    for (long nowMs : new long[] {0, 69_999, 70_000}) {
      rig.nowMs.set(nowMs);
      rig.rest(withClientCredentials(), "{}");
    }

    // then
    assertEquals(
        List.of(
            "POST /token",
            "GET /a Bearer one",
            "GET /a Bearer one",
            "POST /token",
            "GET /a Bearer two"),
        linesWithTokens());
  }

  @Test
  void shouldFetchAnotherTokenOnceIfAKeptOneIsRefused() {
    // given
    server.answer(
        token("first-token", ""), response(200, ""), response(401, ""), token("second-token", ""));
    server.answer(response(401, "first-token or second-token"));
    rig.rest(withClientCredentials(), "{}");

    // when
    JsonNode error = error(rig.rest(withClientCredentials(), "{}"));

    // then
    assertEquals("GET /a Bearer second-token", linesWithTokens().getLast());
    assertEquals(5, server.requests().size());
    assertEquals("*** or ***", error.at("/variables/response/body").asText());
  }

  @Test
  void shouldShareNoTokenBetweenTenants() {
    // given
    server.answer(token("one", ""), response(200, ""), token("two", ""));
    ObjectNode input = withClientCredentials();

    // when
    for (String tenant : List.of("north", "south"))
      rig.run(rig.job(REST, tenant, WorkerRig.mappings(input), input, json("{}")));

    // then
    assertEquals("GET /a Bearer two", linesWithTokens().getLast());
  }

  @Test
  void shouldUseTheRefreshTokenThatTheEndpointSentLast() {
    // given
    ObjectNode input =
        input(
            """
            {'authentication': {'type': 'oauth-refresh-token', 'oauthTokenEndpoint': 'MOCK/token',
              'clientId': 'c', 'refreshToken': 'r1', 'scopes': 'a b'}}""");
    server.answer(token("one", ", 'refresh_token': 'r2'"), response(200, ""), token("two", ""));

    // when
    rig.rest(input, "{}");
    rig.nowMs.set(100_000);
    rig.rest(input, "{}");

    // then
    String form = "grant_type=refresh_token&refresh_token=%s&client_id=c&scope=a+b";
    assertEquals(
        List.of(form.formatted("r1"), "", form.formatted("r2"), ""),
        server.requests().stream().map(MockServer.Request::body).toList());
  }

  @Test
  void shouldAskNoTokenEndpointThatTheListLacks() {
    // given
    try (var endpoint = new MockServer();
        var narrow = new WorkerRig(false, List.of(), "127.0.0.1:" + server.port())) {
      ObjectNode input = withClientCredentials();
      input.withObjectProperty("authentication").put("oauthTokenEndpoint", endpoint.url("/token"));

      // when
      JsonNode error = error(narrow.rest(input, "{}"));

      // then
      assertEquals("HOST_NOT_ALLOWED", error.path("code").asText());
      assertEquals(List.of(), endpoint.requests());
    }
  }

  @Test
  void shouldTakeAStoredCredential() {
    rig.rest(
        input(
            "{'authenticationConfiguration': {'authentication': {'type': 'bearer', 'token': 't'}}}"),
        "{}");

    assertEquals(List.of("GET /a Bearer t"), linesWithTokens());
  }

  @Test
  void shouldGiveTheBodyInTheFormatThatIsChosen() {
    // given
    server.answer(
        response(200, "42"),
        response(200, "{}"),
        response(200, "ü".getBytes(UTF_16LE), List.of()),
        response(200, "<a/>"));
    String choice = "{'documentReturnFormat': {'choice': '%s', 'encoding': '%s'}}";

    // when, then
    assertEquals(
        "42",
        result(rig.rest(input(choice.formatted("JSON", "")), RESULT)).path("body").toString());
    assertEquals(
        "{}",
        result(rig.rest(input(choice.formatted("TEXT", "")), RESULT)).path("body").textValue());
    assertEquals(
        "ü",
        result(rig.rest(input(choice.formatted("TEXT", "UTF-16LE")), RESULT))
            .path("body")
            .textValue());
    assertEquals(
        "UNREADABLE_RESPONSE",
        error(rig.rest(input(choice.formatted("JSON", "")), RESULT)).path("code").asText());
  }

  @Test
  void shouldKeepAsADocumentWhatIsTooLargeForMemory() {
    // given
    String large = "x".repeat(WorkerRig.MAX_BODY_BYTES + 1);
    var response = response(200, large, "Content-Type: text/csv");
    server.answer(response, response, response);

    // when
    JsonNode refused = error(rig.rest(input("{}"), RESULT));
    JsonNode stored = result(rig.rest(input("{'storeResponse': true}"), RESULT));
    JsonNode chosen =
        result(rig.rest(input("{'documentReturnFormat': {'choice': 'DOCUMENT'}}"), RESULT));

    // then
    assertEquals("BODY_TOO_LARGE", refused.path("code").asText());
    assertTrue(stored.path("body").isNull());
    assertEquals(
        json("{'contentType': 'text/csv', 'fileName': 'd1', 'size': 200001}"),
        stored.at("/document/metadata"));
    assertEquals(large, rig.content(stored.path("document")));
    assertEquals(large, rig.content(chosen.path("document")));
  }

  @Test
  void shouldLimitAResponseByItsSizeUnpacked() throws Exception {
    // given
    for (int size : new int[] {WorkerRig.MAX_BODY_BYTES, WorkerRig.MAX_BODY_BYTES + 1}) {
      var packed = new ByteArrayOutputStream();
      try (var out = new GZIPOutputStream(packed)) {
        out.write("x".repeat(size).getBytes(UTF_8));
      }
      server.answer(response(200, packed.toByteArray(), List.of("Content-Encoding: gzip")));
    }
    String length = "{'resultExpression': '={r: string length(body)}'}";

    // when, then
    assertEquals(WorkerRig.MAX_BODY_BYTES, result(rig.rest(input("{}"), length)).asInt());
    assertEquals("BODY_TOO_LARGE", error(rig.rest(input("{}"), length)).path("code").asText());
  }

  @Test
  void shouldStreamALargeDocumentButNotEmbedIt() {
    // given
    String large = "x".repeat(WorkerRig.MAX_BODY_BYTES + 1);
    JsonNode document = rig.document(large, Tenants.DEFAULT);
    ObjectNode embedded = input("{'method': 'PUT'}");
    embedded.putObject("body").set("file", document);

    // when
    JobCommand refused = rig.rest(embedded, "{}");
    rig.rest(input("{'method': 'PUT'}").set("body", document), "{}");

    // then
    assertTrue(error(refused).path("message").asText().contains("maxBodySize"));
    assertEquals(List.of(large), server.requests().stream().map(MockServer.Request::body).toList());
  }

  @Test
  void shouldSendNoDocumentOfAnotherTenant() {
    JsonNode error =
        error(rig.rest(input("{'method': 'PUT'}").set("body", rig.document("x", "north")), "{}"));

    assertEquals("DOCUMENT_NOT_FOUND", error.path("code").asText());
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldFailWith408IfNoAnswerComes() {
    server.answer(MockServer.SILENCE);

    JobCommand outcome =
        rig.rest(input("{'readTimeoutInSeconds': 0.05}"), "{'retryBackoff': 'PT30S'}");

    assertEquals("408", error(outcome).path("code").asText());
    assertEquals(2, ((FailJob) outcome).retries());
    assertEquals(30_000, ((FailJob) outcome).backoffMs());
  }

  @Test
  void shouldLeaveALongPauseToTheJobsBackoff() {
    server.answer(response(429, "", "Retry-After: 60"));

    assertEquals("429", error(rig.rest(input("{}"), "{}")).path("code").asText());
    assertEquals(1, server.requests().size());
  }

  @Test
  @Tag("slow")
  void shouldShowItsCertificateAndTrustTheOneThatIsGiven(@TempDir Path directory) throws Exception {
    // given
    var own = Certificates.make(directory, "own");
    String certificate = Files.readString(own.chainFile());
    ObjectNode tls =
        Trees.object().put("trustedCertificate", certificate).put("clientCertificate", certificate);
    tls.put("clientPrivateKey", Files.readString(own.keyFile()).replace("\n", "\\n"));
    ObjectNode locked = tls.deepCopy().put("clientPrivateKey", encrypted(own, "sesame"));
    try (var secure =
        new MockServer(new ClientTls(new Input("", tls)).context(false).getServerSocketFactory())) {
      ObjectNode input = input("{}").put("url", "https://127.0.0.1:" + secure.port());

      // when, then
      assertEquals(
          200, result(rig.rest(input.set("clientTls", tls), RESULT)).path("status").asInt());
      input.set("clientTls", locked.put("privateKeyPassword", "sesame"));
      assertEquals(200, result(rig.rest(input, RESULT)).path("status").asInt());
      input.set("clientTls", locked.put("privateKeyPassword", "wrong"));
      assertTrue(
          error(rig.rest(input, RESULT))
              .path("message")
              .asText()
              .contains("clientTls.clientPrivateKey"));
      // Without the own certificate, and without trust in the server's.
      for (String lacking : List.of("client.*", "trusted.*")) {
        ObjectNode rest = tls.deepCopy();
        rest.properties().removeIf(field -> field.getKey().matches(lacking));
        assertEquals(
            "408", error(rig.rest(input.set("clientTls", rest), RESULT)).path("code").asText());
      }
      assertEquals(2, secure.requests().size());
    }
  }

  private static String encrypted(Certificates identity, String password) throws Exception {
    String algorithm = "PBEWithHmacSHA256AndAES_256";
    var cipher = Cipher.getInstance(algorithm);
    cipher.init(
        Cipher.ENCRYPT_MODE,
        SecretKeyFactory.getInstance(algorithm)
            .generateSecret(new PBEKeySpec(password.toCharArray())));
    byte[] sealed = cipher.doFinal(identity.key().getEncoded());
    var parameters = AlgorithmParameters.getInstance("PBES2");
    parameters.init(cipher.getParameters().getEncoded());
    return "-----BEGIN ENCRYPTED PRIVATE KEY-----\n%s\n-----END ENCRYPTED PRIVATE KEY-----"
        .formatted(
            Base64.getMimeEncoder()
                .encodeToString(new EncryptedPrivateKeyInfo(parameters, sealed).getEncoded()));
  }

  @Test
  void shouldKeepAnyTextWithinItsPathAndItsParameter() {
    Seeds.of(
        300,
        random -> {
          // given
          var text = new StringBuilder();
          String signs = "a1 /\\&=+:@[]{}\"<>|^`\r\n\0üč€";
          for (int i = random.nextInt(12); i > 0; i--)
            text.append(signs.charAt(random.nextInt(signs.length())));
          var input = new Input("", Trees.object().put("url", "http://shop/" + text + "."));

          // when
          URI uri = Addresses.of(input, "url", false, Trees.object().put("q", text + "?#%"));

          // then
          assertEquals("shop", uri.getHost());
          assertEquals("/" + text + ".", uri.getPath());
          assertEquals("q=" + text + "?#%", uri.getQuery());
          assertFalse(uri.getRawQuery().contains("&"));
        });
  }
}
