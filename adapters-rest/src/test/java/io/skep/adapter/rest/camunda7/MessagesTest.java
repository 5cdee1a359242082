package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.LateClient;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.field.Hit;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/// Clients repeat a call after 503, so a message that has had an effect must not get that status.
class MessagesTest {
  private final Problem unavailable = new Problem(503, "UNAVAILABLE", "no leader");
  private final List<Hit> subscriptions = new ArrayList<>();
  private int acceptedMessages;

  @Test
  void shouldReportTheStartedInstanceAlthoughItCannotBeRead() {
    acceptedMessages = 1;

    Response response = send("{\"messageName\":\"ordered\",\"resultEnabled\":true}");

    assertEquals(200, response.status());
    assertTrue(new String(response.body(), UTF_8).contains("\"id\":\"7\""));
  }

  @Test
  void shouldRespondWith503OnlyIfNoInstanceHasReceivedTheMessage() {
    subscriptions.addAll(List.of(subscription(1), subscription(2)));
    String forAll = "{\"messageName\":\"paid\",\"all\":true}";

    assertEquals(503, send(forAll).status());
    acceptedMessages = 1;
    assertEquals(504, send(forAll).status());
  }

  @Test
  void shouldNotReachOtherInstancesByAnEmptyIdOrBeyondTheExpectedCount() {
    subscriptions.add(subscription(1));
    acceptedMessages = 2;
    String body = "{\"messageName\":\"paid\",%s}";

    for (String part :
        List.of("\"businessKey\":\"\"", "\"processInstanceId\":\"\"", "\"expectedCount\":2"))
      assertEquals(400, send(body.formatted(part)).status(), part);

    assertEquals(2, acceptedMessages);
    assertEquals(204, send(body.formatted("\"businessKey\":null,\"expectedCount\":1")).status());
    subscriptions.clear();
    assertEquals(204, send(body.formatted("\"businessKey\":\"\"")).status());
  }

  private static Hit subscription(long key) {
    var values = new Object[Entity.MESSAGE_SUBSCRIPTION.fields().size()];
    values[MessageSubscriptionFields.CORRELATION_KEY.index()] = "key-" + key;
    values[MessageSubscriptionFields.ELEMENT_INSTANCE_KEY.index()] = key;
    values[MessageSubscriptionFields.PROCESS_INSTANCE_KEY.index()] = key;
    return new Hit(key, Arrays.asList(values));
  }

  private Response send(String body) {
    var v2 = new RouteTable();
    v2.requiring(Operation.TRIGGER_PROCESSES)
        .post(
            "/v2/messages/correlation",
            (_, client) -> {
              if (acceptedMessages == 0) throw unavailable;
              acceptedMessages--;
              client.answer(
                  Response.json(
                      "{\"tenantId\":\"<default>\",\"messageKey\":\"1\",\"processInstanceKey\":\"7\"}"
                          .getBytes(UTF_8)));
            });
    var table = new RouteTable();
    new Messages(new V2Calls(v2), new Targets()).addTo(new Endpoints(table, true));
    var head = RequestHead.of("POST", "/engine-rest/message", _ -> null);
    var request =
        new Request(
            head, Map.of(), Map.of(), body.getBytes(UTF_8), Caller.ANYBODY, TenantScope.OFF);
    var client = new LateClient(new CompletableFuture<>());
    table.routes().getFirst().handler().handle(request, client);
    return client.response().join();
  }

  private final class Targets implements CommandTargets {
    @Override
    public CompletionStage<List<Hit>> search(TenantScope scope, Search search) {
      return search.entity() == Entity.MESSAGE_SUBSCRIPTION
          ? CompletableFuture.completedFuture(subscriptions)
          : CompletableFuture.failedFuture(unavailable);
    }

    @Override
    public CompletionStage<Hit> task(TenantScope scope, long taskKey) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Set<Long>> insideMultiInstance(TenantScope scope, Set<Long> keys) {
      throw new UnsupportedOperationException();
    }
  }
}
