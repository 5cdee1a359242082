package io.skep.adapter.rest.http;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.rest.strict.StrictView;
import io.skep.adapter.rest.strict.ViewChoice;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrictViewTest {
  private static final StrictView VIEW = StrictView.load();

  @ParameterizedTest
  @CsvSource({
    "/v2/license,                             ,        /v2/license,                      false",
    "/v2/license,                             other/1, /v2/license,                      false",
    "/v2/license,                             sdk/1.2, /v2/license,                      true",
    "/full/v2/license,                        sdk/1.2, /v2/license,                      false",
    "/strict/v2/license,                      ,        /v2/license,                      true",
    "/strict/cluster/v2/status,               ,        /cluster/v2/status,               true",
    "/strict/physical-tenants/default/v2/jobs,,        /physical-tenants/default/v2/jobs,true",
    "/strict/full/v2/license,                 ,        /strict/full/v2/license,          false",
    "/strict/inbound/hook,                    ,        /strict/inbound/hook,             false",
    "/v1/tasks/1,                             sdk/1.2, /v1/tasks/1,                      false"
  })
  void shouldChooseByBasePathAndThenByAgent(
      String path, String agent, String routed, boolean isStrict) {
    // when
    var choice = ViewChoice.of(RequestHead.of("GET", path + "?a=b", _ -> agent), List.of("sdk/"));

    // then
    assertEquals(isStrict, choice.isStrict());
    assertEquals(routed, choice.head().target().path());
    assertEquals("a=b", choice.head().target().query());
  }

  @Test
  void shouldCopyVariablesByteForByte() {
    // given
    String job =
        "{\"jobs\":[{\"variables\":{\"jobLeaseToken\":1.50e+3,\"\\u00e4😀\":%s,\"%s\":%s}"
            .formatted(
                "[".repeat(5_000) + "]".repeat(5_000), "n".repeat(60_000), "9".repeat(2_000));

    // when
    Response strict =
        VIEW.of("POST", "/v2/jobs/activation")
            .apply(Response.json((job + ",\"jobLeaseToken\":null}]}").getBytes(UTF_8)));

    // then
    assertEquals(job + "}]}", new String(strict.body(), UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"duration":1}                                          | {}
          {"duration":1,"traceId":[{}]}                           | {}
          {"duration":1,"traceId":"","a":2}                       | {"a":2}
          {"a":2,"duration":1,"traceId":","}                      | {"a":2}
          {"startDate":null,"duration":1,"traceId":null,"tags":[]} | {"startDate":"1970-01-01T00:00:00.000Z","tags":[]}
          """)
  void shouldOmitPropertiesInAnyPosition(String full, String expected) {
    // when
    Response strict =
        VIEW.of("GET", "/v2/process-instances/{key}").apply(Response.json(full.getBytes(UTF_8)));

    // then
    assertEquals(expected, new String(strict.body(), UTF_8));
  }

  @Test
  void shouldSendAResourceAsJson() {
    // given
    var table = new RouteTable();
    var file = new Response(200, "text/plain;charset=UTF-8", "{ \"id\": 1 }".getBytes(UTF_8));
    table.requiring(Operation.OPEN).get("/v2/resources/{key}/content", now(_ -> file));

    // when
    TestClient client = TestClient.send(table, "GET /strict/v2/resources/1/content", "");

    // then
    assertEquals("200 { \"id\": 1 }", client.answer());
    assertEquals("strict", client.header("skep-view"));
    assertEquals(
        "application/json",
        VIEW.of("GET", "/v2/resources/{key}/content").apply(file).contentType());
  }

  @Test
  void shouldMarkADocumentWithoutChangingIt() {
    // given
    var table = new RouteTable();
    byte[] content = "{\"code\":1}".getBytes(UTF_8);
    var document = new Response(200, "application/json", content);
    table
        .requiring(Operation.OPEN)
        .get(
            "/v2/documents/{documentId}",
            (_, client) -> client.answer(document, content.length, () -> null));

    // when
    TestClient client = TestClient.send(table, "GET /strict/v2/documents/1", "");

    // then
    assertEquals("200 {\"code\":1}", client.answer());
    assertEquals("strict", client.header("skep-view"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# Title", "[]", "{} {}", "{\"id\":"})
  void shouldRefuseAResourceThatIsNoJsonObject(String content) {
    // given
    var file = new Response(200, "text/plain", content.getBytes(UTF_8));

    // when
    var problem =
        assertThrows(
            Problem.class, () -> VIEW.of("GET", "/v2/resources/{key}/content").apply(file));

    // then
    assertEquals(406, problem.status());
  }

  @Test
  void shouldHaveNoViewOfSkepsOwnOperations() {
    assertNull(VIEW.of("POST", "/v2/releases"));
  }
}
