package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version reads the rules of deployed versions, from a snapshot and from the log.
@Tag("slow")
@Tag("storage")
class ModelRulesDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  @TempDir Path directory;

  /// The archive has the directory `data` that the next test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheRulesOfLogic18() throws IOException {
    PackedData.resource("/rules-of-logic-18.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldKeepTheRulesWhenTheBrokerIsKilled() throws IOException {
    // given: data of release 0.5, so that the cluster has an upgrade origin
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));
    PackedData.resource("/rollouts-of-logic-17.zip", home.resolve("data"));
    List<Path> former = snapshots(home);

    // when
    try (var skep =
        SkepProcess.broker(home).with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m").start()) {
      var api = new RestApi(skep.ports.rest());
      deploy(api, "first", "0.4");
      deploy(api, "second", "0.6");
      if (kept != null)
        Await.within(Duration.ofMinutes(3))
            .until("a new snapshot", () -> !former.containsAll(snapshots(home)));
      deploy(api, "third", "0.5");
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static List<Path> snapshots(Path home) throws IOException {
    try (var partitions = Files.list(home.resolve("data/raft/partitions"));
        var files = Files.list(partitions.findFirst().orElseThrow().resolve("sm"))) {
      return files.filter(file -> file.toString().matches(".*snapshot\\.\\d+_\\d+")).toList();
    }
  }

  private static void deploy(RestApi api, String id, String rules) {
    String selection =
        """
        <extensionElements><zeebe:properties xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
          <zeebe:property name="skep.rules" value="%s"/>
        </zeebe:properties></extensionElements>
        """
            .formatted(rules);
    String decision =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="%1$s-file" name="File" namespace="test">
          %2$s
          <decision id="%1$s" name="Delay"><literalExpression><text>duration("P1D") * 0.5</text></literalExpression></decision>
        </definitions>
        """
            .formatted(id, selection);
    String process =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
          <process id="%1$s" isExecutable="true">
            %2$s
            <startEvent id="start"/>
            <sequenceFlow id="flow" sourceRef="start" targetRef="decide"/>
            <businessRuleTask id="decide"><extensionElements>
              <zeebe:calledDecision decisionId="%1$s" resultVariable="delay"/>
              <zeebe:ioMapping>
                <zeebe:output source="=2" target="order.net"/>
                <zeebe:output source="=order.net" target="order.gross"/>
                <zeebe:output source="=delay" target="order.delay"/>
              </zeebe:ioMapping>
            </extensionElements></businessRuleTask>
          </process>
        </definitions>
        """
            .formatted(id, selection);
    patiently(() -> api.upload("/v2/deployments", "resources", "a.dmn", decision.getBytes(UTF_8)));
    api.upload("/v2/deployments", "resources", "a.bpmn", process.getBytes(UTF_8));
  }

  private static void expect(Path home) {
    try (var skep = SkepProcess.broker(home).start()) {
      var api = new RestApi(skep.ports.rest());
      assertEquals("2 PT0S", result(api, "first"));
      assertEquals("1 PT12H", result(api, "second"));
      assertEquals("1 PT0S", result(api, "third"));
    }
  }

  private static String result(RestApi api, String processId) {
    String request =
        "{'processDefinitionId':'%s','awaitCompletion':true,'variables':{'order':{'net':1}}}"
            .formatted(processId)
            .replace('\'', '"');
    var order = patiently(() -> api.post("/v2/process-instances", request)).at("/variables/order");
    return order.get("gross").asText() + " " + order.get("delay").asText();
  }
}
