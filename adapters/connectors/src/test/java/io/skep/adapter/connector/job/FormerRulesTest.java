package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.GRAPHQL;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static io.skep.adapter.connector.setting.ConnectorSettings.SLACK;
import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static io.skep.domain.engine.ModelRules.RELEASE_0_5;
import static io.skep.domain.engine.ModelRules.RELEASE_0_6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A job follows the rules of its process version. [ProviderAnswersTest] has the single answers.
class FormerRulesTest {
  @AutoClose private final MockServer server = new MockServer();

  @AutoClose
  private final WorkerRig rig =
      new WorkerRig(
          false, List.of(), "127.0.0.1", EnumSet.allOf(OptionalConnector.class), server.url(""));

  @BeforeEach
  void comeFromRelease04() {
    rig.rules = RELEASE_0_4;
  }

  private ObjectNode post() {
    return json("{'method': 'POST'}").put("url", server.url("/a"));
  }

  private static void assertFails(int retries, long backoffMs, JobCommand outcome) {
    var failure = assertInstanceOf(FailJob.class, outcome);
    assertEquals(retries, failure.retries(), failure::errorMessage);
    assertEquals(backoffMs, failure.backoffMs(), failure::errorMessage);
  }

  @ParameterizedTest
  @CsvSource({"429, 3, 2, 3000", "503, 9, 2, 9000", "429, 10, 1, 0", "403, 3, 1, 0"})
  void shouldSendAgainOnlyOnceAfterAShortDelay(int status, int seconds, int requests, long waitMs) {
    server.otherwise(_ -> response(status, "", "Retry-After: " + seconds));

    assertFails(2, seconds * 1_000L, rig.rest(post(), "{}"));
    assertEquals(requests, server.requests().size());
    assertEquals(waitMs, rig.nowMs.get());
  }

  @Test
  void shouldUseARetryAtOnceForAHostThatRefusesConnections() {
    server.close();

    assertFails(2, 0, rig.rest(post(), "{}"));
    assertEquals(0, rig.nowMs.get());
  }

  @Test
  void shouldNotShareThePauseOfOtherJobs() {
    // given
    server.answer(response(429, "", "Retry-After: 60"));
    rig.rules = RELEASE_0_5;
    rig.rest(post(), "{}");

    // when
    rig.rules = RELEASE_0_4;

    // then
    assertInstanceOf(CompleteJob.class, rig.rest(post(), "{}"));
  }

  @Test
  void shouldShareThePauseOfATokenEndpoint() {
    // given
    ObjectNode input = post();
    input
        .putObject("authentication")
        .put("type", "oauth-client-credentials-flow")
        .put("oauthTokenEndpoint", server.url("/token"))
        .put("clientId", "c")
        .put("clientSecret", "hush")
        .put("clientAuthentication", "credentialsBody");
    server.answer(response(429, "", "Retry-After: 60"));
    assertFails(2, 60_000, rig.rest(input, "{}"));

    // when
    rig.nowMs.set(20_000);

    // then
    assertFails(2, 40_000, rig.rest(input, "{}"));
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldGiveBackAtAStopAJobWhosePostMayHaveArrived() throws InterruptedException {
    server.answer(MockServer.SILENCE);
    rig.offer(rig.job(REST, post(), json("{}")));
    server.awaitRequests(1);

    rig.worker.stop(Duration.ZERO);

    assertFails(3, 1, rig.outcome());
  }

  @Test
  void shouldNotRepeatASlackMessageAfterStatus200WithoutARefusal() {
    server.answer(response(200, "<html>"));
    ObjectNode input =
        json(
            "{'token': 'hush', 'method': 'chat.postMessage', 'data': {'channel': 'C1', 'text': 'Hi'}}");

    assertFails(0, 0, rig.run(rig.job(SLACK, input, json("{}"))));
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldLeavePartialGraphQlDataToTheModelOnlyUnderTheRulesOf04(ModelRules rules) {
    // given
    rig.rules = rules;
    server.answer(response(200, json("{'data': {'price': 5}, 'errors': [{}]}").toString()));
    ObjectNode input = json("{'graphql': {'url': '%s', 'query': '{a}'}}".formatted(server.url("")));
    ObjectNode headers =
        json("{'resultExpression': '=response.body.data'}")
            .put("errorExpression", "=if price = null then bpmnError(\"NO_PRICE\") else null");

    // when
    JobCommand outcome = rig.run(rig.job(GRAPHQL, input, headers));

    // then
    if (rules != RELEASE_0_4) assertFails(0, 0, outcome);
    else assertEquals(json("{'price': 5}"), Trees.of(((CompleteJob) outcome).variables()));
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldEvaluateEachExpressionByTheRulesOfTheVersion(ModelRules rules) {
    // given
    rig.rules = rules;
    ObjectNode input = post();
    input.set(
        "body",
        json(
            """
            {'camunda.function.type': 'getJson',
             'params': [{'camunda.document.type': 'inline', 'content': {'a': 1}}, 'a']}"""));

    // when
    JobCommand outcome = rig.rest(input, "{'resultExpression': '={}', 'errorExpression': '=null'}");

    // then
    assertInstanceOf(CompleteJob.class, outcome, outcome::toString);
    assertEquals(Collections.nCopies(3, rules == RELEASE_0_6), rig.probe.isStandard);
  }
}
