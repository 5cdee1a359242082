package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.LateClient;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.port.in.TenantScope;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointsTest {
  @Test
  void shouldRunNothingWhileDisabled() {
    Response response = run(false, _ -> Response.done());

    assertEquals(404, response.status());
    assertTrue(new String(response.body(), UTF_8).contains(RestSettings.ENGINE_REST_KEY));
  }

  @Test
  void shouldKeepTheStatusAndHeadersOfBackpressure() {
    Response response =
        run(
            true,
            _ -> {
              throw new Problem(503, "RESOURCE_EXHAUSTED", "busy").with("retry-after", "1");
            });

    assertEquals(503, response.status());
    assertEquals("1", response.headers().get("retry-after"));
    assertEquals(
        "{\"type\":\"RestException\",\"message\":\"busy\",\"code\":null}",
        new String(response.body(), UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          text   | 4711                    | 4711
          text   | 9007199254740993        | 9007199254740993
          text   | true                    | true
          text   | 47.10                   | 400
          text   | 12345678901234567890123 | 400
          text   | [1]                     | 400
          texts  | [1,"a"]                 | [1, a]
          number | " 1000"                 | 1000
          number | 1000.5                  | 1000
          number | 1.5e300                 | 400
          number | "1.5"                   | 400
          number | "9223372036854775808"   | 400
          number | true                    | 400
          bool   | "true"                  | true
          bool   | 0                       | false
          bool   | "yes"                   | 400
          """)
  void shouldConvertScalarsUnlikeV2(String kind, String json, String expected) {
    byte[] bytes = "{\"topics\":[{\"v\":%s}]}".formatted(json).getBytes(UTF_8);

    Response response =
        run(true, bytes, request -> Response.json(read(kind, request.body()).getBytes(UTF_8)));

    assertEquals(
        expected,
        response.status() == 200
            ? new String(response.body(), UTF_8)
            : String.valueOf(response.status()));
    assertThrows(Problem.class, () -> read(kind, JsonBody.parse(bytes)));
  }

  private static String read(String kind, JsonBody body) {
    JsonBody topic = body.children("topics").getFirst();
    return switch (kind) {
      case "text" -> topic.neededText("v");
      case "texts" -> topic.texts("v").toString();
      case "number" -> String.valueOf(topic.number("v", -1));
      default -> String.valueOf(topic.bool("v", true));
    };
  }

  private static Response run(boolean isEnabled, Function<Request, Response> work) {
    return run(isEnabled, new byte[0], work);
  }

  private static Response run(boolean isEnabled, byte[] body, Function<Request, Response> work) {
    var head = RequestHead.of("GET", "/engine-rest/task", _ -> null);
    var request = new Request(head, Map.of(), Map.of(), body, Caller.ANYBODY, TenantScope.OFF);
    var client = new LateClient(new CompletableFuture<>());
    new Endpoints(new RouteTable(), isEnabled).run(request, client, work);
    return client.response().join();
  }
}
