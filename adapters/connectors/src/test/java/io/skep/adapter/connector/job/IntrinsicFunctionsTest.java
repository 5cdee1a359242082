package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.job.WorkerRig.mapping;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static io.skep.adapter.connector.setting.ConnectorSettings.SEND_MESSAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jwt.SignedJWT;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.Seeds;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, `FN` is the key of a function's name, `KIND` that of a document's kind, and `DOC`
/// a stored document with the content `{"a":[1,2]}`.
class IntrinsicFunctionsTest {
  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig(OptionalConnector.GRAPHQL, server.url(""));
  private final String document = rig.document("{\"a\":[1,2]}", Tenants.DEFAULT).toString();

  private String expand(String text) {
    return text.replace("FN", "'camunda.function.type'")
        .replace("KIND", "'camunda.document.type'")
        .replace("DOC", document)
        .replace("MOCK", server.url(""))
        .replace('\'', '"');
  }

  private ObjectNode post(String body) {
    return json(expand("{'method': 'POST', 'url': 'MOCK/a', 'body': %s}".formatted(body)));
  }

  private JobCommand run(String source, String body) {
    String mappings = WorkerRig.mappings(post("null")) + mapping("body", expand(source));
    return rig.run(rig.job(REST, Tenants.DEFAULT, mappings, post(body), json("{}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {FN: 'base64', 'params': ['ü']}                                      | 'w7w='
          {FN: 'base64', 'params': [DOC]}                                      | 'eyJhIjpbMSwyXX0='
          {FN: 'getText', 'params': [{KIND: 'inline', 'content': 'ü'}]}        | 'ü'
          {FN: 'getText', 'params': [{KIND: 'inline', 'content': 'ü'}, 'latin1']} | 'Ã¼'
          {FN: 'getJson', 'params': [DOC]}                                     | {'a':[1,2]}
          {FN: 'getJson', 'params': [DOC, 'a[2]']}                             | 2
          {FN: 'base64', 'params': [{FN: 'getText', 'params': [DOC]}]}         | 'eyJhIjpbMSwyXX0='
          {FN: 'createLink', 'params': [DOC, 'PT1M']} | 'MOCK/documents/d1?expires=60000&contentHash=hash&signature=signed'
          {FN: 'createLink', 'params': [{KIND: 'external', 'url': 'MOCK/f'}]}  | 'MOCK/f'
          """)
  void shouldSendTheValueOfAFunction(String call, String value) {
    rig.rest(post("{'x': %s}".formatted(call)), "{}");

    assertEquals(expand("{'x':%s}".formatted(value)), server.requests().getFirst().body());
  }

  /// `CALL` is a call of `base64` in the job's input, and `'YQ=='` its value.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          =data                                          | {'x':CALL}            | {'x':CALL}
          ={x: CALL, y: data}                            | {'x':CALL,'y':CALL}   | {'x':'YQ==','y':CALL}
          =if c then {x: CALL, y: data} else {z: data}   | {'x':CALL,'y':CALL}   | {'x':'YQ==','y':CALL}
          ={l: for d in ds return {x: CALL, y: d.name}}  | {'l':[{'x':CALL,'y':CALL}]} | {'l':[{'x':'YQ==','y':CALL}]}
          ={x: CALL, y: x, z: data.x}                    | {'y':CALL,'z':CALL}   | {'y':'YQ==','z':CALL}
          =data /* CALL */                               | [CALL]                | [CALL]
          """)
  void shouldEvaluateOnlyWhereTheModelWritesAFunction(String source, String body, String sent) {
    String call = "{FN:'base64','params':['a']}";

    run(source.replace("CALL", call), body.replace("CALL", call));

    assertEquals(expand(sent.replace("CALL", call)), server.requests().getFirst().body());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {FN: 'rot13', 'params': ['a']}                   | but it is 'rot13'
          {FN: 'base64'}                                   | to be the list [value]
          {FN: 'base64', 'params': [{KIND: 'cloud'}]}      | inline or external
          """)
  void shouldRaiseAnIncidentBeforeAnyRequest(String call, String message) {
    String fetched = "{FN: 'getText', 'params': [{KIND: 'external', 'url': 'MOCK/f'}]}";

    var failure = (FailJob) rig.rest(post("[%s, %s]".formatted(fetched, call)), "{}");

    assertEquals(0, failure.retries());
    assertTrue(failure.errorMessage().contains(message), failure.errorMessage());
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldRefuseAFunctionNameFromAVariable() {
    var failure = (FailJob) run("={FN: name, params: [x]}", "{FN: 'getText', 'params': [DOC]}");

    assertTrue(failure.errorMessage().contains("comes from a variable"), failure.errorMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ['{{secrets.A}}']               | Unauthorized. The input 'body.x' contains a secret reference
          {FN: 'base64', 'params': ['a']} | Unauthorized. The input 'body.x' contains a function call
          """)
  void shouldReportWhatStayedUnresolvedIfTheCallFails(String data, String message) {
    server.answer(response(401, ""));

    var failure = (FailJob) run("=data", "{'x': %s}".formatted(data));

    assertTrue(failure.errorMessage().startsWith(message), failure.errorMessage());
  }

  @Test
  @Tag("slow")
  void shouldAuthenticateAsAGitHubApp() throws Exception {
    // given a key in PKCS #1, as GitHub issues it
    var generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    byte[] pkcs8 = pair.getPrivate().getEncoded();
    String pkcs1 = Base64.getEncoder().encodeToString(Arrays.copyOfRange(pkcs8, 26, pkcs8.length));
    rig.secrets.put(
        "PEM", "-----BEGIN RSA PRIVATE KEY-----\\n" + pkcs1 + "\\n-----END RSA PRIVATE KEY-----");
    String call = "{FN: 'createGithubAppInstallationToken', 'params': ['{{secrets.PEM}}', 12, 34]}";
    ObjectNode input = post("null");
    input.set("authentication", json(expand("{'type': 'bearer', 'token': %s}".formatted(call))));
    server.answer(response(201, "{\"token\": \"ghs_abc\"}"), response(403, "not ghs_abc"));
    server.answer(response(404, "{\"message\": \"Not Found\"}"));

    // when
    var denied = (FailJob) rig.rest(input, "{}");
    var unknown = (FailJob) rig.rest(input, "{}");
    ObjectNode message =
        json(expand("{'messageName': %s}".formatted(call.replace("{{secrets.PEM}}", "k"))));
    JobCommand stored = rig.run(rig.job(SEND_MESSAGE, message, json("{}")));

    // then
    MockServer.Request request = server.requests().getFirst();
    SignedJWT jwt = SignedJWT.parse(request.header("Authorization").substring("Bearer ".length()));
    assertEquals("POST /app/installations/34/access_tokens", request.line());
    assertTrue(jwt.verify(new RSASSAVerifier((RSAPublicKey) pair.getPublic())));
    assertEquals("12", jwt.getJWTClaimsSet().getIssuer());
    assertEquals("Bearer ghs_abc", server.requests().get(1).header("Authorization"));
    assertEquals(
        "not ***", Trees.of(denied.variables()).at("/error/variables/response/body").asText());
    assertEquals("TOKEN_REQUEST_FAILED", Trees.of(unknown.variables()).at("/error/code").asText());
    assertTrue(assertInstanceOf(FailJob.class, stored).errorMessage().contains("without tokens"));
    assertEquals(3, server.requests().size());
  }

  @Test
  void shouldReadAnySourceAndNeverMarkAnotherTarget() {
    List<String> pieces =
        List.of("{", "}", "[", "]", "(", ",", ":", ".", "'", "a", " ", "FN:", "{FN:'base64'}");
    Seeds.of(
        2_000,
        random -> {
          var source = new StringBuilder("=");
          for (int i = random.nextInt(16); i > 0; i--)
            source.append(pieces.get(random.nextInt(pieces.size())));

          var inputs = DeclaredInputs.NONE.with("t.a", expand(source.toString())).with("t.b", "=x");

          assertTrue(inputs.functions().member("t").member("b").isEmpty());
        });
  }
}
