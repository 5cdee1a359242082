package io.skep.bootstrap;

import static io.skep.bootstrap.PersonalDataInputs.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// A comparison of versions has the same figures wherever the ended instances are stored.
@Tag("slow")
@Tag("history")
class StoredComparisonTest {
  private static final String JOB =
      "<serviceTask id='task'><extensionElements><zeebe:taskDefinition type='=type'/></extensionElements></serviceTask>";
  private static final String CALL =
      "<callActivity id='task'><extensionElements><zeebe:calledElement processId='called'/></extensionElements></callActivity>";

  /// Instances are packed each time that the log has grown by 16,384 records.
  private static final String MANY_RECORDS =
      "<task id='task'><multiInstanceLoopCharacteristics isSequential='true'><extensionElements><zeebe:loopCharacteristics inputCollection='=for i in 1..5000 return i'/></extensionElements></multiInstanceLoopCharacteristics></task>";

  /// Enough instances of each version of the process `pay` for verdicts.
  private static final int PAIRS = 16;

  /// The process instances that [#run] ends, with the called one.
  private static final int ENDED = 8 + 2 * PAIRS;

  /// By version: instances, running, completed, canceled, with incidents and migrated, then the
  /// incident types and the end events. The last line is a verdict.
  private static final List<String> FIGURES =
      List.of(
          "1: 3 1 1 1 0 0 [] [end1 1]",
          "2: 5 1 2 2 4 3 [EXTRACT_VALUE_ERROR 3, JOB_NO_RETRIES 1] [end1 1, end2 1]",
          "3: 1 0 0 1 1 0 [EXTRACT_VALUE_ERROR 1] []",
          "Version 2 has a higher share at task");

  @TempDir Path directory;
  private Api api;

  @Test
  void shouldCountInstancesInBlocks() throws Exception {
    try (var broker = new BrokerWithCallers(ClusterSpec.in(directory).partitions(1), null)) {
      // given
      api = broker.as(PersonalDataInputs.ADMIN);
      run();
      assertEquals(FIGURES, figures());
      JsonNode ofRuns = compare(2);

      // when
      deploy("filler", MANY_RECORDS, "end");
      post("process-instances", "{'processDefinitionId':'filler'}");
      try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + historyFile())) {
        String packed = "SELECT sum(instances) FROM block";
        PATIENTLY.until("packed instances", () -> number(file, packed) >= ENDED);
      }

      // then
      assertEquals(FIGURES, figures());
      assertEquals(ofRuns, compare(2));
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "skep.postgres.url", matches = ".+")
  void shouldCountInstancesInPostgres() throws Exception {
    String schema = "comparison_" + Long.toHexString(System.nanoTime());
    String url = BrokerWithCallers.POSTGRES + "&currentSchema=" + schema;
    try (Connection postgres = DriverManager.getConnection(url);
        Statement statement = postgres.createStatement()) {
      statement.execute("CREATE SCHEMA " + schema);
      try (var broker = new BrokerWithCallers(ClusterSpec.in(directory).inMemory(), url)) {
        // given
        api = broker.as(PersonalDataInputs.ADMIN);
        run();

        // when they move, then
        PATIENTLY.until(
            "archived instances",
            () -> {
              assertEquals(FIGURES, figures());
              return number(postgres, "SELECT count(*) FROM process_instance") == ENDED;
            });
        assertEquals(FIGURES, figures());
      }
    }
  }

  private void run() {
    deploy("called", JOB, "end");
    String first = deploy("order", JOB, "end1");
    deploy("order", JOB, "end2");
    deploy("order", CALL, "end3");

    completeJobOf(start(1, "{'type':'work'}"));
    change(start(1, "{'type':'work'}"), "cancellation", "{}");
    start(1, "{'type':'waiting'}");

    completeJobOf(start(2, "{'type':'work'}"));
    String failed = start(2, "{'type':'work'}");
    post("jobs/%s/failure".formatted(jobOf(failed)), "{'retries':0}");
    change(failed, "cancellation", "{}");
    String plan =
        "{'targetProcessDefinitionKey':'%s','mappingInstructions':[{'sourceElementId':'task','targetElementId':'task'}]}"
            .formatted(first);
    List<String> migrated = List.of(start(2, "{}"), start(2, "{}"), start(2, "{}"));
    for (String key : migrated) change(key, "migration", plan);
    completeJobOf(repaired(migrated.get(0)));
    change(migrated.get(1), "cancellation", "{}");

    change(start(3, "{}"), "cancellation", "{}");
    runSideBySide();
  }

  private void runSideBySide() {
    deploy("pay", JOB, "end1");
    deploy("pay", JOB, "end2");
    for (int i = 0; i < PAIRS; i++) {
      completeJobOf(start("pay", 1, "{'type':'work'}"));
      completeJobOf(repaired(start("pay", 2, "{}")));
    }
  }

  private String deploy(String id, String task, String end) {
    String model =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
          <process id="%s" isExecutable="true">
            <startEvent id="start"/><sequenceFlow id="in" sourceRef="start" targetRef="task"/>
            %s
            <sequenceFlow id="out" sourceRef="task" targetRef="%3$s"/><endEvent id="%3$s"/>
          </process>
        </definitions>
        """
            .formatted(id, task, end);
    var files = Map.of(id + ".bpmn", model);
    JsonNode deployed = api.upload("deployments", "resources", files).json();
    return deployed.at("/deployments/0/processDefinition/processDefinitionKey").asText();
  }

  private String start(int version, String variables) {
    return start("order", version, variables);
  }

  private String start(String id, int version, String variables) {
    String body =
        "{'processDefinitionId':'%s','processDefinitionVersion':%d,'variables':%s}"
            .formatted(id, version, variables);
    return post("process-instances", body).get("processInstanceKey").asText();
  }

  private String repaired(String instance) {
    api.put("element-instances/%s/variables".formatted(instance), "{'variables':{'type':'work'}}")
        .json();
    String its = "{'processInstanceKey':'%s'}".formatted(instance);
    JsonNode incident = api.search("incidents", its).items().getFirst();
    post("incidents/%s/resolution".formatted(incident.get("incidentKey").asText()), "{}");
    return instance;
  }

  private String jobOf(String instance) {
    String its = "{'processInstanceKey':'%s'}".formatted(instance);
    return api.search("jobs", its).items().getFirst().get("jobKey").asText();
  }

  private void completeJobOf(String instance) {
    post("jobs/%s/completion".formatted(jobOf(instance)), "{}");
  }

  private void change(String instance, String change, String body) {
    post("process-instances/%s/%s".formatted(instance, change), body);
  }

  private JsonNode post(String path, String body) {
    return api.post(path, body).json();
  }

  private JsonNode compare(int candidate) {
    String query = "baselineVersion=1&since=2000-01-01T00:00:00Z&candidateVersion=" + candidate;
    return api.get("rollouts/order/comparison?" + query).json();
  }

  private List<String> figures() {
    JsonNode second = compare(2);
    return List.of(
        text(second.get("baseline")),
        text(second.get("candidate")),
        text(compare(3).get("candidate")),
        api.get("rollouts/pay/comparison")
            .json()
            .at("/measures/0/text")
            .asText()
            .replaceAll(":.*", ""));
  }

  private static String text(JsonNode side) {
    var text = new StringBuilder(side.get("version") + ":");
    for (String name :
        List.of("instances", "running", "completed", "canceled", "withIncidents", "migrated"))
      text.append(' ').append(side.get(name));
    return "%s %s %s"
        .formatted(
            text,
            counts(side.get("incidentTypes"), "errorType"),
            counts(side.get("endEvents"), "elementId"));
  }

  private static List<String> counts(JsonNode items, String name) {
    return items
        .valueStream()
        .map(each -> each.get(name).asText() + " " + each.get("instances"))
        .sorted()
        .toList();
  }

  private Path historyFile() throws IOException {
    try (var files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith("partition-1.db"))
          .findAny()
          .orElseThrow();
    }
  }

  private static long number(Connection database, String query) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      return result.next() ? result.getLong(1) : 0;
    }
  }
}
