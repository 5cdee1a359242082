package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// `skep timers`, `skep workers` and `skep messages`.
class AnswersTest {
  private final FakeApi api = new FakeApi();

  AnswersTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void shouldListTimersWithHowOftenTheyFire() throws IOException {
    // given
    api.answers(
        "POST /v2/timers/search",
        """
        {"items": [{"dueDate": "2030-01-02T03:04:05.000Z", "type": "START_EVENT", "processDefinitionId": "order",
          "timerKey": "7", "elementId": "night", "repetitions": -1, "interval": "P1D"}]}
        """);

    // when
    Result result = api.type("timers", "order", "--type", "start_event");

    // then
    assertEquals(
        """
        DUE                  TYPE         PROCESS  ELEMENT  INSTANCE  FIRES           KEY
        2030-01-02 03:04:05  START_EVENT  order    night              for ever (P1D)  7
        """,
        result.out());
    assertEquals(
        "{\"processDefinitionId\":\"order\",\"type\":\"START_EVENT\"}",
        api.requests.getLast().json().path("filter").toString());
  }

  @Test
  void shouldSayThatNobodyAsksOnlyIfAllWorkersAreKnown() {
    // given
    String answer =
        """
        {"isComplete": %s, "items": [{"jobType": "a&b", "tenantId": "<default>", "backlog": 2, "completed": 5,
          "isAskedFor": false, "nearest": {"jobType": "A&B", "tenantId": "eu"}, "pollers": []}]}
        """;
    String request = "GET /v2/workers?minutes=2&jobType=a%26b";
    api.answers(request, answer.formatted(true));

    // when
    List<String> lines = api.type("workers", "a&b", "--minutes", "2").out().lines().toList();

    // then
    assertEquals("a&b 2 2.5", lines.get(1).replaceAll(" +", " "));
    assertEquals(
        "Nobody asks for 'a&b'; the nearest type that somebody asks for is 'A&B (eu)'",
        lines.getLast());
    api.answers(request, answer.formatted(true).replace("a&b", "io.camunda.zeebe:userTask"));
    assertEquals(2, api.type("workers", "a&b", "--minutes", "2").out().lines().count());
    api.answers(request, answer.formatted(false));
    assertEquals(
        "Not all workers are known: there are too many, or a broker is away",
        api.type("workers", "a&b", "--minutes", "2").out().lines().toList().getLast());
  }

  @Test
  void shouldTellWhyAMessageMetNobody() {
    // given
    api.answers(
        "GET /v2/messages/7/diagnosis",
        """
        {"message": {"name": "paid", "correlationKey": "a", "state": "EXPIRED", "publishDate": "2030-01-02T03:04:05Z"},
         "correlations": [], "nearest": {"elementId": "wait", "processDefinitionId": "order",
          "processInstanceKey": "5", "differences": [{"text": "100% too late."}]}}
        """);

    // when
    Result result = api.type("messages", "--why", "7");

    // then
    assertEquals(
        """
        Message 'paid' with correlation key 'a', published 2030-01-02 03:04:05: EXPIRED
        Nearest is 'wait' of 'order' in instance 5
          100% too late.
        """,
        result.out());
    assertEquals(2, api.type("messages", "paid", "--why", "7").code());
  }
}
