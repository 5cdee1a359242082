package io.skep.test;

import static io.skep.test.SkepAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Leases and priorities by REST on a whole broker, and a test's worker that meets them.
@SkepTest
class LeasesAndPrioritiesTest {
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  private Skep skep;

  @BeforeEach
  void deploy() {
    skep.deploy("order.bpmn");
  }

  @Test
  void shouldFenceAWorkerWhoseTimeIsUp() throws Exception {
    // given
    start();
    Map<?, ?> first = activate(true).getFirst();
    skep.passTime(Duration.ofHours(2));
    assertEquals(List.of(), activate(false));
    assertEquals(1, search("{'filter':{'isLeased':true}}").size());
    assertTrue(send("GET", "workers?jobType=pay", "").body().contains("\"leased\":1,"));

    // when
    Map<?, ?> second = activate(true).getFirst();

    // then
    String job = "jobs/" + first.get("jobKey");
    String stale = "'jobLeaseToken':'%s'".formatted(first.get("jobLeaseToken"));
    assertEquals(409, post(job + "/completion", "{}").statusCode());
    assertEquals(409, post(job + "/completion", "{%s}".formatted(stale)).statusCode());
    assertEquals(409, post(job + "/failure", "{%s}".formatted(stale)).statusCode());
    assertEquals(409, post(job + "/error", "{'errorCode':'e',%s}".formatted(stale)).statusCode());
    assertEquals(
        409, send("PATCH", job, "{'changeset':{'retries':1},%s}".formatted(stale)).statusCode());
    assertEquals(
        400, post(job + "/completion", "{'leaseToken':'other',%s}".formatted(stale)).statusCode());
    assertEquals(
        204,
        post(job + "/completion", "{'leaseToken':'%s'}".formatted(second.get("leaseToken")))
            .statusCode());
  }

  @Test
  void shouldLetATestsWorkerTakeOverALeasedJob() throws Exception {
    // given
    Instance order = start();
    activate(true);
    skep.passTime(Duration.ofHours(2));

    // when
    skep.worker("pay").completes();

    // then
    assertThat(order).hasPassed("pay");
  }

  @Test
  void shouldUpdatePrioritiesAndSearchByThem() throws Exception {
    // given
    List<String> keys = List.of(start().key() + "", start().key() + "", start().key() + "");
    Object firstJob =
        search("{'filter':{'processInstanceKey':'%s'}}".formatted(keys.get(0)))
            .getFirst()
            .get("jobKey");

    // when
    assertEquals(
        204, send("PATCH", "jobs/" + firstJob, "{'changeset':{'priority':-1}}").statusCode());
    String filter = "{'filter':{'processInstanceKey':'%s'},'changeset':".formatted(keys.get(2));
    assertTrue(post("jobs/batch-update", filter + "{'priority':7}}").body().contains("UPDATE_JOB"));
    for (String bad :
        List.of("{}}", "{'retries':0}}", "{'priority':1,'other':1}}", "{'priority':1.5}}"))
      assertEquals(400, post("jobs/batch-update", filter + bad).statusCode(), bad);
    Await.within(Duration.ofMinutes(1))
        .until("the batch to run", () -> !search("{'filter':{'priority':{'$gt':0}}}").isEmpty());

    // then
    assertEquals(
        keys.reversed(), instances(search("{'sort':[{'field':'priority','order':'DESC'}]}")));
    assertEquals(List.of(keys.get(1)), instances(search("{'filter':{'priority':0}}")));
    List<Map<?, ?>> jobs = activate(false);
    assertEquals(keys.reversed(), instances(jobs));
    assertEquals("7", String.valueOf(jobs.getFirst().get("priority")));
    assertEquals("default", jobs.getFirst().get("physicalTenantId"));
    assertNull(jobs.getFirst().get("jobLeaseToken"));
  }

  private Instance start() {
    return skep.start("order", Map.of("amount", 20, "orderId", "a"));
  }

  private static List<String> instances(List<Map<?, ?>> jobs) {
    return jobs.stream().map(job -> (String) job.get("processInstanceKey")).toList();
  }

  private List<Map<?, ?>> search(String query) throws Exception {
    return items(post("jobs/search", query), "items");
  }

  private List<Map<?, ?>> activate(boolean withLease) throws Exception {
    return items(
        post(
            "jobs/activation",
            "{'type':'pay','timeout':3600000,'maxJobsToActivate':9,'requestTimeout':%d,'withLease':%b}"
                .formatted(withLease ? 60_000 : -1, withLease)),
        "jobs");
  }

  private static List<Map<?, ?>> items(HttpResponse<String> response, String name) {
    assertEquals(200, response.statusCode(), response.body());
    return ((List<?>) Json.readObject(response.body()).get(name))
        .stream().<Map<?, ?>>map(item -> (Map<?, ?>) item).toList();
  }

  private HttpResponse<String> post(String path, String body) throws Exception {
    return send("POST", path, body);
  }

  private HttpResponse<String> send(String method, String path, String body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(skep.restAddress().resolve("/v2/" + path))
            .header("content-type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
