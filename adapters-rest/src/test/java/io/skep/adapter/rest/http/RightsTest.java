package io.skep.adapter.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RightsTest {
  @ParameterizedTest
  @CsvSource({
    "GET, /, null",
    "GET, /console/app.js, null",
    "GET, /v2/topology, null",
    "GET, /v2/process-instances/5, LOOK",
    "POST, /v2/jobs/search, LOOK",
    "POST, /v2/process-definitions/5/statistics/element-instances, LOOK",
    "POST, /v2/jobs/activation, WORK",
    "POST, /v2/process-instances, WORK",
    "PUT, /v2/element-instances/5/variables, WORK",
    "DELETE, /v2/user-tasks/5/assignee, WORK",
    "POST, /v2/deployments, OPERATE",
    "POST, /v2/process-instances/5/cancellation, OPERATE",
    "POST, /v2/process-instances/cancellation, OPERATE",
    "POST, /v2/process-instances/5/suspension, OPERATE",
    "POST, /v2/resources/5/deletion, OPERATE",
    "POST, /v2/incidents/5/resolution, OPERATE",
    "POST, /V2/deployments, null",
  })
  void shouldAskForARoleByWhatACallDoes(String method, String path, String role) {
    assertEquals(role, String.valueOf(Rights.needed(method, path)));
  }
}
