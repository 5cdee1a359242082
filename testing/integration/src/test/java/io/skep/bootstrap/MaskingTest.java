package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.access.caller.MaskGuard.Overwrite;
import io.skep.domain.access.caller.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a caller learns of variables that are masked.
@Tag("slow")
@Tag("access")
class MaskingTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="first"/>
          <userTask id="first"><extensionElements><zeebe:userTask/></extensionElements></userTask>
          <sequenceFlow id="next" sourceRef="first" targetRef="second"/>
          <userTask id="second"><extensionElements><zeebe:userTask/></extensionElements></userTask>
        </process>
      </definitions>
      """;

  private static BrokerWithCallers broker;
  private static Api admin;
  private static Api operator;
  private static String instance;
  private static String completed;
  private static String open;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new BrokerWithCallers(directory);
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    var caller = new Caller("ada", Set.of(Role.OPERATE), List.of());
    operator = broker.as(caller, new MaskedVariables(List.of("email", "*Iban")));
    admin.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
    instance = create();
    completed = openTask(instance);
    done(
        admin.post(
            "tasks/" + completed + "/completion",
            "{'variables':{'email':'secret-new','amount':2}}"));
    open = openTask(instance);
  }

  private static String create() {
    String variables =
        "{'email':'secret-old','payerIban':{'code':'secret-%s'},'amount':1}"
            .formatted("9".repeat(9_000));
    return admin
        .post(
            "process-instances",
            "{'processDefinitionId':'order','variables':%s}".formatted(variables))
        .json()
        .path("processInstanceKey")
        .asText();
  }

  private static String openTask(String instance) {
    String filter = "{'processInstanceKey':'%s','state':'CREATED'}".formatted(instance);
    return admin.search("user-tasks", filter).items().getFirst().path("userTaskKey").asText();
  }

  private static void done(Answer answer) {
    assertEquals(204, answer.status(), answer::body);
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @Test
  void shouldShowTheMaskWhereverAnAdministratorSeesTheValue() {
    String email =
        admin
            .search("variables", "{'name':'email','processInstanceKey':'%s'}".formatted(instance))
            .items()
            .getFirst()
            .path("variableKey")
            .asText();
    for (String call :
        List.of(
            "POST variables/search",
            "POST variables/search?truncateValues=false",
            "GET variables/" + email,
            "POST variable-values/search",
            "POST causes/search",
            "POST user-tasks/%s/variables/search".formatted(open),
            "POST user-tasks/%s/effective-variables/search".formatted(open),
            "GET tasks/" + completed,
            "POST /v1/variables/search",
            "GET /v1/variables/" + email,
            "POST /v1/tasks/%s/variables/search".formatted(open),
            "POST /v1/tasks/%s/variables/search".formatted(completed))) {
      assertTrue(text(admin, call).contains("secret-"), call);
      String shown = text(operator, call);
      assertFalse(shown.contains("secret-"), call);
      assertTrue(shown.contains(MaskedVariables.MASK), call);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<callActivity id='t'><extensionElements><zeebe:calledElement processId='=email'/></extensionElements></callActivity>",
        "<businessRuleTask id='t'><extensionElements><zeebe:calledDecision decisionId='=email' resultVariable='r'/></extensionElements></businessRuleTask>",
        "<endEvent id='t'><errorEventDefinition errorRef='error'/></endEvent>"
      })
  void shouldMaskAMessageThatNamesWhatWasComputedFromAMaskedVariable(
      String element, @TempDir Path directory) throws IOException {
    try (var own = new BrokerWithCallers(directory)) {
      // given
      Api root = own.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
      var caller = new Caller("ada", Set.of(Role.OPERATE), List.of());
      Api masked = own.as(caller, new MaskedVariables(List.of("email")));
      String model =
          MODEL.substring(0, MODEL.indexOf("<userTask")).replace("first", "t")
              + element
              + "</process><error id='error' errorCode='=email'/></definitions>";
      root.upload("deployments", "resources", Map.of("order.bpmn", model)).json();

      // when
      root.post(
              "process-instances", "{'processDefinitionId':'order','variables':{'email':'secret'}}")
          .json();

      // then
      assertTrue(text(root, "POST incidents/search").contains("secret"));
      String shown = text(masked, "POST incidents/search");
      assertFalse(shown.contains("secret"), shown);
      assertTrue(shown.contains(MaskedVariables.MASKED_MESSAGE), shown);
    }
  }

  private static String text(Api api, String call) {
    String[] words = call.split(" ", -1);
    return (words[0].equals("GET") ? api.get(words[1]) : api.post(words[1], "{}"))
        .json()
        .toString();
  }

  @Test
  void shouldNotLeakMaskedValuesThroughFiltersOrSorting() {
    for (List<String> search :
        List.of(
            List.of("variables", "{'value':{'$like':'*secret*'}}"),
            List.of("variables", "{'isTruncated':true}"),
            List.of("variables", "{'value':{'$containsIgnoreCase':'SECRET'}}"),
            List.of("process-instances", "{'variableValue':{'$containsIgnoreCase':'SECRET'}}"),
            List.of("process-instances", "{'variableValue':{'$inIgnoreCase':['SECRET-NEW']}}"),
            List.of("variable-values", "{'value':{'$like':'*secret*'}}"),
            List.of("process-instances", "{'variables':[{'name':'email','value':'secret-new'}]}"),
            List.of("process-instances", "{'variables':[{'name':'email','value':{'$neq':'x'}}]}"),
            List.of(
                "user-tasks",
                "{'processInstanceVariables':[{'name':'email','value':'secret-new'}]}"))) {
      assertFalse(admin.search(search.get(0), search.get(1)).items().isEmpty(), search::toString);
      assertEquals(
          List.of(), operator.search(search.get(0), search.get(1)).items(), search::toString);
    }
    String sorted =
        "{'filter':{'processInstanceKey':'%s'},'sort':[{'field':'value'}]}".formatted(instance);
    assertEquals(
        List.of("amount"),
        operator.post("variables/search", sorted).json().findValuesAsText("name"));
    String byOther =
        "{'processInstanceKey':'%s','variables':[{'name':'amount','value':'2'}]}"
            .formatted(instance);
    assertEquals(1, operator.search("process-instances", byOther).items().size());
  }

  @Test
  void shouldMaskEveryPartOfACauseAndRefuseFiltersOnThem() {
    // given
    String own = create();
    String exported = admin.get("process-instances/%s/export".formatted(own)).body();
    admin.post("process-instances/import", "{'instances':[%s]}".formatted(exported)).json();
    done(
        admin.post(
            "process-instances/%s/modification".formatted(own),
            "{'activateInstructions':[{'elementId':'second','variableInstructions':[{'variables':{'email':'secret-x','amount':7}}]}]}"));

    // when
    String search = "causes/search";
    String filter =
        "{'filter':{'$or':[{'processInstanceKey':'%s'},{'type':'IMPORT'}]},'sort':[{'field':'type'}]}"
            .formatted(own);
    String shown = operator.post(search, filter).json().path("items").toString().replace("\"", "");

    // then
    String real = admin.post(search, filter).json().toString();
    assertTrue(
        real.contains("secret-x") && real.contains("asOf") && !real.contains("isHidden"), real);
    assertFalse(shown.contains("secret-") || shown.contains("asOf"), shown);
    for (String part :
        List.of(
            "variables:{email:[masked],payerIban:[masked],amount:1}",
            "variables:{email:[masked],amount:7}",
            "importedInstance:{isHidden:true}")) assertTrue(shown.contains(part), shown);
    for (String field : List.of("variables", "storedVariables", "details", "importedInstance"))
      assertEquals(
          400,
          operator.post(search, "{'filter':{'%s':{'$like':'*secret*'}}}".formatted(field)).status(),
          field);
  }

  @Test
  void shouldKeepAValueWhoseMaskAFormSendsBack() {
    for (String route : List.of("tasks", "user-tasks")) {
      // given
      String own = create();

      // when
      done(
          operator.post(
              "%s/%s/completion".formatted(route, openTask(own)),
              "{'variables':{'email':'[masked]','payerIban':'DE02','note':'[masked]'}}"));

      // then
      String filter = "{'filter':{'scopeKey':'%s'},'sort':[{'field':'name'}]}".formatted(own);
      assertEquals(
          List.of("1", "\"secret-old\"", "\"DE02\""),
          admin.post("variables/search", filter).json().findValuesAsText("value"));
    }
  }

  private static List<String> values(String instance) {
    String filter = "{'filter':{'scopeKey':'%s'},'sort':[{'field':'name'}]}".formatted(instance);
    return admin.post("variables/search", filter).json().findValuesAsText("value");
  }

  private static String create(String variables) {
    return admin
        .post(
            "process-instances",
            "{'processDefinitionId':'order','variables':%s}".formatted(variables))
        .json()
        .path("processInstanceKey")
        .asText();
  }

  @Test
  void shouldNotStoreTheMaskByAModificationWithAReference() {
    // given
    String own = create("{'email':'kept'}");

    // when
    done(
        operator.post(
            "process-instances/%s/modification".formatted(own),
            "{'operationReference':7,'activateInstructions':[{'elementId':'second','variableInstructions':[{'variables':{'email':'[masked]','note':1}}]}]}"));

    // then
    assertEquals(List.of("\"kept\"", "1"), values(own));
  }

  @Test
  void shouldSetMembersOfAMaskedValueAndKeepTheOthers() {
    // given
    String own =
        create("{'email':'text','payerIban':{'bank':{'city':'Bern'},'code':1,'old':[1,{'a':2}]}}");
    String completion = "tasks/%s/completion".formatted(openTask(own));
    String update = "{'memberUpdates':[{'path':[%s],'value':3}]}";
    assertEquals(409, operator.post(completion, update.formatted("'email','x'")).status());
    assertEquals(
        409, operator.post(completion, update.formatted("'payerIban','old','2'")).status());
    assertEquals(400, operator.post(completion, update.formatted("'payerIban'")).status());

    // when
    done(
        operator.post(
            completion,
            "{'variables':{'note':1},'memberUpdates':[{'path':['payerIban','bank','name'],'value':'B'},"
                + "{'path':['payerIban','old','1','b'],'value':null},{'path':['zIban','a'],'value':[1]}]}"));

    // then
    assertEquals(
        List.of(
            "\"text\"",
            "1",
            "{\"bank\":{\"city\":\"Bern\",\"name\":\"B\"},\"code\":1,\"old\":[1,{\"a\":2,\"b\":null}]}",
            "{\"a\":[1]}"),
        values(own));
  }

  private static Api clerk(Overwrite overwrite) {
    var caller = new Caller("clerk-" + overwrite, Set.of(Role.OPERATE), List.of());
    return broker.as(caller, new MaskGuard(new MaskedVariables(List.of("email")), overwrite));
  }

  @Test
  void shouldIgnoreWhatAnotherFormMakesOfAMask() {
    String own = create("{'email':'kept'}");
    Api clerk = clerk(Overwrite.IGNORE);

    done(
        clerk.post(
            "user-tasks/%s/completion".formatted(openTask(own)),
            "{'variables':{'email':null,'note':1}}"));

    assertEquals(List.of("\"kept\"", "1"), values(own));
    assertEquals("IGNORE", clerk.get("personal-data/masks").json().path("overwrite").asText());
  }

  @Test
  void shouldRejectOverwritingByEachKindOfRoute() {
    String own = create("{'email':{'home':'kept'}}");
    String task = openTask(own);
    Api clerk = clerk(Overwrite.REJECT);
    done(admin.post("user-tasks/%s/assignment".formatted(task), "{'assignee':'clerk-REJECT'}"));
    String variables = "{'variables':{'email':null}}";

    for (Answer answer :
        List.of(
            clerk.post("user-tasks/%s/completion".formatted(task), variables),
            clerk.post("tasks/%s/completion".formatted(task), variables),
            clerk.post(
                "tasks/%s/completion".formatted(task),
                "{'memberUpdates':[{'path':['email','home'],'value':1}]}"),
            clerk.post(
                "/v1/tasks/%s/variables".formatted(task),
                "{'variables':[{'name':'email','value':'null'}]}"),
            clerk.post("signals/broadcast", "{'signalName':'s','variables':{'email':null}}"))) {
      assertEquals(403, answer.status(), answer::toString);
      assertTrue(answer.body().contains("which is masked for the caller"), answer::toString);
    }
    assertEquals(List.of("{\"home\":\"kept\"}"), values(own));
  }

  @Test
  void shouldRefuseWhatWouldShowValuesPastTheirMasks() {
    String expression = "{'expression':'=email','scopeKey':'%s'}".formatted(instance);

    assertTrue(admin.post("expression/evaluation", expression).body().contains("secret-new"));
    Answer refusal = operator.post("expression/evaluation", expression);
    assertEquals(403, refusal.status());
    assertTrue(refusal.body().contains("REVEAL on PERSONAL_DATA"), refusal::body);
  }

  @Test
  void shouldFindWhatToEraseByAMaskedValue() {
    String filter = "{'filter':{'variables':[{'name':'email','value':'secret-new'}]}}";

    assertEquals(
        1,
        operator
            .post("process-instances/erasure/dry-run", filter)
            .json()
            .path("runningInstances")
            .asInt());
  }
}
