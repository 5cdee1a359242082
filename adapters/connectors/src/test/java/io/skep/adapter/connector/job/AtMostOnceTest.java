package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.REST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.variable.Expectation;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.port.out.Reply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The header `skep.atMostOnce`. A real crash is in `testing/connectors/restart.test.js`.
class AtMostOnceTest {
  private static final String ONCE = "{'skep.atMostOnce': 'true'}";
  private static final String OPEN = "{'skepCall': {'number': 1, 'isOpen': true}}";
  private static final String CLOSED = "{'skepCall': {'number': 1, 'isOpen': false}}";

  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig();

  private ActivatedJob job(String mark, ObjectNode headers) {
    ObjectNode input = json("{'method': 'POST'}").put("url", server.url("/pay"));
    return rig.job(
        REST, Tenants.DEFAULT, WorkerRig.mappings(input), json(mark).setAll(input), headers);
  }

  private FailJob fail(String mark, ObjectNode headers) {
    JobCommand outcome = rig.run(job(mark, headers));
    return assertInstanceOf(FailJob.class, outcome, outcome::toString);
  }

  private List<SetVariables> marks() {
    return rig.sent.stream()
        .filter(SetVariables.class::isInstance)
        .map(SetVariables.class::cast)
        .toList();
  }

  private static JsonNode markIn(FailJob failure) {
    return Trees.of(failure.variables()).retain("skepCall");
  }

  @Test
  void shouldWriteNothingWithoutTheHeader() {
    assertInstanceOf(CompleteJob.class, rig.run(job(OPEN, json("{}"))));
    assertEquals(List.of(), marks());
  }

  @Test
  void shouldOpenTheMarkOnceBeforeTheFirstRequest() {
    server.answer(response(429, ""));
    server.otherwise(_ -> response(marks().size() == 1 ? 200 : 400, ""));

    assertInstanceOf(CompleteJob.class, rig.run(job("{}", json(ONCE))));

    SetVariables mark = marks().getFirst();
    assertTrue(mark.local());
    assertEquals(json(OPEN), Trees.of(mark.variables()));
    assertEquals(List.of(new Expectation.Value("skepCall", "")), mark.expected().values());
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldReportACallThatWasLeftOpen(ModelRules rules) {
    rig.rules = rules;

    FailJob failure = fail(OPEN, json(ONCE).put("retryBackoff", "PT1S"));

    assertEquals(0, failure.retries());
    assertTrue(
        failure
            .errorMessage()
            .startsWith("The call may have been made and its outcome is unknown."));
    assertEquals(json(CLOSED), markIn(failure));
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldLetTheErrorExpressionCatchACallThatWasLeftOpen() {
    ObjectNode headers = json(ONCE).put("errorExpression", "=bpmnError(error.code)");

    ThrowError error = assertInstanceOf(ThrowError.class, rig.run(job(OPEN, headers)));

    assertEquals("OUTCOME_UNKNOWN", error.errorCode());
  }

  @ParameterizedTest
  @EnumSource(ModelRules.class)
  void shouldNotLetTheErrorExpressionRetryAnUnknownOutcome(ModelRules rules) {
    rig.rules = rules;
    server.answer(response(504, ""));
    ObjectNode headers = json(ONCE).put("errorExpression", "=jobError(\"again\", {}, 2)");

    for (FailJob failure : List.of(fail("{}", headers), fail(OPEN, headers))) {
      assertEquals(0, failure.retries());
      assertTrue(failure.errorMessage().contains("its outcome is unknown"), failure::errorMessage);
    }
  }

  @Test
  void shouldRetryARefusalAndCompareTheClosedMark() {
    server.answer(response(400, ""));

    FailJob failure = fail(CLOSED, json(ONCE).put("retryBackoff", "PT1S"));

    assertEquals(2, failure.retries());
    assertEquals(json("{'skepCall': {'number': 2, 'isOpen': false}}"), markIn(failure));
    assertEquals(
        json(CLOSED).path("skepCall"),
        json(marks().getFirst().expected().values().getFirst().json()));
  }

  @Test
  void shouldSendNothingIfAnotherActivationHasChangedTheMark() {
    var conflict = new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "changed"));
    rig.replies = sent -> sent instanceof SetVariables ? conflict : null;

    FailJob failure = fail("{}", json(ONCE));

    assertEquals(json("{}"), markIn(failure));
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldSendNothingAndKeepTheRetriesIfTheMarkIsNotConfirmed() {
    var busy = new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "busy", -1);
    rig.replies = sent -> sent instanceof SetVariables ? busy : null;

    assertEquals(3, fail("{}", json(ONCE)).retries());
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldLeaveTheMarkOpenIfTheJobFailsWithoutReportingIt() {
    var busy = new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "busy", -1);
    rig.replies = sent -> sent instanceof ReadDefinition ? busy : null;

    assertFalse(markIn(fail(OPEN, json(ONCE))).has("skepCall"));
  }

  @Test
  void shouldRaiseAnIncidentIfTheGatewayStopsDuringTheCall() throws Exception {
    rig.rules = ModelRules.RELEASE_0_4;
    server.answer(MockServer.SILENCE);
    rig.offer(job("{}", json(ONCE)));
    server.awaitRequests(1);

    rig.worker.stop(Duration.ZERO);

    assertEquals(0, assertInstanceOf(FailJob.class, rig.outcome()).retries());
  }

  @Test
  void shouldRefuseAnotherValue() {
    FailJob failure = fail("{}", json("{'skep.atMostOnce': 'yes'}"));

    assertTrue(failure.errorMessage().contains("'skep.atMostOnce' to be one of true, false"));
    assertEquals(List.of(), server.requests());
  }
}
