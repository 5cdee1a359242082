package io.skep.bootstrap.webhook;

import static io.skep.bootstrap.webhook.Models.messageStart;
import static io.skep.bootstrap.webhook.Models.noneStart;
import static io.skep.bootstrap.webhook.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Webhooks of a process whose new version is staged, rolled out, promoted and rolled back.
@Tag("slow")
@Tag("connectors")
class WebhookRolloutTest {
  private static final String ROLLOUT = "/v2/rollouts/shop";

  @TempDir Path directory;

  @Test
  void shouldStartTheVersionThatTheRolloutChooses() {
    try (var broker = new WebhookBroker(directory, "skep.connectors.enabled=true")) {
      broker.deploy(process("shop", noneStart("first", "orders")));

      broker.stage(
          process("shop", noneStart("second", "orders"), messageStart("added", "refunds")));
      assertStarts(broker, "orders", "first");
      assertEquals(404, broker.status("refunds", "{}"));
      assertEquals(List.of("1"), listedVersions(broker));

      broker.json("PATCH " + ROLLOUT, "{'percent':100}");
      assertStarts(broker, "orders", "second");
      assertEquals(404, broker.status("refunds", "{}"));

      broker.json("POST " + ROLLOUT + "/promotion", "{}");
      assertStarts(broker, "refunds", "added");
      assertEquals(List.of("2", "2"), listedVersions(broker));

      broker.json("POST " + ROLLOUT + "/rollback", "{'version':1}");
      assertStarts(broker, "orders", "first");
      assertEquals(404, broker.status("refunds", "{}"));
    }
  }

  @Test
  void shouldMapAndAnswerARequestAsTheVersionThatStarts() {
    try (var broker =
        new WebhookBroker(
            directory, "skep.connectors.enabled=true", "skep.broker.history.enabled=true")) {
      broker.deploy(shop("first", "{amount: request.body.amount}"));
      broker.stage(shop("second", "{order: {total: request.body.amount}}"));
      broker.json("PATCH " + ROLLOUT, "{'percent':50}");
      var results = Map.of("first", "{'amount':12}", "second", "{'order':{'total':12}}");

      var answers = new TreeSet<String>();
      for (int i = 0; i < 12; i++) {
        String id = broker.json("POST /inbound/orders", "{'amount':12}").path("by").asText();
        JsonNode job = broker.job(id);
        assertEquals(results.get(id), job.path("variables").toString().replace('"', '\''));
        String filter =
            "{'filter':{'processInstanceKey':'%s'}}"
                .formatted(job.path("processInstanceKey").asText());
        JsonNode start = broker.json("POST /v2/causes/search", filter).path("items").get(0);
        assertEquals(id.equals("second"), start.toString().contains("total"), start::toString);
        assertEquals(id.equals("first"), start.toString().contains("amount"), start::toString);
        answers.add(id);
      }

      assertEquals(results.keySet(), answers);
      assertEquals("[]", broker.json("GET " + ROLLOUT, "").path("warnings").toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"zeebe.broker.gateway.network", "zeebe.broker.network"})
  void shouldStartTheDefaultAndWarnIfTheCandidateHasNoResult(String limited) {
    try (var broker =
        new WebhookBroker(
            directory, "skep.connectors.enabled=true", limited + ".maxMessageSize=512KB")) {
      broker.deploy(shop("first", "{a: request.body}"));
      broker.stage(shop("second", "request.body.order"));
      broker.json("PATCH " + ROLLOUT, "{'percent':100}");
      String large = "{'order':{'text':'%s'}}".formatted("x".repeat(450_000));

      assertEquals("second", answerTo(broker, "{'order':{}}"));
      assertEquals("first", answerTo(broker, "{'order':'no context'}"));
      assertEquals("first", answerTo(broker, large));

      // A partition answers the request before its count has reached partition 1.
      Await.within(Duration.ofMinutes(1))
          .value(
              () -> broker.json("GET " + ROLLOUT, "").path("warnings").toString(),
              warnings -> warnings.contains("At least 2 of the webhook requests for version 2"),
              warnings -> warnings);
    }
  }

  @Test
  void shouldKeepOnlyTheDocumentsOfTheVersionThatStarts() {
    try (var broker =
        new WebhookBroker(directory, "skep.connectors.enabled=true", "skep.documents.maxCount=5")) {
      broker.deploy(shop("first", "{file: createDocument(\"b2xk\")}"));
      broker.stage(shop("second", "{file: createDocument(\"bmV3\")}"));

      // A fourth request needs room for two documents beside those of three instances.
      for (int percent : List.of(100, 0, 0, 100)) {
        broker.json("PATCH " + ROLLOUT, "{'percent':%d}".formatted(percent));
        JsonNode file = broker.job(answerTo(broker, "{}")).path("variables").path("file");
        String path =
            "GET /v2/documents/%s?contentHash=%s"
                .formatted(file.path("documentId").asText(), file.path("contentHash").asText());
        assertEquals(percent == 0 ? "old" : "new", broker.rest(path).body());
      }
    }
  }

  /// A process whose response names its start event.
  private static String shop(String startEventId, String mapping) {
    return process(
        "shop",
        noneStart(
            startEventId,
            "orders",
            "resultExpression =" + mapping.replace("\"", "&#34;"),
            "inbound.responseExpression ={body: {by: &#34;%s&#34;}}".formatted(startEventId)));
  }

  private static String answerTo(WebhookBroker broker, String body) {
    return broker.json("POST /inbound/orders", body).path("by").asText();
  }

  private static void assertStarts(WebhookBroker broker, String context, String startEventId) {
    assertEquals(200, broker.status(context, "{}"));
    assertEquals("after-" + startEventId, broker.job(startEventId).path("elementId").asText());
  }

  private static List<String> listedVersions(WebhookBroker broker) {
    return broker.json("GET /v2/webhooks", "").findValuesAsText("processDefinitionVersion");
  }
}
