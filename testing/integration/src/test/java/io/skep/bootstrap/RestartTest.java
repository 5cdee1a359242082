package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restarts ended instances through the REST API and the command line.
@Tag("slow")
@Tag("api")
class RestartTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <message id="ordered" name="ordered"/>
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="f1" sourceRef="start" targetRef="pack"/>
          <startEvent id="byMessage"><messageEventDefinition messageRef="ordered"/></startEvent>
          <sequenceFlow id="f2" sourceRef="byMessage" targetRef="ship"/>
          <serviceTask id="pack"><extensionElements><zeebe:taskDefinition type="pack"/></extensionElements></serviceTask>
          <sequenceFlow id="f3" sourceRef="pack" targetRef="ship"/>
          <serviceTask id="ship"><extensionElements><zeebe:taskDefinition type="ship"/></extensionElements></serviceTask>
        </process>
        <process id="caller" isExecutable="true">
          <startEvent id="begin"/><sequenceFlow id="f4" sourceRef="begin" targetRef="call"/>
          <callActivity id="call"><extensionElements><zeebe:calledElement processId="order"/></extensionElements></callActivity>
        </process>
        <message id="returned" name="returned"/>
        <process id="return" isExecutable="true">
          <subProcess id="inner"><startEvent id="within"/></subProcess>
          <startEvent id="onReturn"><messageEventDefinition messageRef="returned"/></startEvent>
          <sequenceFlow id="f5" sourceRef="onReturn" targetRef="refund"/>
          <serviceTask id="refund"><extensionElements><zeebe:taskDefinition type="refund"/></extensionElements></serviceTask>
        </process>
        <process id="quick" isExecutable="true"><startEvent id="only"/></process>
      </definitions>
      """;

  /// A process whose message start event maps `net`. The placeholders are its ID and first task.
  private static final String MAPPED =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <message id="message" name="%1$s"/>
        <process id="%1$s" isExecutable="true">
          <startEvent id="byHand"/>
          <startEvent id="asked">
            <extensionElements><zeebe:ioMapping><zeebe:output source="=assert(net, net != null) * 2" target="gross"/></zeebe:ioMapping></extensionElements>
            <messageEventDefinition messageRef="message"/>
          </startEvent>
          <sequenceFlow id="f1" sourceRef="asked" targetRef="%2$s"/>
          <serviceTask id="%2$s"><extensionElements><zeebe:taskDefinition type="%2$s"/></extensionElements></serviceTask>
        </process>
      </definitions>
      """;

  private static BrokerWithCallers broker;
  private static Api api;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new BrokerWithCallers(directory);
    api = broker.as(Caller.ANYBODY);
    api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @Test
  void shouldBeginAtTheStartWithWhatItHadAndOnlyOnce() {
    String note = "x".repeat(20_000);
    String ended =
        canceled(
            "'businessId':'A-1','tags':['rush'],'variables':{'note':'%s','n':1}".formatted(note));

    JsonNode first = restart(ended, "{'variables':{'n':2}}").json();
    JsonNode repeated = restart(ended, "{}").json();
    JsonNode again = restart(ended, "{'again':true}").json();

    String key = keyOf(first);
    assertEquals("RESTARTED", first.path("status").asText());
    assertEquals(List.of("pack"), activeIn(key));
    assertEquals(Map.of("note", '"' + note + '"', "n", "2"), variablesOf(key));
    JsonNode instance = api.get("process-instances/" + key).json();
    assertEquals("A-1", instance.path("businessId").asText());
    assertEquals(
        List.of("restartOf:" + ended, "rush"),
        instance.path("tags").valueStream().map(JsonNode::asText).sorted().toList());
    assertEquals(
        List.of("ALREADY_RESTARTED", key),
        List.of(repeated.path("status").asText(), keyOf(repeated)));
    assertNotEquals(key, keyOf(again));
  }

  @Test
  void shouldBeginAtAnElementOrAtTheMessageThatBeganIt() {
    String byMessage = keyOf(api.post("messages/correlation", "{'name':'ordered'}").json());
    cancel(byMessage);

    Answer atElement =
        restart(canceled("'variables':{}"), "{'startInstructions':[{'elementId':'ship'}]}");

    assertEquals(List.of("ship"), activeIn(keyOf(atElement.json())));
    assertEquals(List.of("ship"), activeIn(keyOf(restart(byMessage, "{}").json())));
  }

  @Test
  void shouldRestartOnceForConcurrentCallsAndAfterTheRestartWasDeleted() {
    String ended = canceled("'variables':{}");

    List<JsonNode> results = restartConcurrently(api, ended);
    String key = keyOf(results.getFirst());
    cancel(key);
    delete(key);
    JsonNode later = restart(ended, "{}").json();

    assertEquals(1, results.stream().filter(each -> statusOf(each).equals("RESTARTED")).count());
    assertEquals(List.of(key), results.stream().map(RestartTest::keyOf).distinct().toList());
    assertEquals(List.of("ALREADY_RESTARTED", key), List.of(statusOf(later), keyOf(later)));
  }

  @Test
  void shouldRunANewFirstStepAndMapTheOriginalMessage() {
    deployMapped("claim", "pay");
    String ended = startedAndCanceled("claim", "{'net':4}");
    deployMapped("claim", "check");

    String key = keyOf(restart(ended, "{'processDefinitionVersion':-1}").json());

    assertEquals(List.of("check"), activeIn(key));
    assertEquals(List.of("8"), rootValues(key, "gross"));
    assertEquals(List.of(), rootValues(key, "net"));
  }

  @Test
  void shouldBeginAtTheStartEventOfTheVersionThatItWasMigratedTo() {
    deployMapped("moved", "pay");
    String ended = started("moved", "{'net':4}");
    String migration =
        "{'targetProcessDefinitionKey':'%s','mappingInstructions':[{'sourceElementId':'pay','targetElementId':'check'}]}"
            .formatted(deployMapped("moved", "check"));
    assertEquals(204, api.post("process-instances/" + ended + "/migration", migration).status());
    cancel(ended);

    assertEquals(List.of("check"), activeIn(keyOf(restart(ended, "{}").json())));
  }

  @Test
  void shouldRunAFailedMappingWithTheGivenVariables() {
    deployMapped("quote", "offer");
    String ended = startedAndCanceled("quote", "{'net':null}");
    assertEquals(List.of(), activeIn(ended));

    String key = keyOf(restart(ended, "{'variables':{'net':5}}").json());

    assertEquals(List.of("10"), rootValues(key, "gross"));
  }

  @Test
  void shouldKeepStartEventAndCorrelationKeyThroughSeveralRestarts() {
    deployMapped("case", "review");
    String ended = startedAndCanceled("case", "{'net':1}");
    String atElement = "{'startInstructions':[{'elementId':'review'}]}";

    for (String plan : List.of("{}", atElement, "{'variables':{'net':2}}", "{}")) {
      String key = keyOf(restart(ended, plan).json());
      assertEquals(List.of("review"), activeIn(key));
      assertEquals(404, correlate("case", "{}").status());
      assertRefused(409, "correlation key 'k'", restart(ended, "{'again':true}"));
      cancel(key);
      delete(ended);
      ended = key;
    }
  }

  @Test
  void shouldKeepStartEventAndCorrelationKeyInARestartByFilter() {
    deployMapped("bulk", "sort");
    String atElement = "{'startInstructions':[{'elementId':'sort'}]}";
    String ended = keyOf(restart(startedAndCanceled("bulk", "{'net':1}"), atElement).json());
    cancel(ended);

    String body = "{'filter':{'processInstanceKey':'%s'},'variables':{'net':3}}".formatted(ended);
    String key = keyOf(api.post("process-instances/restart", body).json().at("/results/0"));

    assertEquals(List.of("6"), rootValues(key, "gross"));
    assertEquals(404, correlate("bulk", "{}").status());
  }

  @Test
  void shouldKeepTheCorrelationKeyOfAnImportedInstance() {
    deployMapped("ticket", "answer");
    String body =
        "{'instances':[{'formatVersion':1,'source':'old','id':'t','process':{'id':'ticket'},'startCorrelationKey':'k','children':[{'elementId':'answer'}]}]}";
    String ended = keyOf(api.post("process-instances/import", body).json().at("/results/0"));
    cancel(ended);

    restart(ended, "{'startInstructions':[{'elementId':'answer'}]}").json();

    assertEquals(404, correlate("ticket", "{}").status());
  }

  @Test
  void shouldRestartOnceWithAUniqueBusinessIdAndACorrelationKey(@TempDir Path directory)
      throws IOException {
    try (var unique =
        new BrokerWithCallers(
            directory, "camunda.process-instance-creation.business-id-uniqueness-enabled=true")) {
      Api own = unique.as(Caller.ANYBODY);
      own.upload("deployments", "resources", Map.of("m.bpmn", MAPPED.formatted("sale", "pay")))
          .json();
      // Most of these IDs belong to another partition than the correlation key.
      for (String id : List.of("a", "b", "c", "d")) {
        String message =
            "{'name':'sale','correlationKey':'k','businessId':'%s','variables':{'net':1}}"
                .formatted(id);
        String ended = keyOf(own.post("messages/correlation", message).json());
        own.post("process-instances/" + ended + "/cancellation", "{}");

        List<JsonNode> results = restartConcurrently(own, ended);

        String key = keyOf(results.getFirst());
        assertEquals(List.of(key), results.stream().map(RestartTest::keyOf).distinct().toList());
        String duplicate = "{'processDefinitionId':'sale','businessId':'%s'}".formatted(id);
        assertRefused(409, "business ids are unique", own.post("process-instances", duplicate));
        own.post("process-instances/" + key + "/cancellation", "{}");
      }
    }
  }

  private static List<JsonNode> restartConcurrently(Api caller, String ended) {
    String path = "process-instances/" + ended + "/restart";
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<CompletableFuture<JsonNode>> calls =
          IntStream.range(0, 6)
              .mapToObj(
                  _ -> CompletableFuture.supplyAsync(() -> caller.post(path, "{}").json(), threads))
              .toList();
      return calls.stream().map(CompletableFuture::join).toList();
    }
  }

  /// Returns the process definition key.
  private static String deployMapped(String process, String task) {
    return api.upload(
            "deployments", "resources", Map.of(process + ".bpmn", MAPPED.formatted(process, task)))
        .json()
        .at("/deployments/0/processDefinition/processDefinitionKey")
        .asText();
  }

  private static Answer correlate(String process, String variables) {
    return api.post(
        "messages/correlation",
        "{'name':'%s','correlationKey':'k','variables':%s}".formatted(process, variables));
  }

  private static String started(String process, String variables) {
    return keyOf(correlate(process, variables).json());
  }

  private static String startedAndCanceled(String process, String variables) {
    String key = started(process, variables);
    cancel(key);
    return key;
  }

  private static void delete(String key) {
    Answer answer = api.post("process-instances/" + key + "/deletion", "{}");
    assertEquals(2, answer.status() / 100, answer.body());
  }

  private static String statusOf(JsonNode result) {
    return result.path("status").asText();
  }

  private static List<String> rootValues(String key, String name) {
    return api
        .search("variables", "{'scopeKey':'%s','name':'%s'}".formatted(key, name))
        .items()
        .stream()
        .map(each -> each.path("value").asText())
        .toList();
  }

  @Test
  void shouldTakeTheOnlyStartEventOrAskIfTheHistoryHasNone() {
    String ofOne = importedAndCanceled("return", "refund");
    String ofTwo = importedAndCanceled("order", "ship");

    assertEquals(List.of("refund"), activeIn(keyOf(restart(ofOne, "{}").json())));
    assertRefused(409, "start, byMessage", restart(ofTwo, "{}"));
  }

  private static String importedAndCanceled(String process, String elementId) {
    String body =
        "{'instances':[{'formatVersion':1,'source':'old','id':'%1$s','process':{'id':'%1$s'},'children':[{'elementId':'%2$s'}]}]}"
            .formatted(process, elementId);
    String key = keyOf(api.post("process-instances/import", body).json().at("/results/0"));
    cancel(key);
    return key;
  }

  @Test
  void shouldRefuseWhatRunsWasCalledOrCannotBeMarked() {
    String root = keyOf(api.post("process-instances", "{'processDefinitionId':'caller'}").json());
    assertRefused(409, "cancel it first", restart(root, "{}"));
    cancel(root);
    String called =
        keyOf(
            api.search("process-instances", "{'parentProcessInstanceKey':'%s'}".formatted(root))
                .items()
                .getFirst());
    String full = canceled("'tags':['a','b','c','d','e','f','g','h','i','j']");

    assertRefused(400, "restart instance '%s'".formatted(root), restart(called, "{}"));
    assertRefused(400, "nowhere", restart(root, "{'startInstructions':[{'elementId':'nowhere'}]}"));
    assertRefused(404, "version", restart(root, "{'processDefinitionVersion':9}"));
    assertRefused(409, "has 10 tags", restart(full, "{}"));
    assertEquals(List.of("pack"), activeIn(keyOf(restart(full, "{'again':true}").json())));
  }

  @Test
  void shouldCopyTheValuesThatAreMaskedForTheCaller() {
    String ended = canceled("'variables':{'email':'ada@example.com'}");
    Api masked =
        broker.as(
            new Caller("ada", Set.of(Role.OPERATE), List.of()),
            new MaskedVariables(List.of("email")));

    Answer answer =
        masked.post(
            "process-instances/" + ended + "/restart", "{'variables':{'email':'[masked]'}}");

    assertEquals(Map.of("email", "\"ada@example.com\""), variablesOf(keyOf(answer.json())));
  }

  @Test
  void shouldKeepEndedInstancesFromWorkers() {
    String path = "process-instances/%s/restart".formatted(canceled("'variables':{}"));
    Function<Set<Role>, Integer> status =
        roles -> broker.as(new Caller("bob", roles, List.of())).post(path, "{}").status();

    assertEquals(403, status.apply(Set.of(Role.WORK)));
    assertEquals(200, status.apply(Set.of(Role.OPERATE)));
  }

  @Test
  void shouldRestartManyOnceEachThoughTheNewOnesEndAtOnce() {
    for (int i = 0; i < 20; i++)
      api.post("process-instances", "{'processDefinitionId':'quick'}").json();

    String unconfirmed = api.skep("instance", "restart", "--process", "quick");
    String done =
        api.skep("instance", "restart", "--process", "quick", "--yes", "--set", "round=2");
    String repeated = api.skep("instance", "restart", "--process", "quick", "--yes");
    api.post("process-instances/restart", "{'filter':{'processDefinitionId':'quick'}}").json();

    assertTrue(unconfirmed.startsWith("2\nRestart 20 instances?"), unconfirmed);
    assertTrue(done.startsWith("0\n"), done);
    assertTrue(repeated.startsWith("0\n"), repeated);
    assertEquals(
        40, api.search("process-instances", "{'processDefinitionId':'quick'}").items().size());
    assertEquals(20, api.search("variables", "{'name':'round'}").items().size());
  }

  private static void assertRefused(int status, String part, Answer answer) {
    assertEquals(status, answer.status(), answer.body());
    assertTrue(answer.body().contains(part), answer.body());
  }

  private static Answer restart(String key, String body) {
    return api.post("process-instances/" + key + "/restart", body);
  }

  private static String canceled(String fields) {
    String key =
        keyOf(
            api.post("process-instances", "{'processDefinitionId':'order',%s}".formatted(fields))
                .json());
    cancel(key);
    return key;
  }

  private static void cancel(String key) {
    assertEquals(204, api.post("process-instances/" + key + "/cancellation", "{}").status());
  }

  private static String keyOf(JsonNode answer) {
    return answer.get("processInstanceKey").asText();
  }

  private static List<String> activeIn(String key) {
    return api.search("jobs", "{'processInstanceKey':'%s'}".formatted(key)).items().stream()
        .map(job -> job.path("elementId").asText())
        .toList();
  }

  private static Map<String, String> variablesOf(String key) {
    String filter = "{'filter':{'processInstanceKey':'%s'}}".formatted(key);
    return api.post("variables/search?truncateValues=false", filter).items().stream()
        .collect(
            Collectors.toMap(
                each -> each.path("name").asText(), each -> each.path("value").asText()));
  }
}
