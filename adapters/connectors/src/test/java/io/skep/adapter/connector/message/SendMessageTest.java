package io.skep.adapter.connector.message;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.job.WorkerRig.mapping;
import static io.skep.adapter.connector.setting.ConnectorSettings.SEND_MESSAGE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SendMessageTest {
  private static final String CORRELATE =
      "{'messageName': 'paid', 'correlationType': {'type': 'correlate'}}";

  @AutoClose private final WorkerRig rig = new WorkerRig();

  private ActivatedJob job(String input) {
    return rig.job(SEND_MESSAGE, json(input), json("{'resultVariable': 'r'}"));
  }

  private void assertResult(String expected, ActivatedJob job) {
    var done = assertInstanceOf(CompleteJob.class, rig.run(job));
    assertEquals(json(expected), Trees.of(done.variables()).path("r"));
  }

  private void answer(Class<?> command, Answer answer) {
    rig.replies = request -> command.isInstance(request) ? new Reply.Answered(answer) : null;
  }

  @Test
  void shouldPublishWithAllThatIsGiven() {
    assertResult(
        "{'messageKey': 7, 'tenantId': '<default>'}",
        job(
            """
            {'messageName': 'paid', 'correlationKey': 42, 'variables': {'sum': 1}, 'tenantId': '<default>',
              'requestTimeout': 'PT5S',
              'correlationType': {'type': 'publish', 'timeToLive': 'PT2M', 'messageId': 'm1'}}"""));

    JsonObject variables = Trees.variables(json("{'sum': 1}"));
    assertEquals(
        new PublishMessage("paid", "42", 120_000, "m1", variables, Tenants.DEFAULT),
        rig.sent.get(1));
  }

  @Test
  void shouldPublishOnceIfTheJobRunsTwice() {
    // given
    ActivatedJob job = job("{'messageName': 'paid'}");
    answer(PublishMessage.class, new Rejection(Rejection.Reason.ALREADY_EXISTS, "again"));

    // when
    assertResult("{'messageKey': null, 'tenantId': '<default>'}", job);

    // then
    assertEquals(
        new PublishMessage(
            "paid", "", 3_600_000, "job-" + job.key(), JsonObject.empty(), Tenants.DEFAULT),
        rig.sent.get(1));
  }

  @Test
  void shouldReturnTheKeyOfTheCorrelatedInstance() {
    answer(CorrelateAtOnce.class, new Answer.MessageTaken(7, 8, Tenants.DEFAULT));

    assertResult(
        "{'messageKey': 7, 'tenantId': '<default>', 'processInstanceKey': 8}", job(CORRELATE));
  }

  @Test
  void shouldRetryIfNoSubscriptionMatches() {
    answer(CorrelateAtOnce.class, new Rejection(Rejection.Reason.NOT_FOUND, "nobody"));

    var failure = assertInstanceOf(FailJob.class, rig.run(job(CORRELATE)));

    assertEquals(2, failure.retries());
    assertEquals("NOT_FOUND", Trees.of(failure.variables()).at("/error/code").asText());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'messageName': '{{secrets.A}}'}",
        "{'messageName': 'paid', 'correlationKey': 'secrets.A'}",
        "{'messageName': 'paid', 'variables': {'all': ['Bearer {{secrets.A}}']}}",
        "{'messageName': 'paid', 'variables': {'{{secrets.A}}': 1}}",
        "{'messageName': 'paid', 'correlationType': {'messageId': '{{secrets.A}}'}}",
        "{'messageName': '{{secrets.A}}', 'correlationType': {'type': 'correlate'}}"
      })
  void shouldPutNoSecretIntoAMessage(String input) {
    rig.secrets.put("A", "s3cret");

    assertRefusedForSecret(job(input));
  }

  @Test
  void shouldPutNoSecretThatTheGatewayHasFilledIntoAMessage() {
    // given
    ActivatedJob job = job("{'messageName': 'paid', 'variables': {'token': 's3cret'}}");
    int at = new String(job.variables().text(), UTF_8).indexOf("s3cret");

    // then
    assertRefusedForSecret(job.withSecrets(job.variables(), List.of(new SecretSlot("A", at, 6))));
  }

  private void assertRefusedForSecret(ActivatedJob job) {
    var failure = assertInstanceOf(FailJob.class, rig.run(job));
    assertEquals(0, failure.retries());
    assertTrue(failure.errorMessage().contains("the secret 'A'"), failure.errorMessage());
    assertFalse(rig.sent.toString().contains("s3cret"));
    assertTrue(
        rig.sent.stream()
            .noneMatch(c -> c instanceof PublishMessage || c instanceof CorrelateAtOnce));
  }

  @Test
  void shouldSendTextsThatOnlyLookLikeSecrets() {
    // given
    rig.secrets.put("A", "s3cret");
    ObjectNode input =
        json("{'messageName': 'at secrets.example.com', 'correlationKey': '{{secrets.A}}'}");
    String mappings =
        mapping("messageName", "at secrets.example.com") + mapping("correlationKey", "=note");

    // when
    rig.run(rig.job(SEND_MESSAGE, Tenants.DEFAULT, mappings, input, json("{}")));

    // then
    var message = assertInstanceOf(PublishMessage.class, rig.sent.get(1));
    assertEquals("at secrets.example.com", message.name());
    assertEquals("{{secrets.A}}", message.correlationKey());
  }

  @Test
  void shouldSendNothingToAnotherTenant() {
    var failure =
        assertInstanceOf(
            FailJob.class, rig.run(job("{'messageName': 'paid', 'tenantId': 'south'}")));

    assertEquals(0, failure.retries());
    assertTrue(rig.sent.stream().noneMatch(PublishMessage.class::isInstance));
  }
}
