package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.job.WorkerRig.take;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.http.MockServer.Response;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.port.out.ConnectorMetrics.Outcome;
import io.skep.port.out.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A call that has succeeded is not repeated, and one that has failed is not repeated too early.
class RepeatedCallsTest {
  private static final String RESULT = "{'resultVariable': 'r'}";
  private static final String AS_JSON = "{'documentReturnFormat': {'choice': 'JSON'}}";
  private static final String FOLLOW = "{'followRedirects': true}";
  private static final String CREATED = "HTTP/1.1 201 Created\r\n";

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig();

  private ObjectNode post(String more) {
    ObjectNode input = json("{'method': 'POST', 'body': {'amount': 5}}");
    return input.put("url", server.url("/orders")).setAll(json(more));
  }

  private static Response raw(String text) {
    return out -> out.write(text.getBytes(ISO_8859_1));
  }

  private static Response brokenOff(String text) {
    return out -> {
      raw(text).write(out);
      out.close();
    };
  }

  private List<String> lines() {
    return server.requests().stream().map(MockServer.Request::line).toList();
  }

  private void assertIncidentAfterOnePost(JobCommand outcome, int status) {
    var failure = assertInstanceOf(FailJob.class, outcome);
    assertEquals(0, failure.retries(), failure::errorMessage);
    assertTrue(
        failure.errorMessage().startsWith("The call was made and returned status " + status),
        failure::errorMessage);
    assertEquals(1, lines().stream().filter("POST /orders"::equals).count());
  }

  static Stream<Arguments> unusableBodies() {
    String partial = CREATED + "Content-Length: 9\r\n\r\n{";
    return Stream.of(
        arguments("no JSON", AS_JSON, response(201, "Created")),
        arguments("too large", "{}", response(201, "x".repeat(WorkerRig.MAX_BODY_BYTES + 1))),
        arguments("unknown encoding", "{}", response(201, "x", "Content-Encoding: rot13")),
        arguments("broken gzip", "{}", response(201, "not gzip", "Content-Encoding: gzip")),
        arguments("broken off", "{}", brokenOff(partial)),
        arguments("broken document", "{'storeResponse': true}", brokenOff(partial)),
        arguments("bad chunk", "{}", raw(CREATED + "Transfer-Encoding: chunked\r\n\r\nzz\r\n")),
        arguments("bad length", "{}", raw(CREATED + "Content-Length: many\r\n\r\n")),
        arguments("many headers", "{}", raw(CREATED + "A: b\r\n".repeat(300) + "\r\n")),
        arguments("stalled", "{'readTimeoutInSeconds': 2}", raw(partial)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unusableBodies")
  @Tag("slow")
  void shouldRaiseAnIncidentAtOnceForAnUnusableBody(String name, String input, Response response) {
    server.answer(response);

    JobCommand outcome = rig.rest(post(input), RESULT);

    assertIncidentAfterOnePost(outcome, 201);
    String code = Trees.of(((FailJob) outcome).variables()).at("/error/code").asText();
    assertEquals(name.equals("too large") ? "BODY_TOO_LARGE" : "UNREADABLE_RESPONSE", code);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unusableBodies")
  @Tag("slow")
  void shouldCompleteIfTheModelDoesNotUseTheBody(String name, String input, Response response) {
    server.answer(response);

    assertInstanceOf(CompleteJob.class, rig.rest(post(input), "{}"), name);
  }

  @Test
  void shouldNeedNoBodyForExpressionsThatReadOtherParts() {
    server.answer(response(201, "Created"));
    ObjectNode headers =
        json("{'resultExpression': '={s: response.status}'}")
            .put("errorExpression", "=if error.code = \"404\" then bpmnError(\"GONE\") else null");

    JobCommand outcome = rig.run(rig.job(REST, post(AS_JSON), headers));

    assertEquals("{\"s\":201}", ((CompleteJob) outcome).variables().toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {404, 429, 500, 503})
  void shouldNotRepeatAPostWhoseRedirectLeadsToAnError(int status) {
    server.answer(response(303, "", "Location: /1"), response(status, "", "Retry-After: 0"));

    assertIncidentAfterOnePost(rig.rest(post(FOLLOW), RESULT), 303);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://[", "ftp://127.0.0.1/a"})
  void shouldNotRepeatAPostWhoseRedirectCannotBeFollowed(String location) {
    server.answer(response(302, "", "Location: " + location));

    assertIncidentAfterOnePost(rig.rest(post(FOLLOW), RESULT), 302);
  }

  @Test
  void shouldRetryARequestThatWasOnlyForwarded() {
    server.answer(response(307, "", "Location: /other"), response(503, ""));

    assertInstanceOf(CompleteJob.class, rig.rest(post(FOLLOW), RESULT));
    assertEquals(List.of("POST /orders", "POST /other", "POST /orders"), lines());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          resultExpression | =[1]
          resultExpression | ={a: createDocument("no Base64!")}
          errorExpression  | =42
          errorExpression  | =if error != null or body = null then jobError("again", {}, 2) else null
          """)
  void shouldNotRepeatAPostBecauseOfAnExpression(String header, String expression) {
    server.answer(response(201, "Created"));

    JobCommand outcome =
        rig.run(rig.job(REST, post(AS_JSON), Trees.object().put(header, expression)));

    assertIncidentAfterOnePost(outcome, 201);
  }

  @Test
  void shouldLetAModelPollNoSoonerThanTheServerAsks() {
    server.answer(response(202, "", "Retry-After: 20"));
    var headers = Trees.object().put("errorExpression", "=jobError(\"pending\", {}, 2)");

    var failure = (FailJob) rig.run(rig.job(REST, post("{}"), headers));

    assertEquals(2, failure.retries());
    assertEquals(20_000, failure.backoffMs());
  }

  @Test
  void shouldNotGiveBackAtAStopAJobWhoseCallHasSucceeded() throws InterruptedException {
    // given: more than the sockets' buffers hold has been written, so the client has the status
    var isReading = new CountDownLatch(1);
    server.answer(
        out -> {
          raw(CREATED + "Content-Length: 99000000\r\n\r\n").write(out);
          out.write(new byte[16 << 20]);
          isReading.countDown();
        });
    rig.offer(rig.job(REST, post("{'storeResponse': true}"), json(RESULT)));
    assertTrue(isReading.await(1, TimeUnit.MINUTES));

    // when
    rig.worker.stop(Duration.ZERO);

    // then
    assertIncidentAfterOnePost(rig.outcome(), 201);
  }

  @Test
  void shouldDeliverTheOutcomeInsteadOfCallingAgainAfterASuspension() {
    // given
    var suspended = new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "suspended"));
    rig.replies = request -> request instanceof JobCommand ? suspended : null;
    server.answer(response(201, "first"));
    ActivatedJob job = rig.job(REST, post("{}"), json("{'resultExpression': '={r: body}'}"));
    rig.offer(job);
    assertEquals(Outcome.DROPPED, take(rig.counted));

    // when
    rig.replies = _ -> null;
    JobCommand outcome = rig.run(job);

    // then
    assertEquals("{\"r\":\"first\"}", ((CompleteJob) outcome).variables().toString());
    assertEquals(List.of("POST /orders"), lines());
  }

  @Test
  void shouldBackOffAfterTheSecondRefusalByTheServersOwnClock() {
    server.answer(
        response(429, "", "Retry-After: 0"),
        response(
            429,
            "unreadable",
            "Content-Encoding: rot13",
            "Date: Sun, 06 Nov 1994 08:49:37 GMT",
            "Retry-After: Sun, 06 Nov 1994 08:50:17 GMT"));

    assertEquals(45_000.0, (double) ((FailJob) rig.rest(post("{}"), "{}")).backoffMs(), 5_000);
  }

  @Test
  void shouldNotFollowARedirectBeforeItsTime() {
    server.answer(response(307, "", "Location: /other", "Retry-After: 30"));

    assertEquals(30_000, ((FailJob) rig.rest(post(FOLLOW), "{}")).backoffMs());
    assertEquals(1, lines().size());
  }

  @Test
  void shouldAskTheTokenEndpointForNoJobBeforeItsTime() {
    // given
    ObjectNode input =
        post(
            """
            {'authentication': {'type': 'oauth-client-credentials-flow', 'oauthTokenEndpoint': '%s',
              'clientId': 'c', 'clientSecret': 'hush', 'clientAuthentication': 'credentialsBody'}}"""
                .formatted(server.url("/token")));
    server.answer(
        response(429, "", "Retry-After: 60"),
        response(200, "{\"access_token\": \"t\"}"),
        response(503, "", "Retry-After: 60"));

    // when
    var first = (FailJob) rig.rest(input, "{}");
    rig.nowMs.set(20_000);
    var second = (FailJob) rig.rest(input, "{}");
    rig.nowMs.set(60_000);
    var third = (FailJob) rig.rest(input, "{}");

    // then
    assertEquals(67_500.0, (double) first.backoffMs(), 7_500);
    assertEquals(45_000.0, (double) second.backoffMs(), 5_000);
    assertEquals("TOKEN_REQUEST_FAILED", Trees.of(second.variables()).at("/error/code").asText());
    assertEquals(3, third.retries(), "a token is no success of the call");
    assertEquals(List.of("POST /token", "POST /token", "POST /orders"), lines());
  }
}
