package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The MCP servers of a broker with three partitions. JSON has ' for ".
@Timeout(300)
@SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
@Tag("slow")
@Tag("api")
class McpTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
          targetNamespace="test">
        <process id="%s" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="step"/>%s
        </process>
      </definitions>
      """;
  private static final String TASK =
      "<userTask id='step'><extensionElements><zeebe:userTask/></extensionElements></userTask>";
  private static final String JOB =
      "<serviceTask id='step'><extensionElements><zeebe:taskDefinition type='%s'/></extensionElements></serviceTask>";

  @TempDir static Path directory;
  private static BrokerWithCallers broker;
  private static Api admin;

  @BeforeAll
  @Timeout(300)
  static void start() throws Exception {
    broker = new BrokerWithCallers(directory, "camunda.mcp.enabled=true");
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    Map<String, String> files =
        Map.of(
            "a.bpmn", MODEL.formatted("approve", TASK),
            "b.bpmn", MODEL.formatted("pay", JOB.formatted("pay &amp; book")),
            "c.bpmn", MODEL.formatted("fail", JOB.formatted("fail")),
            // As JavaScript clients name a file that has no name.
            "blob", MODEL.formatted("quick", "<endEvent id='step'/>"));
    admin.upload("deployments", "resources", files).json();
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static JsonNode ask(Api api, String method, String parameters) {
    return api.mcp(
            "{'jsonrpc':'2.0','id':1,'method':'%s','params':%s}".formatted(method, parameters))
        .json()
        .get("result");
  }

  private static String text(Api api, String tool, String arguments, boolean isError) {
    JsonNode result =
        ask(api, "tools/call", "{'name':'%s','arguments':%s}".formatted(tool, arguments));
    assertEquals(isError, result.path("isError").asBoolean(), result::toString);
    return result.at("/content/0/text").asText();
  }

  private static JsonNode call(Api api, String tool, String arguments, Object... values) {
    return new Answer(tool, 200, text(api, tool, arguments.formatted(values), false)).json();
  }

  private static JsonNode refusal(Api api, String tool, String arguments, Object... values) {
    return new Answer(tool, 200, text(api, tool, arguments.formatted(values), true)).json();
  }

  private static String create(String process, String variables) {
    return call(
            admin,
            "createProcessInstance",
            "{'processDefinitionId':'%s','variables':%s}",
            process,
            variables)
        .get("processInstanceKey")
        .asText();
  }

  /// The key of the first hit among the things of an instance.
  private static String keyOf(String tool, String instance, String key) {
    return call(admin, tool, "{'filter':{'processInstanceKey':'%s'}}", instance)
        .at("/items/0/" + key)
        .asText();
  }

  @Test
  void shouldOfferTheToolsOfTheManualAndMarkThoseThatChangeSomething() throws Exception {
    JsonNode greeting =
        ask(
            admin,
            "initialize",
            "{'protocolVersion':'2025-11-25','capabilities':{},'clientInfo':{'name':'a','version':'1'}}");
    JsonNode tools = ask(admin, "tools/list", "{}").get("tools");

    assertEquals("2025-11-25", greeting.get("protocolVersion").asText());
    String manual = Files.readString(Path.of("../../docs/develop/mcp.md"));
    var changing = new HashSet<String>();
    for (JsonNode tool : tools) {
      String name = tool.get("name").asText();
      assertTrue(manual.contains("`" + name + "`"), name);
      if (!tool.at("/annotations/readOnlyHint").asBoolean()) changing.add(name);
      else if (!tool.get("inputSchema").has("required")) call(admin, name, "{}");
    }
    assertEquals(Set.of("createProcessInstance", "resolveIncident", "assignUserTask"), changing);
  }

  @Test
  void shouldAnswerAsTheRestApiDoes() {
    String instance = create("approve", "{'total':9007199254740993}");
    String task = keyOf("searchUserTasks", instance, "userTaskKey");
    String variable = keyOf("searchVariables", instance, "variableKey");

    call(admin, "assignUserTask", "{'userTaskKey':'%s','assignee':'ada'}", task);

    JsonNode found = call(admin, "getProcessInstance", "{'processInstanceKey':%s}", instance);
    String definition = found.get("processDefinitionKey").asText();
    assertEquals(admin.get("process-instances/" + instance).json(), found);
    assertEquals(
        admin.get("process-definitions/" + definition).json(),
        call(admin, "getProcessDefinition", "{'processDefinitionKey':'%s'}", definition));
    assertEquals(
        MODEL.formatted("approve", TASK),
        text(
            admin,
            "getProcessDefinitionXml",
            "{'processDefinitionKey':%s}".formatted(definition),
            false));
    assertEquals(
        "ada", call(admin, "getUserTask", "{'userTaskKey':'%s'}", task).get("assignee").asText());
    assertEquals(
        "9007199254740993",
        call(admin, "getVariable", "{'variableKey':'%s'}", variable).get("value").asText());
    assertEquals(
        "total",
        call(admin, "searchUserTaskVariables", "{'userTaskKey':'%s'}", task)
            .at("/items/0/name")
            .asText());

    call(admin, "assignUserTask", "{'userTaskKey':'%s'}", task);
    assertTrue(admin.get("user-tasks/" + task).json().get("assignee").isNull());
  }

  @Test
  void shouldReportThatNoWorkerPollsForTheJobOfAnInstance() {
    String instance = create("pay", "{}");

    JsonNode report =
        call(admin, "getProcessInstanceWaitStates", "{'processInstanceKey':'%s'}", instance);

    assertEquals("step", report.at("/waitStates/0/elementId").asText());
    assertEquals("JOB_NOT_ACTIVATED", report.at("/reasons/0/code").asText());
    assertEquals("pay & book", report.at("/workers/0/jobType").asText());
    assertFalse(report.at("/workers/0/isAskedFor").asBoolean(true));
  }

  @Test
  void shouldGiveAJobARetryOnlyForWhoMayResolveItsIncident() {
    // given
    String instance = create("fail", "{}");
    String ofInstance = ReadSamples.ofInstance(instance);
    String job = admin.search("jobs", ofInstance).items().getFirst().get("jobKey").asText();
    assertEquals(204, admin.post("jobs/" + job + "/failure", "{'retries':0}").status());
    String incident = keyOf("searchIncidents", instance, "incidentKey");
    Api worker = broker.as(new Caller("bob", Set.of(Role.WORK, Role.LOOK), List.of()));

    // when, then
    assertEquals(
        403,
        refusal(worker, "resolveIncident", "{'incidentKey':'%s'}", incident).get("status").asInt());
    assertEquals(0, admin.search("jobs", ofInstance).items().getFirst().get("retries").asInt());
    call(admin, "resolveIncident", "{'incidentKey':'%s'}", incident);
    assertEquals(
        "RESOLVED",
        call(admin, "getIncident", "{'incidentKey':'%s'}", incident).get("state").asText());
  }

  @Test
  void shouldRetryWithCurrentInputsOnRequest() {
    // given
    String instance = create("fail", "{}");
    String ofInstance = ReadSamples.ofInstance(instance);
    String job = admin.search("jobs", ofInstance).items().getFirst().get("jobKey").asText();
    assertEquals(204, admin.post("jobs/" + job + "/failure", "{'retries':0}").status());
    String incident = keyOf("searchIncidents", instance, "incidentKey");
    String arguments = "{'incidentKey':'%s','withCurrentInputs':%s}";

    // when
    JsonNode refused = refusal(admin, "resolveIncident", arguments, incident, "'yes'");
    call(admin, "resolveIncident", arguments, incident, true);

    // then
    assertEquals(400, refused.get("status").asInt());
    String causes = admin.search("causes", ofInstance).items().toString().replace("\\", "");
    assertTrue(causes.contains("\"withCurrentInputs\":true"), causes);
    assertEquals(1, admin.search("jobs", ofInstance).items().getFirst().get("retries").asInt());
  }

  @Test
  void shouldKeepToTheCallersPermissionsAndTenants() {
    // given
    String own = create("approve", "{}");
    String other = create("pay", "{}");
    Set<String> granted = Set.of("PROCESS_DEFINITION READ_PROCESS_INSTANCE approve");
    Api eve = broker.as(new DrawnPermissions("eve", List.of(), granted).caller());
    Api red = broker.as(new Caller("red", Set.of(Role.ADMINISTER), List.of("red")));
    String key = "{'processInstanceKey':'%s'}";

    // when, then
    assertEquals(
        Set.of("approve"),
        Set.copyOf(
            call(eve, "searchProcessInstances", "{}").findValuesAsText("processDefinitionId")));
    assertFalse(call(eve, "getProcessInstanceWaitStates", key, own).has("workers"));
    assertEquals(
        403, refusal(eve, "getProcessInstanceWaitStates", key, other).get("status").asInt());
    assertEquals(
        403,
        refusal(eve, "createProcessInstance", "{'processDefinitionId':'approve'}")
            .get("status")
            .asInt());
    assertEquals(404, refusal(red, "getProcessInstance", key, own).get("status").asInt());
  }

  @Test
  void shouldNameTheToolInTheAuditLog() {
    // given
    Api ada = broker.as(new Caller("ada", Set.of(Role.WORK), List.of()));

    // when
    call(ada, "createProcessInstance", "{'processDefinitionId':'quick'}");
    ada.post("process-instances", "{'processDefinitionId':'quick'}").json();

    // then
    var channels = new ArrayList<String>();
    for (JsonNode entry : admin.search("audit-logs", "{'actorId':'ada'}").items())
      channels.add(entry.get("inboundChannelType") + " " + entry.get("inboundChannelToolName"));
    assertEquals(
        List.of("\"MCP\" \"createProcessInstance\"", "null null"),
        channels.stream().sorted().toList());
  }

  @Test
  void shouldGiveWhatIsLargeInPiecesThatMakeTheWhole() {
    // given
    String value = "😀".repeat(15_000);
    var variables = new ArrayList<String>();
    for (int i = 0; i < 5; i++) variables.add("'v%d':'%s'".formatted(i, value));
    JsonNode ended =
        call(
            admin,
            "createProcessInstance",
            "{'processDefinitionId':'quick','awaitCompletion':true,'variables':{%s}}",
            String.join(",", variables));
    String instance = ended.get("processInstanceKey").asText();

    // when
    JsonNode page =
        call(admin, "searchVariables", "{'filter':{'processInstanceKey':'%s'}}", instance);
    String key = page.at("/items/0/variableKey").asText();
    String[] first =
        call(admin, "getVariable", "{'variableKey':'%s'}", key)
            .get("value")
            .asText()
            .split("\n", -1);
    String offset = first[1].replaceAll(".*offset (\\d+).*", "$1");
    JsonNode second = call(admin, "getVariable", "{'variableKey':'%s','offset':%s}", key, offset);

    // then
    assertFalse(ended.has("variables"));
    assertEquals(1, page.get("items").size());
    assertEquals(5, page.at("/page/totalItems").asInt());
    assertEquals('"' + value + '"', first[0] + second.get("value").asText());
  }

  private static JsonNode askProcesses(Api api, String method, String parameters) {
    String message =
        "{'jsonrpc':'2.0','id':1,'method':'%s','params':%s}".formatted(method, parameters);
    return api.post("/mcp/processes", message).json().get("result");
  }

  private static void deployTool(String process, String name, String purpose) {
    String start =
        """
        <endEvent id='step'/><startEvent id='asked'><extensionElements><zeebe:properties>
          <zeebe:property name='io.camunda.tool:name' value='%s'/><zeebe:property name='io.camunda.tool:purpose' value='%s'/>
        </zeebe:properties></extensionElements><messageEventDefinition messageRef='m'/></startEvent>
        """
            .formatted(name, purpose);
    String model =
        MODEL
            .formatted(process, start)
            .replace("<process", "<message id='m' name='%s'/><process".formatted(process));
    admin.upload("deployments", "resources", Map.of("a.bpmn", model)).json();
  }

  @Test
  void shouldOfferTheNewestVersionsOfProcessesAsTools() {
    // given
    deployTool("refund", "refundOrder", "Old");
    deployTool("refund", "refundOrder", "Pays back");
    deployTool("clash", "searchVariables", "Clashes");
    deployTool("blank", "no name", "Is left out");
    Api red = broker.as(new Caller("red", Set.of(Role.ADMINISTER), List.of("red")));

    // when
    var offered = new ArrayList<String>();
    for (JsonNode tool : askProcesses(admin, "tools/list", "{}").get("tools"))
      if (!tool.at("/annotations/readOnlyHint").asBoolean())
        offered.add(
            tool.get("name").asText().replaceAll("\\d+", "KEY")
                + " "
                + tool.get("description").asText());
    JsonNode started =
        askProcesses(admin, "tools/call", "{'name':'refundOrder','arguments':{'order':7}}");

    // then
    assertEquals(
        List.of("refundOrder purpose: Pays back", "searchVariables_KEY purpose: Clashes"),
        offered.stream().sorted().toList());
    String instance =
        new Answer("", 200, started.at("/content/0/text").asText())
            .json()
            .get("processInstanceKey")
            .asText();
    assertEquals("7", keyOf("searchVariables", instance, "value"));
    assertFalse(askProcesses(red, "tools/list", "{}").toString().contains("refundOrder"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "getIncident | {} | incidentKey to be a key",
        "getIncident | {'incidentKey':'1/../../users/ada'} | incidentKey to be a key",
        "searchIncidents | {'state':'ACTIVE'} | there is 'state'",
        "searchIncidents | {'filter':{'colour':'red'}} | filter.colour",
        "searchIncidents | {'page':{'limit':101}} | 1 to 100",
        "createProcessInstance | {} | there is neither"
      })
  void shouldExplainInvalidArgumentsToTheModel(String tool, String arguments, String told) {
    String detail = refusal(admin, tool, arguments).get("detail").asText();

    assertTrue(detail.contains(told), detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'jsonrpc':'2.0','method':'notifications/initialized'} | 202 | ``",
        "{'jsonrpc':'2.0','id':'a','method':'ping'} | 200 | \"id\":\"a\",\"result\":{}",
        "{'jsonrpc':'2.0','id':1,'method':'tools/list'} | 200 | getTopology",
        "{'jsonrpc':'2.0','id':1,'method':'nothing'} | 200 | -32601",
        "{'jsonrpc':'2.0','id':1,'method':'tools/call'} | 200 | -32602",
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':[]} | 200 | -32602",
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'no'}} | 200 | -32602",
        "{'jsonrpc':'2.0','id':null,'method':'ping'} | 400 | -32600",
        "[] | 400 | -32600",
        "{ | 400 | -32700"
      })
  void shouldAnswerMessagesAsTheProtocolSays(String message, int status, String told) {
    Answer answer = admin.mcp(message);

    assertEquals(status, answer.status(), answer::body);
    assertTrue(answer.body().contains(told), answer::body);
  }
}
