package io.skep.cli.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobLimitsTest {
  private static final String SETTINGS =
      """
      {"isComplete": true, "pausedProcesses": [{"processDefinitionId": "order", "tenantId": "eu"}],
       "items": [{"jobType": "retried", "limit": null},
        {"jobType": "pay", "tenantId": "eu", "active": 5, "recent": 7, "waiting": 9, "isHeldBack": true,
         "limit": {"maxActive": 5, "rate": 100, "period": 60000, "key": "customer", "ratePerKey": null}},
        {"jobType": "ship", "tenantId": "eu", "isPaused": true, "limit": null, "waiting": 2}]}
      """;

  private final FakeApi api = new FakeApi();

  JobLimitsTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  /// The body of the request that a command line sends to a route.
  private String sent(String route, String line) {
    Result result = api.type(line.split(" "));
    assertEquals(0, result.code(), result::err);
    return api.sent(route).getLast().body().replace('"', '\'');
  }

  @Test
  void shouldSetAndRemoveALimit() {
    String path = "/v2/job-types/a%2Fb/limit?tenantId=eu";

    assertEquals(
        "{'maxActive':5,'rate':100,'period':60000,'key':'a.b','maxActivePerKey':2,'ratePerKey':3}",
        sent(
            "PUT " + path,
            "limit a/b --tenant eu --max-active 5 --rate 100 --period 1m --key a.b --max-active-per-key 2 --rate-per-key 3"));
    assertEquals("", sent("DELETE " + path, "limit a/b --tenant eu --remove"));
  }

  @Test
  void shouldPauseAndResumeATypeOrAProcess() {
    assertEquals(
        "{}", sent("PUT /v2/job-types/pay/pause?tenantId=eu", "pause-jobs --type pay --tenant eu"));
    assertEquals(
        "",
        sent(
            "DELETE /v2/paused-processes/order?tenantId=eu",
            "resume-jobs --process order --tenant eu"));
  }

  @Test
  void shouldListLimitsAndPauses() {
    api.answers("GET /v2/job-types", SETTINGS);

    assertEquals(
        List.of(
            "pay eu at its limit 5 at once, 100 in 1m, in turn by customer 5 7 9",
            "ship eu paused 2",
            "The jobs of process order (eu) are paused"),
        api.type("limit").out().replaceAll(" +", " ").lines().skip(1).toList());
  }

  @Test
  void shouldTellOfAPauseBesideTheWorkersIfItMayBeRead() {
    api.answers(
        "GET /v2/workers?minutes=15",
        "{\"items\": [{\"jobType\": \"ship\", \"tenantId\": \"eu\"}]}");
    api.answers("GET /v2/job-types", SETTINGS);
    assertTrue(api.type("workers").out().contains("'ship (eu)' is paused"));

    api.refuses("GET /v2/job-types", 404, "No such route");
    assertEquals(0, api.type("workers").code());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "limit --rate 1",
        "limit pay --rate 1 --remove",
        "limit pay --period soon",
        "pause-jobs",
        "resume-jobs --type a --process b"
      })
  void shouldAskNobodyIfTheArgumentsMakeNoSense(String line) {
    assertEquals(2, api.type(line.split(" ")).code());
    assertEquals(List.of(), api.requests);
  }
}
