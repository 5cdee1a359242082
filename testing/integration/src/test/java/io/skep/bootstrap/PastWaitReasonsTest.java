package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The wait reasons of an element at earlier times.
@Tag("slow")
@Tag("analysis")
class PastWaitReasonsTest {
  private static final String MODEL =
      """
      <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:zeebe='http://camunda.org/schema/zeebe/1.0' targetNamespace='test'>
        <message id='stop' name='stop'><extensionElements><zeebe:subscription correlationKey='=7'/></extensionElements></message>
        <process id='order' isExecutable='true'>
          <startEvent id='start'/><sequenceFlow id='flow' sourceRef='start' targetRef='pay'/>
          <serviceTask id='pay'><extensionElements><zeebe:taskDefinition type='pay'/></extensionElements></serviceTask>
          <boundaryEvent id='stopped' attachedToRef='pay'><messageEventDefinition messageRef='stop'/></boundaryEvent>
        </process>
      </definitions>""";

  private static Answer send(BrokerWithPasswords broker, String call, String body) {
    Answer answer = broker.send("root", call, body);
    assertEquals(2, answer.status() / 100, answer::toString);
    return answer;
  }

  private static JsonNode job(BrokerWithPasswords broker) {
    return send(broker, "POST /v2/jobs/search", "{}").items().getFirst();
  }

  /// Returns a time of the job, once a further change would get a later one.
  private static Instant passed(BrokerWithPasswords broker, String pointer) {
    Instant time = Instant.parse(job(broker).at(pointer).asText());
    Await.within(Duration.ofMinutes(1))
        .until("a later time", () -> Instant.now().isAfter(time.plusMillis(1)));
    return time;
  }

  @Test
  void shouldReportAJobWithItsFailuresUntilThenAndItsMessage(@TempDir Path directory) {
    try (var broker = new BrokerWithPasswords(directory)) {
      // given
      broker.deployModel("root", "<default>", MODEL).json();
      String instance = "/v2/process-instances/" + broker.start("order");
      JsonNode job = job(broker);
      String failure = "POST /v2/jobs/%s/failure".formatted(job.get("jobKey").asText());
      Instant created = passed(broker, "/creationTime");
      send(broker, failure, "{'retries':2,'errorMessage':'Busy'}");
      Instant failed = passed(broker, "/failures/0/time");
      send(broker, failure, "{'retries':1,'errorMessage':'Closed'}");
      send(broker, "POST " + instance + "/cancellation", "{}");
      String reasons = "GET " + instance + "/wait-reasons?";
      String at =
          reasons + "elementInstanceKeys=" + job.get("elementInstanceKey").asText() + "&at=";

      // when
      var first = send(broker, at + created, "").json();
      var second = send(broker, at + failed, "").json();

      // then
      assertEquals(List.of("job pay", "message stop with key 7"), first.findValuesAsText("text"));
      assertEquals(List.of("OWN", "ATTACHED"), first.findValuesAsText("relation"));
      assertEquals("job pay, which has failed once", second.at("/items/0/text").asText());
      assertEquals("last error: Busy", second.at("/items/0/details/0").asText());
      assertEquals(400, broker.send("root", at + "noon", "").status());
      assertEquals(400, broker.send("root", reasons + "at=" + failed, "").status());
    }
  }
}
