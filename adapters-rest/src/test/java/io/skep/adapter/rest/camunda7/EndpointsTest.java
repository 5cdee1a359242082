package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.RestSettings;
import io.skep.adapter.rest.http.LateClient;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.port.in.Caller;
import io.skep.port.in.TenantScope;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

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

  private static Response run(boolean isEnabled, Function<Request, Response> work) {
    var head = RequestHead.of("GET", "/engine-rest/task", _ -> null);
    var request =
        new Request(head, Map.of(), Map.of(), new byte[0], Caller.ANYBODY, TenantScope.OFF);
    var client = new LateClient(new CompletableFuture<>());
    new Endpoints(new RouteTable(), isEnabled).run(request, client, work);
    return client.response().join();
  }
}
