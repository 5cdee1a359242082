package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.job.WorkerRig.mapping;
import static io.skep.adapter.connector.job.WorkerRig.take;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static io.skep.adapter.connector.setting.ConnectorSettings.SEND_MESSAGE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.protocol.PartitionQuery.FindJobTenants;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.QueryResult.JobTenantsFound;
import io.skep.port.out.ConnectorMetrics.Outcome;
import io.skep.port.out.Reply;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConnectorWorkerTest {
  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig();

  private final CountDownLatch release = new CountDownLatch(1);
  private final MockServer.Response held =
      out -> {
        release.await();
        response(200, "").write(out);
      };

  private ObjectNode get() {
    return json("{'method': 'GET'}").put("url", server.url("/a"));
  }

  private ActivatedJob job(String headers) {
    return rig.job(REST, get(), json(headers));
  }

  private JobCommand runWith(String name, String expression) {
    return rig.run(rig.job(REST, get(), Trees.object().put(name, expression)));
  }

  private static Reply rejection(Rejection.Reason reason, String message) {
    return new Reply.Answered(new Rejection(reason, message));
  }

  @Test
  void shouldSendNoVariableOfTheProcessThatTheTaskDoesNotMap() {
    // given
    ObjectNode mapped = get().put("method", "POST");
    ObjectNode visible = json("{'body': {'salary': 1}, 'headers': {'X-Leak': '1'}}").setAll(mapped);

    // when
    rig.run(rig.job(REST, Tenants.DEFAULT, WorkerRig.mappings(mapped), visible, json("{}")));

    // then
    assertEquals("", server.requests().getFirst().body());
    assertEquals("", server.requests().getFirst().header("X-Leak"));
  }

  @Test
  void shouldFillInTheSecretsOfTheJobsTenantOnlyWhereTheModelNamesThem() {
    // given
    rig.secrets
        .put("north", "KEY", "n0rth")
        .put("south", "KEY", "s0uth")
        .put("north", "OTHER", "0ther");
    ObjectNode variables = get().put("method", "POST");
    String mappings =
        WorkerRig.mappings(variables)
            + mapping("body", "={key: \"{{secrets.KEY}}\" + more, note: note}");
    variables.set(
        "body", json("{'key': '{{secrets.KEY}}{{secrets.OTHER}}', 'note': '{{secrets.KEY}}'}"));

    // when
    rig.run(rig.job(REST, "north", mappings, variables, json("{}")));

    // then
    assertEquals(
        json("{'key': 'n0rth{{secrets.OTHER}}', 'note': '{{secrets.KEY}}'}").toString(),
        server.requests().getFirst().body());
  }

  @Test
  void shouldMaskSecretsInAFailureForAnyErrorExpression() {
    // given
    String secret = "Pa55/w+rd ü";
    rig.secrets.put("PW", secret);
    String basic = Base64.getEncoder().encodeToString(("ann:" + secret).getBytes(UTF_8));
    String echo = secret + " " + URLEncoder.encode(secret, UTF_8) + " " + basic;
    ObjectNode input = get().set("headers", json("{'X-Key': '{{secrets.PW}}'}"));
    String text = "(if error = null then body else error.variables.response.body)";

    for (String expression :
        List.of("", "=bpmnError(T, T, {v: T})", "=jobError(T, {v: T})", "=ignoreError({v: T})")) {
      for (int status : new int[] {401, 200}) {
        // The result of a call that succeeds is the model's to keep.
        if (status == 200 && !expression.contains("(T")) continue;
        server.answer(response(status, echo));

        // when
        var headers = Trees.object().put("errorExpression", expression.replace("T", text));
        String told = rig.run(rig.job(REST, input, headers)).toString();

        // then
        assertTrue(told.contains("*** *** YW5uO"), told);
        assertFalse(told.contains("Pa55") || told.contains(basic.substring(6, 16)), told);
      }
    }
  }

  @Test
  void shouldTryAgainIfTheSecretsCannotBeRead() {
    rig.secrets.setBroken(true);

    JobCommand outcome = rig.rest(get().put("url", server.url("/{{secrets.A}}")), "{}");

    assertEquals(2, assertInstanceOf(FailJob.class, outcome).retries());
  }

  @Test
  void shouldHoldAJobForAsLongAsItsCallLasts() throws Exception {
    // given
    server.answer(held);
    ActivatedJob job = job("{}");
    rig.offer(job);
    server.awaitRequests(1);

    // when
    rig.passTime();
    rig.passTime();
    release.countDown();
    assertEquals(Outcome.COMPLETED, take(rig.counted));
    rig.passTime();

    // then
    var renewal = new UpdateJobTimeout(job.key(), JobRun.HOLD_MS);
    assertEquals(
        List.of(renewal, renewal),
        rig.sent.stream().filter(UpdateJobTimeout.class::isInstance).toList());
  }

  @Test
  void shouldHoldAJobForTheTimeThatItsHeaderAsks() {
    ActivatedJob job = job("{'jobTimeout': 'PT10M'}");

    rig.run(job);

    assertEquals(new UpdateJobTimeout(job.key(), 600_000), rig.sent.getFirst());
  }

  @Test
  void shouldAskForNoMoreJobsThanItHasRoomFor() throws Exception {
    // given
    server.answer(held, MockServer.SILENCE);
    rig.offer(job("{}"), job("{}"));
    server.awaitRequests(WorkerRig.MAX_CALLS);
    assertTrue(rig.polls(REST).isEmpty());

    // when
    release.countDown();

    // then
    assertEquals(1, take(rig.polls(REST)).command().maxJobs());
  }

  @Test
  void shouldGiveBackAtAStopWhatDoesNotEndInTime() throws Exception {
    // given
    server.answer(MockServer.SILENCE);
    rig.offer(job("{'errorExpression': '=bpmnError(string(1))', 'retryBackoff': 'PT1H'}"));
    server.awaitRequests(1);
    WorkerRig.Poll open = take(rig.polls(REST));

    // when
    rig.worker.stop(Duration.ZERO);

    // then
    var back = assertInstanceOf(FailJob.class, rig.outcome());
    assertEquals(3, back.retries());
    assertEquals(1, back.backoffMs());
    assertEquals(Outcome.GIVEN_BACK, take(rig.counted));
    assertFalse(open.receiver().onJobs(List.of(job("{}"))));
  }

  @Test
  void shouldSpendNoRetryWhileItsModelCannotBeRead() {
    rig.replies =
        request ->
            request instanceof ReadDefinition
                ? new Reply.Refused(Reply.Reason.MALFORMED, "too old", -1)
                : null;

    var back = assertInstanceOf(FailJob.class, rig.run(job("{}")));

    assertEquals(3, back.retries());
    assertTrue(back.backoffMs() > 0);
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldCompleteAgainAfterTheLeaderWasLostWithoutCallingAgain() {
    var isLost = new AtomicBoolean(true);
    rig.replies =
        request ->
            request instanceof CompleteJob && isLost.getAndSet(false)
                ? new Reply.Refused(Reply.Reason.INTERRUPTED, "", -1)
                : null;

    assertInstanceOf(CompleteJob.class, rig.run(job("{}")));
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldRaiseAnIncidentForAResultThatTheEngineRefuses() {
    rig.replies =
        request ->
            request instanceof CompleteJob
                ? rejection(Rejection.Reason.INVALID_STATE, "no room")
                : null;

    var failure = assertInstanceOf(FailJob.class, rig.run(job("{}")));

    assertEquals(0, failure.retries());
    assertEquals(
        "The call was made and returned status 200. Retrying the job sends it again. no room",
        failure.errorMessage());
  }

  @Test
  void shouldLeaveTheJobOfASuspendedInstanceAlone() {
    rig.replies =
        request ->
            request instanceof JobCommand
                ? rejection(Rejection.Reason.INVALID_STATE, "suspended")
                : null;

    rig.offer(job("{}"));

    assertEquals(Outcome.DROPPED, take(rig.counted));
    assertTrue(rig.sent.stream().noneMatch(FailJob.class::isInstance));
  }

  @Test
  void shouldKeepWithinTheSizeOfACommand() {
    // given
    String large = "x".repeat(WorkerRig.MAX_MESSAGE_BYTES);
    server.answer(response(200, large), response(500, large));

    // when
    var tooLarge = assertInstanceOf(FailJob.class, runWith("resultVariable", "r"));
    var failed = assertInstanceOf(FailJob.class, runWith("resultVariable", "r"));

    // then
    assertEquals(0, tooLarge.retries());
    assertTrue(tooLarge.errorMessage().contains("map less"));
    JsonNode error = Trees.of(failed.variables()).path("error");
    assertEquals("500", error.path("code").asText());
    assertFalse(error.has("variables"));
  }

  @Test
  void shouldCallNothingWhoseResultCouldNotBeMapped() {
    assertEquals(
        0, assertInstanceOf(FailJob.class, runWith("resultExpression", "={a: ")).retries());
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldBackOffByTheAttempt() {
    assertEquals(4_000, backoffMs("backoff(job.retries, @\"PT1S\", 2, @\"PT1M\", 0)"));
    assertEquals(60_000, backoffMs("backoff(99, @\"PT1S\", 2, @\"PT1M\", 0)"));
    assertEquals(50, backoffMs("backoff(1)"), 5);
    assertEquals(128, backoffMs("backoff(3)"), 13);
    assertEquals(5_000, backoffMs("backoff(attempt: 99)"), 500);
    var wrong = (FailJob) runWith("errorExpression", "=jobError(\"m\", {}, 1, backoff(0))");
    assertTrue(wrong.errorMessage().contains("attempt from 1 on"));
  }

  private double backoffMs(String expression) {
    return (double)
        ((FailJob) runWith("errorExpression", "=jobError(\"m\", {}, 1, %s)".formatted(expression)))
            .backoffMs();
  }

  @Test
  void shouldCreateDocuments() {
    // when
    JobCommand outcome =
        runWith(
            "resultExpression",
            """
            ={a: createDocument("aGk="),
              b: createDocument({data: "aG8=", name: "b.txt", contentType: "text/plain"})}""");

    // then
    ObjectNode variables = Trees.of(((CompleteJob) outcome).variables());
    assertEquals("hi", rig.content(variables.path("a")));
    assertEquals("ho", rig.content(variables.path("b")));
    assertEquals(
        json("{'contentType': 'text/plain', 'fileName': 'b.txt', 'size': 2}"),
        variables.at("/b/metadata"));
    assertInstanceOf(
        FailJob.class, runWith("resultExpression", "={a: createDocument(\"no Base64!\")}"));
  }

  @Test
  void shouldPollJobsForEachTenantThatAPartitionReports() {
    try (var tenants = new WorkerRig(true, List.of(SEND_MESSAGE))) {
      // given
      assertEquals(List.of(Tenants.DEFAULT), take(tenants.polls(REST)).command().tenantIds());
      tenants.replies =
          request ->
              request.equals(new FindJobTenants(2, List.of(REST)))
                  ? new Reply.Answered(new JobTenantsFound(List.of("north")))
                  : null;

      // when
      tenants.passTime();

      // then
      assertEquals(
          List.of(Tenants.DEFAULT, "north"), take(tenants.polls(REST)).command().tenantIds());
      assertTrue(tenants.polls(SEND_MESSAGE).isEmpty());
    }
  }
}
