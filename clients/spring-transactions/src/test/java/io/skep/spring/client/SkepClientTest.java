package io.skep.spring.client;

import static io.skep.spring.FakeGateway.Response.OK;
import static io.skep.spring.FakeGateway.Response.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.spring.FakeGateway;
import io.skep.spring.FakeGateway.Response;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SkepClientTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final FakeGateway gateway = new FakeGateway();

  private SkepClient withOauth() {
    var oauth =
        new ClientSettings.OAuth(gateway.address().resolve("/token"), "app", "a&b", "skep", null);
    return new SkepClient(new ClientSettings(gateway.address(), null, null, oauth, null, TIMEOUT));
  }

  @Test
  void shouldSendPasswordAndTenantOnEveryPage() {
    // given
    var settings =
        new ClientSettings(gateway.address().resolve("/v2/"), "ada", "pw", null, "shop", TIMEOUT);
    gateway.handler =
        request ->
            new Response(
                200,
                "{\"items\":[%s],\"page\":{\"totalItems\":3,\"endCursor\":\"c\"}}"
                    .formatted(gateway.received.size() <= 3 ? request.body() : ""));

    // when
    var items = new SkepClient(settings).search("variables", Map.of());

    // then
    assertEquals(3, items.size());
    assertEquals("shop", items.getLast().at("/filter/tenantId").asText());
    assertEquals("c", items.getLast().at("/page/after").asText());
    assertEquals("/v2/variables/search", gateway.received.getLast().path());
    assertEquals("Basic YWRhOnB3", gateway.received.getLast().authorization());
    assertFalse(settings.toString().contains("pw"));
  }

  @Test
  @Tag("slow")
  void shouldKeepTokenUntilGatewayRejectsIt() {
    // given
    var tokens = new AtomicInteger();
    gateway.handler =
        request -> {
          if (request.path().equals("/token"))
            return new Response(
                200,
                "{\"access_token\":\"t%d\",\"expires_in\":3600}"
                    .formatted(tokens.incrementAndGet()));
          return request.authorization().equals("Bearer t1") ? problem(401, "revoked") : OK;
        };
    SkepClient client = withOauth();

    // when
    client.get("/v2/topology");
    client.get("/v2/topology");

    // then
    assertEquals(2, tokens.get());
    assertEquals(
        "audience=skep&client_id=app&client_secret=a%26b&grant_type=client_credentials",
        gateway.received.getFirst().body());
  }

  @Test
  void shouldReportRefusedTokenAsTransient() {
    // given
    gateway.handler = _ -> new Response(400, "{\"error\":\"invalid_client\"}");

    // when
    var failure = assertThrows(SkepException.class, () -> withOauth().get("/v2/topology"));

    // then
    assertTrue(failure.getMessage().contains("400 invalid_client"));
    assertTrue(failure.isTransient());
    assertFalse(failure.mayHaveRun());
  }

  @Test
  void shouldNotTakeLoginPageForSuccess() {
    // given
    gateway.handler = _ -> new Response(200, "<html>Log in</html>");
    var client = new SkepClient(ClientSettings.of(gateway.address()));

    // when
    var failure = assertThrows(SkepException.class, () -> client.post("/v2/x", Map.of()));

    // then
    assertTrue(failure.isTransient());
  }

  @Test
  void shouldKeepInstanceIdOnlyOnceItsStartEventHasSetIt() {
    // given an instance whose start listener is running
    long key = 2251799813685251L;
    String instance = "\"processInstanceKey\":\"" + key + "\",\"tenantId\":\"<default>\"";
    gateway.handler = _ -> new Response(200, "{" + instance + "}");
    var ids = new InstanceIds(new SkepClient(ClientSettings.of(gateway.address())));
    assertEquals(Long.toString(key), ids.idOf(key));

    // when
    gateway.handler =
        _ -> new Response(200, "{" + instance + ",\"items\":[{\"value\":\"\\\"uuid\\\"\"}]}");

    // then
    assertEquals("uuid", ids.idOf(key));
    gateway.handler = _ -> problem(503, "unavailable");
    assertEquals("uuid", ids.idOf(key));
  }

  @Test
  void shouldRejectIncompleteSettings() {
    assertThrows(IllegalArgumentException.class, () -> ClientSettings.of(URI.create("skep:8080")));
    assertThrows(
        IllegalArgumentException.class,
        () -> new ClientSettings(gateway.address(), "ada", null, null, null, TIMEOUT));
  }
}
