package io.skep.adapter.connector.sendgrid;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.SENDGRID;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendGridConnectorTest {
  @AutoClose private final MockServer server = new MockServer();

  @AutoClose
  private final WorkerRig rig = new WorkerRig(OptionalConnector.SENDGRID, server.url(""));

  private static ObjectNode input(String fields) {
    return json("""
            {'apiKey': 'SG.hush', 'from': {'name': 'Shop', 'email': 'shop@example.com'},
             'to': {'name': '', 'email': 'bob@example.com'},
             'content': {'subject': 'Hi\\nthere', 'type': 'text/html', 'value': '<p>Grüße'}}""")
        .setAll(json(fields));
  }

  private JobCommand run(ObjectNode input) {
    return rig.run(rig.job(SENDGRID, input, json("{'resultVariable': 'r'}")));
  }

  private JsonNode sentBody() {
    return Trees.parse(server.requests().getFirst().body().getBytes(UTF_8));
  }

  @Test
  void shouldSendContentWithAttachments() {
    // given
    server.answer(response(202, "", "X-Message-Id: m1"));
    ObjectNode input = input("{}");
    input.putArray("attachments").add(rig.document("abc", Tenants.DEFAULT));

    // when
    var outcome = assertInstanceOf(CompleteJob.class, run(input));

    // then
    assertEquals("POST /v3/mail/send", server.requests().getFirst().line());
    assertEquals("Bearer SG.hush", server.requests().getFirst().header("Authorization"));
    assertEquals(
        json(
            """
            {'from': {'email': 'shop@example.com', 'name': 'Shop'},
             'personalizations': [{'to': [{'email': 'bob@example.com'}]}],
             'subject': 'Hi there', 'content': [{'type': 'text/html', 'value': '<p>Grüße'}],
             'attachments': [{'content': 'YWJj', 'type': 'text/plain', 'filename': 'note.txt',
               'disposition': 'attachment'}]}"""),
        sentBody());
    assertEquals(json("{'r': {'status': 202, 'messageId': 'm1'}}"), Trees.of(outcome.variables()));
  }

  @Test
  void shouldSendADynamicTemplate() {
    run(input("{'content': null, 'template': {'id': 'd-1', 'data': {'items': [1, 2]}}}"));

    assertEquals(
        json(
            """
            {'from': {'email': 'shop@example.com', 'name': 'Shop'}, 'template_id': 'd-1',
             'personalizations': [{'to': [{'email': 'bob@example.com'}],
               'dynamic_template_data': {'items': [1, 2]}}]}"""),
        sentBody());
  }

  @Test
  void shouldReportSendGridsErrorsWithoutTheKeyAndBackOff() {
    // given
    String body = json("{'errors': [{'message': 'Slow down, SG.hush'}]}").toString();
    server.answer(response(429, body, "Retry-After: 30"));

    // when
    var failure = assertInstanceOf(FailJob.class, run(input("{}")));

    // then
    JsonNode error = Trees.of(failure.variables()).path("error");
    assertEquals("429", error.path("code").asText());
    assertTrue(error.path("message").asText().endsWith("status 429: Slow down, ***"));
    assertEquals("Slow down, ***", error.at("/variables/response/body/errors/0/message").asText());
    assertEquals(3, failure.retries());
    assertTrue(failure.backoffMs() >= 30_000);
  }

  @Test
  void shouldNotRetryAnAcceptedMailWhoseResponseIsUnreadable() {
    server.answer(response(202, "x".repeat(WorkerRig.MAX_BODY_BYTES + 1)));

    assertEquals(0, assertInstanceOf(FailJob.class, run(input("{}"))).retries());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'apiKey': ''} | apiKey
          {'apiKey': 'a\\nb'} | Authorization
          {'to': {'email': 'a@example.com, b@example.com'}} | to.email
          {'content': null} | neither is set
          {'content': {'value': 'Hi'}} | content.subject
          {'template': {'id': 'd-1', 'data': 3}} | template.data
          """)
  void shouldRaiseAnIncidentBeforeAnyCall(String fields, String text) {
    var failure = assertInstanceOf(FailJob.class, run(input(fields)));

    assertEquals(0, failure.retries());
    assertTrue(failure.toString().contains(text), failure::toString);
    assertEquals(List.of(), server.requests());
  }
}
