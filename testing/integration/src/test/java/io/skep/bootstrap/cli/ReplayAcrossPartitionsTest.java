package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.cluster.Routing;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Replays of instances whose messages are buffered on another partition.
@Tag("slow")
@Tag("analysis")
class ReplayAcrossPartitionsTest {
  private static final String MODEL =
      """
      <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'
          xmlns:zeebe='http://camunda.org/schema/zeebe/1.0' id='d' targetNamespace='test'>
        <message id='m' name='paid'>
          <extensionElements><zeebe:subscription correlationKey='=id'/></extensionElements>
        </message>
        <process id='order' isExecutable='true'>
          <startEvent id='start'/>
          <sequenceFlow id='f' sourceRef='start' targetRef='pay'/>
          <receiveTask id='pay' messageRef='m'/>
          <boundaryEvent id='late' attachedToRef='pay'>
            <timerEventDefinition><timeDate>=date and time(due)</timeDate></timerEventDefinition>
          </boundaryEvent>
        </process>
      </definitions>
      """;

  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  @Test
  void shouldLetABufferedMessagePrecedeATimerThatIsDueAtTheStart() throws IOException {
    // given
    skep.deploy(MODEL);
    // With two or three partitions, both IDs belong to the same one, while the instances take
    // turns.
    assertTrue(runOrder("a0", 1) || runOrder("a6", 1));

    // when
    var report = replay(MODEL);

    // then
    assertEquals(List.of("SAME"), report.findValuesAsText("outcome"));
    assertFalse(report.toString().contains("\"late\""), report::toString);
  }

  @Test
  void shouldLetSeveralBufferedMessagesPrecedeADueTimer() throws IOException {
    // given a deadline for two messages
    String model =
        MODEL.replace(
            "<receiveTask id='pay' messageRef='m'/>",
            """
            <subProcess id='pay'>
              <startEvent id='in'/><receiveTask id='one' messageRef='m'/><receiveTask id='two' messageRef='m'/>
              <sequenceFlow id='g' sourceRef='in' targetRef='one'/><sequenceFlow id='h' sourceRef='one' targetRef='two'/>
            </subProcess>""");
    skep.deploy(model);
    assertTrue(runOrder("a0", 2) || runOrder("a6", 2));

    // when
    var report = replay(model);

    // then
    assertEquals(List.of("SAME"), report.findValuesAsText("outcome"), report::toString);
  }

  @Test
  void shouldLetABufferedMessagePrecedeATimerThatOnlyTheChangeMakesOverdue() throws IOException {
    // given
    skep.deploy(MODEL.replace("time(due)", "time(due) + duration(\"P1D\")"));
    assertTrue(runOrder("a0", 1) || runOrder("a6", 1));

    // when
    var report = replay(MODEL);

    // then
    assertFalse(report.findValuesAsText("outcome").contains("DIFFERENT_PATH"), report::toString);
    assertFalse(report.findValuesAsText("outcome").contains("NOT_REPLAYABLE"), report::toString);
  }

  private JsonNode replay(String model) throws IOException {
    return skep.json("replay '" + Files.writeString(folder.resolve("order.bpmn"), model) + "'");
  }

  /// @return whether the messages and the instance are on different partitions
  private boolean runOrder(String id, int messages) {
    String message =
        "{'name':'paid','correlationKey':'%s','timeToLive':600000,'tenantId':'<default>'}"
            .formatted(id);
    long messageKey = 0;
    for (int i = 0; i < messages; i++)
      messageKey = skep.post("/v2/messages/publication", message).get("messageKey").asLong();
    Instant due = Instant.ofEpochMilli(System.currentTimeMillis() + 1);
    Await.within(Duration.ofMinutes(1))
        .until("the due date", () -> System.currentTimeMillis() > due.toEpochMilli());
    String key = skep.start("order -s id=%s -s due=%s".formatted(id, due));
    Await.within(Duration.ofMinutes(1))
        .until(
            "the end",
            () -> skep.list("instance list --state completed", "processInstanceKey").contains(key));
    return Routing.ofKey(messageKey) != Routing.ofKey(Long.parseLong(key));
  }
}
