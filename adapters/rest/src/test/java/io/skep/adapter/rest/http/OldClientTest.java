package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.http.Response;
import org.junit.jupiter.api.Test;

class OldClientTest {
  private static final String JOBS =
      "{\"jobs\":[{\"jobKey\":\"7\",\"kind\":\"BPMN_ELEMENT\",\"tags\":[],\"retries\":3,"
          + "\"variables\":{\"kind\":\"x\",\"price\":2.5}}]}";

  private static String answer(String agent, String json) {
    var client = new TestClient();
    OldClient.of(client, agent).answer(new Response(200, "application/json", json.getBytes(UTF_8)));
    return client.answer();
  }

  @Test
  void shouldLeaveOutWhatAnOldClientDoesNotKnowButNothingOfItsUsers() {
    assertEquals(
        "200 {\"jobs\":[{\"retries\":3,\"variables\":{\"kind\":\"x\",\"price\":2.5},\"key\":\"7\"}]}",
        answer("zeebe-client-java/8.6.0", JOBS));
    assertEquals(
        "200 {\"jobs\":[{\"jobKey\":\"7\",\"retries\":3,\"variables\":{\"kind\":\"x\",\"price\":2.5}}]}",
        answer("zeebe-client-java/8.7.11", JOBS));
  }

  @Test
  void shouldGiveValuesOfUsersAsTheyAre() {
    String deep = "[".repeat(1_000) + "]".repeat(1_000);
    String json =
        "{\"variables\":{\"a\":%s,\"b\":1000.0},\"customProperties\":{\"tags\":1}}".formatted(deep);
    assertEquals("200 " + json, answer("zeebe-client-java/8.7.11", json));
  }

  @Test
  void shouldGiveBackDocumentsAsTheyAre() {
    for (String content : new String[] {"{\"kind\": 1}", "no JSON"}) {
      var client = new TestClient();
      var document =
          new Response(200, "application/json", content.getBytes(UTF_8))
              .with("content-disposition", "attachment");
      OldClient.of(client, "zeebe-client-java/8.7.11").answer(document);
      assertEquals("200 " + content, client.answer());
    }
  }

  @Test
  void shouldOmitTheCodeOfAStoredProblem() {
    var client = new TestClient();
    byte[] stored = "{\"status\":404,\"code\":\"NOT_FOUND\"}".getBytes(UTF_8);

    OldClient.of(client, "zeebe-client-java/8.6.0")
        .answer(new Response(404, "application/problem+json", stored));

    assertEquals("404 {\"status\":404}", client.answer());
  }

  @Test
  void shouldAnswerOthersWithEverything() {
    for (String agent :
        new String[] {
          null,
          "curl/8",
          "camunda-client-java/8.9.0",
          "zeebe-client-java/8.8.1",
          "zeebe-client-java/8.60"
        }) assertEquals("200 " + JOBS, answer(agent, JOBS));
  }
}
