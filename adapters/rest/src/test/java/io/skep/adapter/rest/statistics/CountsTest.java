package io.skep.adapter.rest.statistics;

import static io.skep.adapter.rest.search.SearchFixture.spread;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import org.junit.jupiter.api.Test;

/// Statistics of a period.
class CountsTest {
  private static final String HOUR = "?from=1970-01-01T00:00:00Z&to=1970-01-01T01:00:00Z";
  private static final String WITHIN =
      "{'filter':{'from':'1970-01-01T00:00:00Z','to':'1970-01-01T01:00:00Z'%s}}";
  private static final long LATER = 7_200_000;

  private final SearchFixture api = new SearchFixture();

  private void giveJobs() {
    api.with(Entity.JOB, spread(1), job("pay", "CREATED", 1_000, "", "worker", ""))
        .with(Entity.JOB, spread(2), job("pay", "COMPLETED", 2_000, "ada", "endTime", 3_000L))
        .with(Entity.JOB, spread(3), job("pay", "FAILED", 3_000, "bob", "errorMessage", "no money"))
        .with(Entity.JOB, spread(4), job("ship", "COMPLETED", 4_000, "ada", "endTime", LATER))
        .with(Entity.JOB, spread(5), job("ship", "CREATED", LATER, "", "worker", ""));
  }

  private static Object[] job(
      String type, String state, long createdMs, String worker, String other, Object value) {
    return new Object[] {
      "type",
      type,
      "state",
      state,
      "creationTime",
      createdMs,
      "lastUpdateTime",
      createdMs + 500,
      "tenantId",
      "<default>",
      "worker",
      worker,
      other,
      value
    };
  }

  @Test
  void shouldCountWhatBecameOfJobs() {
    // given
    giveJobs();

    // then
    JsonNode all = api.json("GET /v2/jobs/statistics/global" + HOUR);
    assertEquals(
        "{\"created\":{\"count\":4,\"lastUpdatedAt\":\"1970-01-01T00:00:04.000Z\"},"
            + "\"completed\":{\"count\":1,\"lastUpdatedAt\":\"1970-01-01T00:00:03.000Z\"},"
            + "\"failed\":{\"count\":1,\"lastUpdatedAt\":\"1970-01-01T00:00:03.500Z\"},"
            + "\"isIncomplete\":false}",
        all.toString());
    JsonNode shipped = api.json("GET /v2/jobs/statistics/global" + HOUR + "&jobType=ship");
    assertEquals(1, shipped.at("/created/count").intValue());
    assertEquals("null", shipped.at("/completed/lastUpdatedAt").toString());
  }

  @Test
  void shouldCountJobsByTypeAndByWorker() {
    // given
    giveJobs();

    // when
    JsonNode byType = api.json("POST /v2/jobs/statistics/by-types", WITHIN.formatted(""));
    JsonNode byWorker =
        api.json("POST /v2/jobs/statistics/by-workers", WITHIN.formatted(",'jobType':'pay'"));

    // then
    assertEquals("pay", byType.at("/items/0/jobType").textValue());
    assertEquals(3, byType.at("/items/0/created/count").intValue());
    assertEquals(2, byType.at("/items/0/workers").intValue());
    assertEquals(2, byType.at("/page/totalItems").intValue());
    assertEquals("ada", byWorker.at("/items/0/worker").textValue());
    assertEquals(1, byWorker.at("/items/0/completed/count").intValue());
    assertEquals(1, byWorker.at("/items/1/failed/count").intValue());
  }

  @Test
  void shouldCountWorkersByTheErrorTheyHad() {
    // given
    giveJobs();

    // when
    JsonNode errors =
        api.json("POST /v2/jobs/statistics/errors", WITHIN.formatted(",'jobType':'pay'"));

    // then
    assertEquals(
        "[{\"errorCode\":\"\",\"errorMessage\":\"no money\",\"workers\":1}]",
        errors.get("items").toString());
  }

  @Test
  void shouldSayWhatIsMissing() {
    var problem =
        assertThrows(Problem.class, () -> api.json("GET /v2/jobs/statistics/global?from=1970"));
    assertEquals(400, problem.status());
    problem =
        assertThrows(
            Problem.class,
            () -> api.json("POST /v2/jobs/statistics/by-workers", WITHIN.formatted("")));
    assertEquals("No filter.jobType provided", problem.detail());
  }

  @Test
  void shouldCountWhoWaitsForMessages() {
    // given
    for (long key = 1; key <= 4; key++) {
      api.with(
          Entity.MESSAGE_SUBSCRIPTION,
          spread(key / 2) + 10 * key,
          "processDefinitionId",
          "order",
          "processDefinitionKey",
          9L,
          "tenantId",
          "<default>",
          "processInstanceKey",
          spread(key / 2),
          "messageSubscriptionState",
          key == 4 ? "CORRELATED" : "CREATED");
    }

    // then
    assertEquals(
        "[{\"processDefinitionId\":\"order\",\"tenantId\":\"<default>\",\"processDefinitionKey\":\"9\","
            + "\"processInstancesWithActiveSubscriptions\":2,\"activeSubscriptions\":3}]",
        api.json("POST /v2/process-definitions/statistics/message-subscriptions")
            .get("items")
            .toString());
  }

  @Test
  void shouldCountUsageByTenant() {
    // given
    api.with(Entity.PROCESS_INSTANCE, spread(1), "startDate", 1_000L, "tenantId", "blue")
        .with(Entity.PROCESS_INSTANCE, spread(2), "startDate", 1_000L, "tenantId", "red")
        .with(
            Entity.PROCESS_INSTANCE,
            spread(3),
            "startDate",
            1_000L,
            "tenantId",
            "red",
            "parentProcessInstanceKey",
            2L)
        .with(
            Entity.USER_TASK,
            spread(4),
            "creationDate",
            1_000L,
            "tenantId",
            "red",
            "assignee",
            "ada")
        .with(
            Entity.USER_TASK,
            spread(5),
            "creationDate",
            1_000L,
            "tenantId",
            "blue",
            "assignee",
            "ada");
    String usage =
        "GET /v2/system/usage-metrics?startTime=1970-01-01T00:00:00Z&endTime=1970-01-02T00:00:00Z";

    // then
    JsonNode all = api.json(usage + "&withTenants=true");
    assertEquals(2, all.get("processInstances").intValue());
    assertEquals(1, all.get("assignees").intValue());
    assertEquals(2, all.get("activeTenants").intValue());
    assertEquals(1, all.at("/tenants/red/processInstances").intValue());
    assertEquals(1, api.json(usage + "&tenantId=blue").get("processInstances").intValue());
  }
}
