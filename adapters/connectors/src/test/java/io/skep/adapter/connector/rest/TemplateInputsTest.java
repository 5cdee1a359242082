package io.skep.adapter.connector.rest;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Documents, credentials and encodings as element templates give them to the REST connector.
class TemplateInputsTest {
  private static final String CLIENT =
      """
      'authentication': {'type': 'oauth-client-credentials-flow', 'oauthTokenEndpoint': 'MOCK/token',
        'clientId': 'id', 'clientSecret': 'a+b%41', 'clientAuthentication': 'basicAuthHeader'}""";
  private static final MockServer.Response TOKEN = response(200, "{\"access_token\": \"t\"}");

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig();

  private JobCommand post(String fields) {
    String input =
        ("{'method': 'POST', 'url': 'MOCK/a', " + fields + "}")
            .replace("KIND", "'camunda.document.type'")
            .replace("MOCK", server.url(""));
    return rig.rest(json(input), "{'resultVariable': 'r'}");
  }

  private static JsonNode error(JobCommand outcome) {
    return Trees.of(assertInstanceOf(FailJob.class, outcome).variables()).path("error");
  }

  private String credentials(int request) {
    String header = server.requests().get(request).header("Authorization");
    return new String(Base64.getDecoder().decode(header.substring("Basic ".length())), UTF_8);
  }

  @Test
  void shouldEmbedInlineAndExternalDocumentsInJson() {
    server.answer(response(200, "far"));

    post("'body': [{KIND: 'inline', 'content': 'near'}, {KIND: 'external', 'url': 'MOCK/f'}]");

    assertEquals("[\"bmVhcg==\",\"ZmFy\"]", server.requests().getLast().body());
  }

  @Test
  void shouldSendInlineAndExternalDocumentsAsParts() {
    server.answer(response(200, "far", "Content-Type: text/csv"));

    post(
        """
        'headers': {'Content-Type': 'multipart/form-data; boundary=B'},
        'body': {'f': [{KIND: 'inline', 'content': 'near', 'name': 'a.txt'},
                       {KIND: 'external', 'url': 'MOCK/files/b.csv'}]}""");

    String part =
        "--B\r\nContent-Disposition: form-data; name=\"f\"; filename=\"%s\"\r\nContent-Type: %s\r\n\r\n%s\r\n";
    assertEquals(
        part.formatted("a.txt", "text/plain", "near")
            + part.formatted("b.csv", "text/csv", "far")
            + "--B--\r\n",
        server.requests().getLast().body());
  }

  @Test
  void shouldSendAnInlineDocumentAsTheBody() {
    post("'body': {KIND: 'inline', 'content': 'a,b', 'contentType': 'text/csv'}");

    assertEquals("a,b", server.requests().getFirst().body());
    assertEquals("text/csv", server.requests().getFirst().header("Content-Type"));
  }

  @Test
  void shouldFetchNothingIfADocumentHasAnUnknownKind() {
    var failure = (FailJob) post("'body': [{KIND: 'external', 'url': 'MOCK/f'}, {KIND: 'cloud'}]");

    assertEquals(0, failure.retries());
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldNotReportTheStatusOfADocumentAsThatOfTheApi() {
    server.answer(response(404, ""));

    JsonNode error = error(post("'body': {KIND: 'external', 'url': 'MOCK/f'}"));

    assertEquals("DOCUMENT_NOT_FETCHED", error.path("code").asText());
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldLimitTheDocumentsOfAJobTogether() {
    var half = response(200, "x".repeat(WorkerRig.MAX_BODY_BYTES / 2 + 1));
    server.answer(half, half);
    String document = "{KIND: 'external', 'url': 'MOCK/f'}";

    JsonNode error = error(post("'body': [%s, %s]".formatted(document, document)));

    assertTrue(error.path("message").asText().contains("bytes together"), error.toString());
    assertEquals(2, server.requests().size());
  }

  @Test
  void shouldSendAnEmptyPasswordForItsMarker() {
    post(
        "'authentication': {'type': 'basic', 'username': 'key', 'password': 'SPEC_PASSWORD_EMPTY_PATTERN'}");

    assertEquals("key:", credentials(0));
  }

  @Test
  void shouldReadTheNestedFieldsOfTheRefreshFlow() {
    server.answer(TOKEN);

    post(
        """
        'authentication': {'type': 'oauth-refresh-token', 'oauthRefreshToken':
          {'oauthTokenEndpoint': 'MOCK/token', 'clientId': 'c', 'refreshToken': 'r'}}""");

    assertEquals(
        "grant_type=refresh_token&refresh_token=r&client_id=c",
        server.requests().getFirst().body());
  }

  @Test
  void shouldTryUnencodedCredentialsIfTheEncodedOnesAreRefused() {
    server.answer(response(401, ""), TOKEN);

    assertInstanceOf(CompleteJob.class, post(CLIENT));

    assertEquals(List.of("id:a%2Bb%2541", "id:a+b%41"), List.of(credentials(0), credentials(1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          404 | {}                                                       | status 404 and no token
          400 | {"error": "invalid_scope", "error_description": "a+b%41"} | status 400: invalid_scope: ***
          """)
  void shouldGiveTheErrorsOfATokenEndpointTheirOwnCode(int status, String body, String reason) {
    server.answer(response(status, body));

    JsonNode error = error(post(CLIENT));

    assertEquals("TOKEN_REQUEST_FAILED", error.path("code").asText());
    assertEquals(
        "Expected a token from '127.0.0.1', but got " + reason, error.path("message").asText());
    assertEquals(1, server.requests().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a+b%41&#   | ?key={{secrets.S}}&q=c+d | ?key=a%2Bb%2541%26%23&q=c%20d
          a%2Bb      | ?key={{secrets.S}}       | ?key=a%2Bb
          v=1&s=a%2B | ?{{secrets.S}}           | ?v=1&s=a%2B
          """)
  void shouldSendASecretInAQueryAsAValue(String secret, String query, String sent) {
    rig.secrets.put("S", secret);

    post("'url': 'MOCK/a" + query + "'");

    assertEquals("POST /a" + sent, server.requests().getFirst().line());
  }

  @ParameterizedTest
  @CsvSource({
    "application/xml, ISO-8859-1, ISO-8859-1",
    "application/soap+xml, UTF-16, UTF-16",
    "text/xml, UTF-16, UTF-8",
    "text/xml, unknown, UTF-8",
    "text/xml; charset=UTF-8, ISO-8859-1, UTF-8"
  })
  void shouldDecodeXmlByItsDeclaration(String type, String declared, Charset actual) {
    String xml = "<?xml version=\"1.0\" encoding=\"%s\"?><a>ü</a>".formatted(declared);
    server.answer(response(200, xml.getBytes(actual), List.of("Content-Type: " + type)));

    var completion = (CompleteJob) post("'body': null");

    assertEquals(xml, Trees.of(completion.variables()).at("/r/body").asText());
  }
}
