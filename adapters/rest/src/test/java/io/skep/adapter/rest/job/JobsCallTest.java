package io.skep.adapter.rest.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.command.FakeEngine;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobsCallTest {
  private static final String REQUEST =
      "{\"type\":\"pay\",\"timeout\":60000,\"maxJobsToActivate\":5,\"fetchVariable\":[]}";

  private final FakeEngine engine = new FakeEngine();

  private TestClient ask() {
    return TestClient.send(engine.table, "POST /v2/jobs/activation", REQUEST);
  }

  private static ActivatedJob job(long key, int bytes) {
    var variables = new JsonObject.Builder().append("a", Json.quote("x".repeat(bytes))).build();
    return new ActivatedJob(
        key,
        "pay",
        2,
        "order",
        1,
        3,
        "task",
        4,
        JsonObject.empty(),
        "w",
        3,
        99,
        variables,
        "<default>",
        JobKind.BPMN_ELEMENT,
        List.of(),
        null);
  }

  @Test
  void shouldWaitForJobsAndAnswerWithAllOfThem() {
    // given
    TestClient client = ask();
    assertEquals("nothing yet", client.answer());

    // when
    assertTrue(engine.worker.onJobs(List.of(job(7, 1))));
    assertTrue(engine.worker.onJobs(List.of(job(8, 1))));
    engine.worker.onDone();

    // then
    assertTrue(
        client
            .answer()
            .startsWith("200 {\"jobs\":[{\"type\":\"pay\",\"processDefinitionId\":\"order\""),
        client::answer);
    assertTrue(client.answer().contains("\"jobKey\":\"7\""));
    assertTrue(client.answer().contains("\"jobKey\":\"8\""));
    assertTrue(client.answer().contains("\"listenerEventType\":\"UNSPECIFIED\""));
  }

  @Test
  void shouldAnswerWithNoneOnceTheTimeIsOver() {
    // given
    TestClient client = ask();

    // when
    engine.worker.onDone();

    // then
    assertEquals("200 {\"jobs\":[]}", client.answer());
    assertEquals(
        new ActivateJobs(
            "pay", "", 60000, 5, List.of(), List.of("<default>"), engine.activation.maxBytes()),
        engine.activation);
  }

  @Test
  void shouldGiveBackJobsOfAWorkerThatHasGone() {
    // given
    TestClient client = ask();
    List<ActivatedJob> jobs = List.of(job(7, 1));
    engine.worker.onJobs(jobs);

    // when
    client.leave();

    // then
    assertTrue(engine.cancelled);
    assertEquals(YieldJobs.of(jobs), engine.command());
    assertFalse(engine.worker.onJobs(List.of(job(8, 1))));
  }

  @Test
  void shouldGiveBackWhatWouldMakeTheAnswerTooLarge() {
    // given
    TestClient client = ask();
    var jobs = List.of(job(7, 3 << 20), job(8, 1 << 20), job(9, 1));

    // when
    assertTrue(engine.worker.onJobs(jobs));
    engine.worker.onDone();

    // then
    assertEquals(YieldJobs.of(jobs.subList(1, 3)), engine.command());
    assertTrue(client.answer().length() < 4 << 20);
  }

  @Test
  void shouldNotKeepTheServerFromStopping() {
    // given
    TestClient client = ask();

    // when
    client.stopServer();

    // then
    assertTrue(engine.cancelled);
    assertEquals("200 {\"jobs\":[]}", client.answer());
  }
}
