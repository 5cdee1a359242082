package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.mover.MoveOptions.Flag;
import io.skep.mover.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the drawn models of [Camunda8MoveTest] do not have: versions, forms, decisions, buffered
/// messages, migrations and suspension.
@Tag("slow")
@Tag("migration")
class Camunda8ExamplesTest {
  private static final String ORDER =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <message id="placed" name="placed"/>
        <process id="order" isExecutable="true">
          <startEvent id="start"><messageEventDefinition messageRef="placed"/></startEvent>
          <sequenceFlow id="begun" sourceRef="start" targetRef="fork"/>
          <parallelGateway id="fork"/>
          <sequenceFlow id="at-once" sourceRef="fork" targetRef="join"/>
          <sequenceFlow id="to-check" sourceRef="fork" targetRef="check"/>
          <userTask id="check"><extensionElements><zeebe:userTask/><zeebe:formDefinition formId="check" bindingType="deployment"/></extensionElements></userTask>
          <sequenceFlow id="checked" sourceRef="check" targetRef="join"/>
          <sequenceFlow id="to-wait" sourceRef="fork" targetRef="wait"/>
          <intermediateCatchEvent id="wait"><timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition></intermediateCatchEvent>
          <parallelGateway id="join"/>
          <sequenceFlow id="to-rate" sourceRef="join" targetRef="rate"/>
          <businessRuleTask id="rate"><extensionElements><zeebe:calledDecision decisionId="rate" resultVariable="rate" bindingType="deployment"/></extensionElements></businessRuleTask>
        </process>
      </definitions>
      """;
  private static final String RATE =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rates" name="rates" namespace="x">
        <decision id="rate" name="rate"><variable name="rate"/><literalExpression><text>VERSION</text></literalExpression></decision>
      </definitions>
      """;
  private static final String FORM = "{\"id\":\"check\",\"components\":[],\"n\":%d}";

  @TempDir Path directory;

  private MovingBroker source;
  private MovingBroker target;

  @BeforeEach
  void start() throws IOException {
    source = new MovingBroker(directory.resolve("source"), 1, true);
    target = new MovingBroker(directory.resolve("target"), 1, false);
  }

  @AfterEach
  void stop() {
    source.close();
    target.close();
  }

  private void deploy(int version, String model) {
    source.deploy(
        Map.of(
            "order.bpmn", model + "<!-- %d -->".formatted(version),
            "rates.dmn", RATE.replace("VERSION", Integer.toString(version)),
            "check.form", FORM.formatted(version)));
  }

  private static void place(MovingBroker broker, String correlationKey, int n) {
    broker.post(
        "/messages/publication",
        "{'name':'placed','correlationKey':'%s','timeToLive':86400000,'variables':{'n':%d}}",
        correlationKey,
        n);
  }

  private static List<JsonNode> search(MovingBroker broker, String entity, String filter) {
    return broker
        .post("/" + entity + "/search", "{'filter':%s}", filter)
        .path("items")
        .valueStream()
        .toList();
  }

  private static String onlyKey(MovingBroker broker) {
    List<JsonNode> running = search(broker, "process-instances", "{'state':'ACTIVE'}");
    assertEquals(1, running.size());
    return running.getFirst().path("processInstanceKey").asText();
  }

  private Outcome move(String kind, String key, Flag... flags) throws IOException {
    Object location = kind.equals("records") ? source.records() : source.api.base();
    Outcome outcome = target.moveIn(kind, location.toString(), flags).get(key);
    assertEquals(List.of(), outcome.faults());
    return outcome;
  }

  private static String stateOf(MovingBroker broker, String key) {
    return new DrivenInstance(broker, key).look(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"records", "camunda8"})
  void shouldKeepAnInstanceWithTheFilesOfItsDeploymentAndMoveItOnce(String kind)
      throws IOException {
    deploy(1, ORDER);
    place(source, "A", 1);
    deploy(2, ORDER);
    String key = onlyKey(source);

    Outcome tried = move(kind, key, Flag.DRY_RUN);
    Outcome moved = move(kind, key);
    Outcome again = move(kind, key);

    assertEquals(Outcome.State.MAY_MOVE, tried.state());
    assertEquals(Outcome.State.ALREADY_HERE, again.state());
    assertEquals(stateOf(source, key), stateOf(target, moved.key()));
    String task = search(target, "user-tasks", "{}").getFirst().path("userTaskKey").asText();
    assertEquals(
        FORM.formatted(1), target.api.get("/user-tasks/" + task + "/form").path("schema").asText());
    target.post("/user-tasks/" + task + "/completion", "{}");
    assertEquals(
        "1", search(target, "variables", "{'name':'rate'}").getFirst().path("value").asText());
  }

  @Test
  void shouldBringTheMessageThatWaitsForTheEndOfAnInstance() throws IOException {
    deploy(1, ORDER);
    place(source, "A", 1);
    place(source, "A", 2);
    String key = onlyKey(source);

    move("records", key);
    String copy = move("records", key).key();

    assertEquals(copy, onlyKey(target));
    for (String n : List.of("1", "2")) {
      String running = onlyKey(target);
      String filter = "{'name':'n','processInstanceKey':'%s'}".formatted(running);
      assertEquals(n, search(target, "variables", filter).getFirst().path("value").asText());
      target.post("/process-instances/" + running + "/cancellation", "{}");
      if (n.equals("1"))
        MovingBroker.await(() -> search(target, "process-instances", "{}").size() > 1);
    }
    assertEquals(2, search(target, "process-instances", "{}").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"records", "camunda8"})
  void shouldMoveAnInstanceThatWasMigratedAndSuspended(String kind) throws IOException {
    deploy(1, ORDER);
    place(source, "A", 1);
    deploy(2, ORDER.replace("\"wait\"", "\"pause\""));
    String key = onlyKey(source);
    JsonNode next = search(source, "process-definitions", "{'version':2}").getFirst();
    String mapping = "{'sourceElementId':'%s','targetElementId':'%s'}";
    source.post(
        "/process-instances/" + key + "/migration",
        "{'targetProcessDefinitionKey':%s,'mappingInstructions':[%s,%s,%s]}",
        next.path("processDefinitionKey"),
        mapping.formatted("wait", "pause"),
        mapping.formatted("check", "check"),
        mapping.formatted("join", "join"));
    source.post("/process-instances/" + key + "/suspension", "{}");

    String copy = move(kind, key).key();

    assertEquals(stateOf(source, key), stateOf(target, copy));
    assertTrue(stateOf(target, copy).contains("suspended=true"));
  }

  @Test
  void shouldHoldTheSourceStillIfItCanBeSuspended() throws IOException {
    deploy(1, ORDER);
    place(source, "A", 1);
    String key = onlyKey(source);
    String before = stateOf(source, key);

    Outcome moved = move("camunda8", key, Flag.SUSPEND_SOURCE);

    assertEquals(before, stateOf(target, moved.key()));
    assertEquals("SUSPENDED", source.api.get("/process-instances/" + key).path("state").asText());
  }
}
