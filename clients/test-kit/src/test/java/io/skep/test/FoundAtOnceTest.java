package io.skep.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A change acknowledged by one API is found by the other, without a wait or a retry.
@SkepTest
@Tag("slow")
class FoundAtOnceTest {
  private static final int TIMES = 1_000;

  private Skep skep;
  private ZeebeClient client;

  @Test
  void shouldFindEachInstanceAsSoonAsItIsCreated() throws Exception {
    // given
    skep.deploy("order.bpmn");
    URI search = skep.restAddress().resolve("/v2/process-instances/search");
    try (HttpClient http = HttpClient.newHttpClient()) {
      for (int i = 0; i < TIMES; i++) {
        // when
        long key =
            client
                .newCreateInstanceCommand()
                .bpmnProcessId("order")
                .latestVersion()
                .send()
                .join()
                .getProcessInstanceKey();
        String filter = "{\"filter\":{\"processInstanceKey\":\"%d\"}}".formatted(key);
        HttpRequest request =
            HttpRequest.newBuilder(search)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(filter))
                .build();
        HttpResponse<String> found = http.send(request, HttpResponse.BodyHandlers.ofString());

        // then
        assertEquals(200, found.statusCode(), found.body());
        assertTrue(found.body().contains("\"totalItems\":1,"), "instance " + i + found.body());
      }
    }
  }
}
