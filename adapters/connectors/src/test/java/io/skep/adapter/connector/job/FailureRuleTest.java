package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.job.WorkerRig.take;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_TASK;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static io.skep.adapter.connector.setting.ConnectorSettings.SLACK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.port.out.ConnectorMetrics.Outcome;
import io.skep.port.out.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The parts of the rule that are beyond one answer to one job; see [ProviderAnswersTest].
class FailureRuleTest {
  private static final String OK = "{\"ok\": true}";

  private static final Ticker FAST =
      new Ticker() {
        @Override
        public long nowMs() {
          return Ticker.SYSTEM.nowMs() * 20;
        }

        @Override
        public void sleep(long ms) {
          Ticker.SYSTEM.sleep(Math.ceilDiv(ms, 20));
        }
      };

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = gateway();

  private WorkerRig gateway() {
    return new WorkerRig(
        false, List.of(), "127.0.0.1", EnumSet.allOf(OptionalConnector.class), server.url(""));
  }

  private ObjectNode post(String token) {
    return json("{'method': 'POST', 'authentication': {'type': 'bearer', 'token': 'hush-%s'}}"
            .formatted(token))
        .put("url", server.url("/a"));
  }

  private static ObjectNode slack(String data) {
    return json("{'token': 'hush', 'method': 'chat.postMessage', 'data': %s}".formatted(data));
  }

  private static MockServer.Response rateLimit(int seconds) {
    return response(429, "{\"ok\": false, \"error\": \"ratelimited\"}", "Retry-After: " + seconds);
  }

  private static void assertWaits(long ms, JobCommand outcome) {
    var wait = assertInstanceOf(FailJob.class, outcome);
    assertEquals(3, wait.retries(), wait::errorMessage);
    assertTrue(wait.backoffMs() >= ms && wait.backoffMs() <= ms + ms / 4, wait::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          429 | Retry-After: 10                            | PT0S | 10000
          503 | Retry-After: 3600                          | PT5S | 3600000
          429 | Retry-After: 12                            | PT1M | 60000
          403 | Retry-After: 20                            | PT0S | 20000
          429 | Retry-After: Thu, 01 Jan 1970 00:01:00 GMT | PT0S | 60000
          429 | Retry-After: 1;retry-after-ms: 15500       | PT0S | 15500
          429 | X-RateLimit-Reset: 30                      | PT0S | 30000
          403 | X-RateLimit-Remaining: 0;X-RateLimit-Reset: 1000000040;Date: Sun, 09 Sep 2001 01:46:40 GMT | PT0S | 40000
          """)
  void shouldSpendALongDelayAsABackoff(int status, String headers, String own, long ms) {
    server.answer(response(status, "", headers.split(";", -1)));

    assertWaits(ms, rig.rest(post("a"), "{'retryBackoff': '%s'}".formatted(own)));
    assertEquals(Outcome.GIVEN_BACK, take(rig.counted));
    assertEquals(1, server.requests().size());
  }

  @ParameterizedTest
  @CsvSource({"429, Retry-After: 99999999999999999999999", "403, X-RateLimit-Reset: 30"})
  void shouldNotWaitFor(int status, String header) {
    server.answer(response(status, "", header));

    assertEquals(0, ((FailJob) rig.rest(post("a"), "{}")).retries());
    assertInstanceOf(CompleteJob.class, rig.rest(post("a"), "{}"));
  }

  @Test
  void shouldNotWaitForABudgetThatIsUsedUp() {
    server.answer(response(429, "{\"error\": {\"code\": \"insufficient_quota\"}}"));
    ObjectNode input =
        json(
            """
            {'provider': {'type': 'openai', 'openai': {'authentication': {'apiKey': 'k'}, 'model': {'model': 'm'}}},
             'data': {'userPrompt': {'prompt': 'Hi'}}}""");

    assertEquals(0, ((FailJob) rig.run(rig.job(AI_AGENT_TASK, input, json("{}")))).retries());
  }

  @Test
  void shouldWaitForAHostThatRefusesConnections() {
    server.close();

    assertWaits(8_000, rig.rest(post("a"), "{}"));
  }

  @Test
  void shouldShareAPauseOnlyWithinOneCredentialAndTenant() {
    // given
    server.answer(rateLimit(60));
    rig.rest(post("a"), "{}");
    rig.nowMs.set(20_000);

    // when, then
    assertWaits(40_000, rig.rest(post("a"), "{}"));
    assertEquals(1, server.requests().size());
    assertInstanceOf(CompleteJob.class, rig.rest(post("b"), "{}"));
    assertInstanceOf(
        CompleteJob.class,
        rig.run(rig.job(REST, "north", WorkerRig.mappings(post("a")), post("a"), json("{}"))));
    rig.nowMs.set(60_000);
    assertInstanceOf(CompleteJob.class, rig.rest(post("a"), "{}"));
  }

  @Test
  void shouldShareAPauseWithoutACredentialOnlyWithinOnePath() {
    // given
    ObjectNode anonymous = json("{'method': 'POST'}").put("url", server.url("/hooks/a"));
    server.answer(rateLimit(60));
    rig.rest(anonymous, "{}");

    // when, then
    assertWaits(60_000, rig.rest(anonymous, "{}"));
    assertEquals(1, server.requests().size());
    assertInstanceOf(
        CompleteJob.class, rig.rest(anonymous.put("url", server.url("/hooks/b")), "{}"));
  }

  private JobCommand runWith(String errorExpression) {
    return rig.run(
        rig.job(REST, post("a"), Trees.object().put("errorExpression", errorExpression)));
  }

  @Test
  void shouldLetTheErrorExpressionDecide() {
    String fallBack = "=if error.code = \"429\" then bpmnError(\"BUSY\") else null";
    server.answer(response(500, ""), response(404, ""), rateLimit(60));

    assertEquals(2, ((FailJob) runWith("=jobError(\"unknown\", {}, 2)")).retries());
    assertEquals(2, ((FailJob) runWith("=jobError(\"permanent\", {}, 2)")).retries());
    assertInstanceOf(ThrowError.class, runWith(fallBack));
    assertInstanceOf(ThrowError.class, runWith(fallBack), "also for a job that shares the pause");
    assertEquals(3, server.requests().size());
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldUseTheRetriesThatTheUserHasSetUp(ModelRules rules) {
    rig.rules = rules;
    for (int status : List.of(404, 500, 502)) {
      server.otherwise(_ -> response(status, ""));

      rig.typeHasRetryPolicy = false;
      var byHeader = (FailJob) rig.rest(post("a"), "{'retryBackoff': 'PT1M'}");
      FailJob byBackoff = runWithProperty("skep.retry.backoff", "PT1M");
      FailJob byExclusion = runWithProperty("skep.retry.noRetryOn", "400");
      rig.typeHasRetryPolicy = true;
      var byType = (FailJob) rig.rest(post("a"), "{}");

      List<FailJob> all = List.of(byHeader, byBackoff, byExclusion, byType);
      assertEquals(List.of(2, 2, 2, 2), all.stream().map(FailJob::retries).toList(), "" + status);
      // The broker applies a policy's backoff only if the worker sends none.
      assertEquals(List.of(60_000L, 0L, 0L, 0L), all.stream().map(FailJob::backoffMs).toList());
    }
    assertEquals(12, server.requests().size());
  }

  private FailJob runWithProperty(String name, String value) {
    String property = "<z:property name='%s' value='%s'/>".formatted(name, value);
    String extensions = WorkerRig.mappings(post("a")) + property;
    return (FailJob) rig.run(rig.job(REST, Tenants.DEFAULT, extensions, post("a"), json("{}")));
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldNotRepeatASuccessfulCallDespiteARetryPolicy(ModelRules rules) {
    rig.rules = rules;
    rig.typeHasRetryPolicy = true;
    server.answer(response(201, "x", "Content-Encoding: rot13"));

    var failure = (FailJob) rig.rest(post("a"), "{'retryBackoff': 'PT1M', 'resultVariable': 'r'}");

    assertEquals(0, failure.retries());
  }

  @Test
  void shouldNotReleaseAtAStopAJobWhosePostMayHaveArrived() throws InterruptedException {
    server.answer(MockServer.SILENCE);
    rig.offer(rig.job(REST, post("a"), json("{}")));
    server.awaitRequests(1);

    rig.worker.stop(Duration.ZERO);

    var failure = (FailJob) rig.outcome();
    assertEquals(0, failure.retries());
    assertTrue(failure.errorMessage().startsWith(CallProgress.IN_DOUBT), failure::errorMessage);
  }

  @Test
  void shouldNotSendAgainForAJobThatWasCanceledWhileItWaited() {
    var gone = new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "canceled"));
    rig.replies = request -> request instanceof UpdateJobTimeout ? gone : null;
    server.answer(
        out -> {
          rig.passTime();
          rateLimit(1).write(out);
        });

    assertInstanceOf(FailJob.class, rig.rest(post("a"), "{}"));
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldContinueAScanOfSlacksUsersAtItsPage() {
    // given: the delays add up to more than a job's patience
    var expected = new ArrayList<>(List.of("limit=200"));
    for (int i = 1; i <= 15; i++) {
      String page = "{\"ok\": true, \"response_metadata\": {\"next_cursor\": \"%d\"}}".formatted(i);
      server.answer(response(200, page), rateLimit(60));
      expected.addAll(List.of("limit=200&cursor=" + i, "limit=200&cursor=" + i));
    }
    server.answer(
        response(200, json("{'ok': true, 'members': [{'id': 'U1', 'name': 'ann'}]}").toString()),
        response(200, OK));
    expected.add("text=Hi&channel=U1");

    // when
    JobCommand outcome =
        rig.run(rig.job(SLACK, slack("{'channel': '@ann', 'text': 'Hi'}"), json("{}")));

    // then
    assertInstanceOf(CompleteJob.class, outcome);
    assertEquals(expected, server.requests().stream().map(MockServer.Request::body).toList());
  }

  @Test
  @Tag("slow")
  void shouldPostTwentyMessagesOnceThroughThreeGatewaysAtOneASecond() {
    try (var second = gateway();
        var third = gateway()) {
      // given
      var posted = new CopyOnWriteArrayList<String>();
      var nextMs = new AtomicLong(Long.MIN_VALUE);
      server.otherwise(
          request -> {
            long nowMs = FAST.nowMs();
            if (nextMs.getAndUpdate(ms -> ms > nowMs ? ms : nowMs + 1_000) > nowMs)
              return rateLimit(1);
            posted.add(request.body());
            return response(200, OK);
          });
      List<WorkerRig> gateways = List.of(rig, second, third);
      var outcomes = new LinkedBlockingQueue<JobOutcome>();
      var jobs = new HashMap<Long, ActivatedJob>();
      for (WorkerRig gateway : gateways) {
        gateway.ticker = FAST;
        gateway.replies =
            request -> {
              if (request instanceof JobOutcome outcome) outcomes.add(outcome);
              return null;
            };
        // Each gateway needs the models, and gives the jobs the same keys.
        for (int i = 0; i < 20; i++) {
          ActivatedJob job =
              gateway.job(SLACK, slack("{'channel': 'C1', 'text': %d}".formatted(i)), json("{}"));
          jobs.put(job.key(), job);
        }
      }

      // when
      for (int i = 0; i < 3; i++) {
        int share = i;
        gateways
            .get(i)
            .offer(
                jobs.values().stream()
                    .filter(job -> job.key() % 3 == share)
                    .toArray(ActivatedJob[]::new));
      }
      for (int completed = 0, turn = 0; completed < 20; turn++) {
        if (take(outcomes) instanceof FailJob wait) {
          assertEquals(3, wait.retries(), wait::errorMessage);
          offerAfterBackoff(gateways.get(turn % 3), jobs.get(wait.jobKey()), wait.backoffMs());
        } else {
          completed++;
        }
      }

      // then
      assertEquals(20, posted.size());
      assertEquals(20, Set.copyOf(posted).size());
    }
  }

  private static void offerAfterBackoff(WorkerRig gateway, ActivatedJob job, long backoffMs) {
    Thread.startVirtualThread(
        () -> {
          FAST.sleep(backoffMs);
          gateway.offer(job);
        });
  }
}
