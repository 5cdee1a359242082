package io.skep.bootstrap;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The requests of Camunda 7's workers and of its Modeler, and the delivery of messages and signals
/// behind them, on three partitions. The test itself runs the delegates.
@Tag("slow")
@Tag("migration")
class EngineRestClientsTest {
  private static final String ROOT = "root";
  private static final String DELEGATE = "<serviceTask id='a' c:class='%s'/>";
  private static final String USER_TASK = "<userTask id='%s'/>";

  private static final String MODELER =
      "Mozilla/5.0 camunda-modeler/5.30.0 Chrome/130.0 Electron/33.0.0 Safari/537.36";

  private static BrokerWithPasswords broker;

  @BeforeAll
  static void startBroker(@TempDir Path directory) {
    broker = new BrokerWithPasswords(directory, "skep.gateway.engineRest.enabled=true");
  }

  @AfterAll
  static void stopBroker() {
    if (broker != null) broker.close();
  }

  @Test
  void shouldCheckConnectionDeployAndStartAsTheModelerDoes() {
    // given
    assertEquals(0, get("/deployment?maxResults=0").size());
    assertEquals("7.24.0", get("/version").get("version").asText());

    // when
    JsonNode deployment = deploy("drawn", USER_TASK.formatted("a"), USER_TASK.formatted("b"));
    JsonNode definition = deployment.get("deployedProcessDefinitions").iterator().next();
    String id = definition.get("id").asText();
    JsonNode instance = post("/process-definition/%s/start".formatted(id), "{'businessKey':'d'}");

    // then
    assertEquals(id, instance.get("definitionId").asText());
    assertEquals("a", taskOf(instance.get("id").asText()));
    assertEquals("drawn.bpmn", get("/process-definition/" + id).get("resource").asText());
    assertEquals(List.of(id), ids(get("/process-definition?key=drawn&latestVersion=true")));
    assertEquals(0, get("/process-definition/count?key=drawn&version=2").get("count").asInt());
    String listed = "/deployment?id=" + deployment.get("id").asText();
    assertEquals("drawn.bpmn", get(listed).at("/0/name").asText());
    assertEquals(400, send("GET /deployment?name=drawn", "").status());
    assertEquals(404, send("POST /process-definition/drawn:1:5/start", "").status());
  }

  @Test
  void shouldFailADeploymentWithTheFindings() {
    Answer answer = upload("broken.bpmn", "<definitions");

    assertEquals(400, answer.status());
    assertTrue(answer.body().matches(".*ENGINE-09005.*broken.bpmn, line 1.*"), answer::body);
  }

  @Test
  void shouldRefuseAModelWhoseScriptCannotRun() {
    String model =
        """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:c='http://camunda.org/schema/1.0/bpmn' id='d' targetNamespace='test'>
          <process id='scripted' isExecutable='true'>
            <startEvent id='s'/><sequenceFlow id='f' sourceRef='s' targetRef='a'/>
            <serviceTask id='a' c:type='external' c:topic='scripted'><extensionElements><c:inputOutput>
              <c:inputParameter name='unused'><c:script scriptFormat='javascript'>execution.setVariable("n", Math.random());</c:script></c:inputParameter>
            </c:inputOutput></extensionElements></serviceTask>
          </process>
        </definitions>""";

    Answer answer = upload("scripted.bpmn", model);

    assertEquals(400, answer.status());
    assertTrue(answer.body().matches(".*Replace it.*line 5, a: .*setVariable.*"), answer::body);
  }

  @Test
  void shouldListCountAndDeleteInstances() {
    // given
    deploy("listed", USER_TASK.formatted("a"), USER_TASK.formatted("b"));
    String first = start("listed", "l-1", "{'town':{'value':'Bern'}}");
    String second = start("listed", "l-2", "{}");
    String all = "/process-instance?processDefinitionKey=listed";
    assertEquals(List.of(second, first), ids(get(all + "&sortBy=businessKey&sortOrder=desc")));
    assertEquals(List.of(first), ids(get(all + "&variables=town_eq_Bern&activityIdIn=a")));
    assertEquals(List.of(), ids(get(all + "&activityIdIn=b")));
    assertEquals(400, send("GET " + all + "&caseInstanceId=1", "").status());

    // when
    assertEquals(
        400, send("DELETE /process-instance/%s?skipIoMappings=true".formatted(first), "").status());
    assertEquals(204, send("DELETE /process-instance/" + first, "").status());

    // then
    JsonNode count = post("/process-instance/count", "{'processDefinitionKeyIn':['listed']}");
    assertEquals(1, count.get("count").asInt());
    assertEquals(404, send("DELETE /process-instance/" + first, "").status());
    assertEquals(
        204,
        send("DELETE /process-instance/%s?failIfNotExists=false".formatted(first), "").status());
  }

  @Test
  void shouldLockOnlyTheTasksThatAFilterSelects() {
    // given
    deployExternal("filtered");
    var others = new ArrayList<String>();
    for (int i = 0; i < 4; i++)
      others.add(start("filtered", "o" + i, "{'kind':{'value':'other'}}"));
    String wanted = start("filtered", "w", "{'kind':{'value':'wanted'}}");
    String filter = ",'processVariables':{'kind':'wanted','absent':1}";

    // when
    List<String> found = instances(fetch("filtered", filter, "'maxTasks':1").json());
    var waiting =
        async(() -> fetch("filtered", filter, "'maxTasks':5,'asyncResponseTimeout':60000"));
    assertStillWaits(waiting);
    String later = start("filtered", "x", "{'kind':{'value':'wanted'}}");

    // then
    assertEquals(List.of(wanted), found);
    assertEquals(List.of(later), instances(waiting.join().json()));
    assertEquals(
        List.of(others.removeLast()),
        instances(fetch("filtered", ",'businessKey':'o3'", "'maxTasks':9").json()));
    assertEquals(
        others.stream().sorted().toList(),
        instances(fetch("filtered", "", "'maxTasks':9").json()).stream().sorted().toList());
  }

  @Test
  void shouldLockTheNewestTasksFirstIfAsked() {
    // given
    deployExternal("sorted");
    var started = new ArrayList<String>();
    for (int i = 0; i < 4; i++) {
      started.add(start("sorted", "s" + i, "{}"));
      long startedMs = System.currentTimeMillis();
      Await.within(Duration.ofMinutes(1))
          .until("a later time", () -> System.currentTimeMillis() > startedMs + 1);
    }
    String newest = "'maxTasks':3,'sorting':[{'sortBy':'createTime','sortOrder':'desc'}]";

    // when
    List<String> locked = instances(fetch("sorted", "", newest).json());

    // then
    assertEquals(started.reversed().subList(0, 3), locked);
    v2("PUT /v2/job-types/sorted/limit?tenantId=%3Cdefault%3E", "{'maxActive':9}").json();
    Answer limited = fetch("sorted", "", newest);
    assertEquals(400, limited.status());
    assertTrue(limited.body().contains("has a limit"), limited::body);
  }

  @Test
  void shouldLockTheOldestTasksOfAllPartitionsFirstAndKeepWorkingWithALimit() {
    // given
    deployExternal("oldest");
    var started = new ArrayList<String>();
    for (int i = 0; i < 7; i++) {
      started.add(start("oldest", "s" + i, "{}"));
      long startedMs = System.currentTimeMillis();
      Await.within(Duration.ofMinutes(1))
          .until("a later time", () -> System.currentTimeMillis() > startedMs + 1);
    }
    String oldest = "'maxTasks':5,'sorting':[{'sortBy':'createTime','sortOrder':'asc'}]";

    // when
    List<String> locked = instances(fetch("oldest", "", oldest).json());

    // then
    assertEquals(started.subList(0, 5), locked);
    v2("PUT /v2/job-types/oldest/limit?tenantId=%3Cdefault%3E", "{'maxActive':99}").json();
    List<String> rest =
        instances(fetch("oldest", "", oldest + ",'asyncResponseTimeout':60000").json());
    assertTrue(!rest.isEmpty() && started.subList(5, 7).containsAll(rest), rest::toString);
  }

  @Test
  void shouldSelectTasksByVersionTagAndPassThoseOfAPausedProcess() {
    // given
    String task = "<serviceTask id='a' c:type='external' c:topic='tagged'>%s</serviceTask>";
    String many =
        "<multiInstanceLoopCharacteristics><loopCardinality>100</loopCardinality></multiInstanceLoopCharacteristics>";
    deploy("halted", task.formatted(many), USER_TASK.formatted("b"));
    deploy("tagged", task.formatted(""), USER_TASK.formatted("b"));
    start("halted", "", "{}");
    String jobs = "{'filter':{'type':'tagged'},'page':{'limit':100}}";
    Await.within(Duration.ofMinutes(1))
        .until(
            "all jobs", () -> v2("POST /v2/jobs/search", jobs).json().get("items").size() == 100);
    Answer paused = v2("PUT /v2/paused-processes/halted?tenantId=%3Cdefault%3E", "");
    assertEquals(2, paused.status() / 100, paused::body);
    String id = start("tagged", "", "{}");
    String tag = ",'processDefinitionVersionTag':'%s'";

    // when
    JsonNode ofOtherTag = fetch("tagged", tag.formatted("v-other"), "'maxTasks':100").json();
    JsonNode ofAnyTag = fetch("tagged", tag.formatted("v-%"), "'maxTasks':100").json();

    // then
    assertEquals(List.of(), instances(ofOtherTag));
    assertEquals(List.of(id), instances(ofAnyTag));
  }

  @Test
  void shouldAdmitTheModelersWindowButNoWebPage() {
    // given
    JsonNode deployment = deploy("window", USER_TASK.formatted("a"), USER_TASK.formatted("b"));
    String id = deployment.get("deployedProcessDefinitions").fieldNames().next();
    String start = "POST /engine-rest/process-definition/%s/start".formatted(id);
    String browser = "Mozilla/5.0 Chrome/130.0 Safari/537.36";

    // when, then
    assertEquals(200, crossSite(start, "user-agent", MODELER));
    assertEquals(200, crossSite(start, "user-agent", MODELER, "origin", "file://"));
    assertEquals(403, crossSite(start, "user-agent", MODELER, "origin", "null"));
    assertEquals(403, crossSite(start, "user-agent", MODELER, "origin", "https://a.example"));
    assertEquals(403, crossSite(start, "user-agent", browser, "origin", "file://"));
    String renamed = MODELER.replace("camunda-modeler", "CamundaModeler");
    assertEquals(200, crossSite(start, "user-agent", renamed, "origin", "file://"));
    String otherApplication = MODELER.replace("camunda-modeler", "Viewer");
    assertEquals(403, crossSite(start, "user-agent", otherApplication));
    assertEquals(403, crossSite(start, "user-agent", otherApplication, "origin", "file://"));
    assertEquals(403, crossSite("POST /engine-rest/signal", "user-agent", MODELER));
    assertEquals(403, crossSite("POST /v2/process-instances", "user-agent", MODELER));
    assertEquals(401, broker.send(null, start, "{}", "user-agent", MODELER).status());
  }

  private static int crossSite(String call, String... headers) {
    var all = new ArrayList<>(List.of("sec-fetch-site", "cross-site"));
    all.addAll(List.of(headers));
    return broker.send(ROOT, call, "{}", all.toArray(String[]::new)).status();
  }

  @Test
  void shouldServeScalarVariablesAsData() {
    deploy("data", USER_TASK.formatted("a"), USER_TASK.formatted("b"));
    String id = start("data", "", "{'n':{'value':42},'s':{'value':'hi'},'o':{'value':[1]}}");
    String data = "GET /process-instance/" + id + "/variables/%s/data";

    assertEquals("42", send(data.formatted("n"), "").body());
    assertEquals("hi", send(data.formatted("s"), "").body());
    assertEquals(400, send(data.formatted("o"), "").status());
  }

  @Test
  void shouldLetAMessageWaitForABusyInstanceButNotForAnIdleOne() {
    // given
    deploy("paying", DELEGATE.formatted("x.Bill"), catching("message", "paying"));
    deploy("idle", USER_TASK.formatted("a"), catching("message", "idle"));
    start("idle", "i-1", "{}");
    Answer ofIdle =
        delivery("", "{'name':'idle','filter':{'businessId':'i-1'},'requestTimeout':60000");
    assertEquals(404, ofIdle.status());
    assertTrue(ofIdle.body().contains("\"NO_RECEIVER\""), ofIdle::body);

    for (String selection : List.of(",'businessKey':'p-1'", ",'all':true", "")) {
      String id = start("paying", "p-1", "{}");
      JsonNode plan = delivery("/dry-run", "{'name':'paying'").json();
      assertTrue(plan.at("/pendingInstances/0/isBusy").asBoolean(), plan::toString);

      // when
      var sent =
          async(() -> send("POST /message", "{'messageName':'paying'%s}".formatted(selection)));
      assertStillWaits(sent);
      runDelegate("x.Bill");

      // then
      assertEquals(204, sent.join().status(), sent.join()::body);
      assertEquals("last", taskOf(id));
    }
  }

  @Test
  void shouldReportWhyAMessageHasNoSingleReceiver() {
    // given
    deploy("twins", "<task id='a'/>", catching("message", "twins"));
    List<String> twins = List.of(start("twins", "t", "{}"), start("twins", "t", "{}"));
    String one = "{'name':'twins','filter':{'processInstanceKey':'%s'}".formatted(twins.getLast());

    // when
    Answer ambiguous = delivery("", "{'name':'twins'");
    Answer shared = delivery("", one);
    Answer miscounted = delivery("", "{'name':'twins','mode':'ALL','expectedCount':3");
    Answer unselective =
        send("POST /message", "{'messageName':'twins','all':true,'businessKey':''}");
    JsonNode all = delivery("", "{'name':'twins','mode':'ALL','expectedCount':2").json();

    // then
    assertTrue(ambiguous.body().contains("\"AMBIGUOUS_RECEIVER\""), ambiguous::body);
    assertTrue(shared.body().contains("\"SHARED_CORRELATION_KEY\""), shared::body);
    assertEquals(409, miscounted.status());
    assertTrue(unselective.body().contains("An empty businessKey"), unselective::body);
    assertEquals(2, all.get("messages").size());
    for (String each : twins) assertEquals("last", taskOf(each));
  }

  @Test
  void shouldNameTheReceiversInSeveralProcessesThatShareAKey() {
    // given
    deploy("shared", "<task id='a'/>", catching("message", "shared"));
    upload(
            "sharing.bpmn",
            model("shared", "<task id='a'/>", catching("message", "shared"))
                .replace("<process id='shared'", "<process id='sharing'"))
        .json();
    var waiting =
        Stream.of("shared", "shared", "sharing").map(id -> start(id, "s", "{}")).collect(toSet());

    // when
    JsonNode results = post("/message", "{'messageName':'shared','all':true,'resultEnabled':true}");

    // then
    assertEquals(3, results.size());
    assertEquals(waiting, Set.copyOf(results.findValuesAsText("processInstanceId")));
  }

  @Test
  void shouldStartAnotherProcessOnceForAMessageToSeveralInstances() {
    // given
    deploy("fanned", "<task id='a'/>", catching("message", "fanned"));
    String onMessage =
        "<startEvent id='s'><messageEventDefinition messageRef='message-fanned'/></startEvent>";
    upload(
            "watching.bpmn",
            model("fanned", USER_TASK.formatted("a"), "<task id='b'/>")
                .replace("<process id='fanned'", "<process id='watching'")
                .replace("<startEvent id='s'/>", onMessage))
        .json();
    List<String> ids = Stream.of("f1", "f2", "f2").map(key -> start("fanned", key, "{}")).toList();

    // when
    JsonNode results = post("/message", "{'messageName':'fanned','all':true,'resultEnabled':true}");

    // then
    assertEquals(Set.copyOf(ids), Set.copyOf(results.findValuesAsText("processInstanceId")));
    for (String id : ids) assertEquals("last", taskOf(id));
    assertEquals(1, get("/process-instance?processDefinitionKey=watching").size());
  }

  @Test
  void shouldLetASignalWaitForADelegateButNotForAnExternalTask() {
    // given
    deploy("alert", DELEGATE.formatted("x.Arm"), catching("signal", "alert"));
    deploy(
        "unarmed",
        "<serviceTask id='a' c:type='external' c:topic='arm'/>",
        catching("signal", "alert"));
    start("unarmed", "", "{}");
    String id = start("alert", "", "{}");
    JsonNode pending =
        v2(
                "POST /v2/signals/pending-receivers/search",
                "{'signalName':'alert','tenantId':'<default>'}")
            .json();
    assertEquals("[\"" + id + "\"]", pending.get("processInstanceKeys").toString());

    // when
    var sent = async(() -> send("POST /signal", "{'name':'alert'}"));
    assertStillWaits(sent);
    runDelegate("x.Arm");

    // then
    assertEquals(204, sent.join().status());
    assertEquals("last", taskOf(id));
  }

  @Test
  void shouldCountTheInstancesThatWereStillBusyWhenTheWaitEnded() {
    // given
    deploy("slow", DELEGATE.formatted("x.Slow"), catching("message", "slow"));
    deploy("slower", DELEGATE.formatted("x.Slow"), catching("signal", "alert"));
    List<String> ids = List.of(start("slow", "", "{}"), start("slower", "", "{}"));
    Function<String, String> busyAfter =
        call -> {
          String[] parts = call.split(" ", 2);
          var response = broker.exchange(ROOT, "POST /engine-rest" + parts[0], parts[1]);
          assertEquals(204, response.statusCode(), response::body);
          return response.headers().firstValue("Skep-Busy-Instances").orElse("none");
        };
    String message = "/message {'messageName':'slow','all':true}";

    // when
    var ofSignal = async(() -> busyAfter.apply("/signal {'name':'alert'}"));
    String ofMessage = busyAfter.apply(message);

    // then
    assertEquals(List.of("1", "1"), List.of(ofMessage, ofSignal.join()));
    for (String id : ids) assertEquals(204, send("DELETE /process-instance/" + id, "").status());
    assertEquals("none", busyAfter.apply(message));
  }

  @Test
  void shouldListFailedStepsAsJobsAndRetryThem() {
    // given
    String mapped =
        "<userTask id='b'><extensionElements><c:inputOutput><c:inputParameter name='v'>${missing}</c:inputParameter></c:inputOutput></extensionElements></userTask>";
    deploy("failing", DELEGATE.formatted("x.Fail"), mapped);
    deployExternal("outside");
    String id = start("failing", "", "{}");
    String external = start("outside", "", "{}");
    String key = fetch("x.Fail", "", "'maxTasks':1").json().at("/0/id").asText();
    String failure = "{'workerId':'w','retries':0,'errorMessage':'down','errorDetails':'at X'}";
    assertEquals(204, send("POST /external-task/%s/failure".formatted(key), failure).status());
    String jobs =
        "/job?processInstanceIds=%s,%s&sortBy=jobDueDate&sortOrder=desc".formatted(id, external);

    // when
    JsonNode failed = get(jobs + "&withException=true&noRetriesLeft=true&active=true");

    // then
    assertEquals(List.of(key), ids(failed));
    assertEquals(failed, get(jobs));
    assertEquals(failed.get(0), get("/job/" + key));
    assertEquals("down", failed.at("/0/exceptionMessage").asText());
    assertEquals("a", failed.at("/0/failedActivityId").asText());
    assertTrue(failed.at("/0/processDefinitionId").asText().startsWith("failing:1:"));
    for (String other :
        List.of("timers=true", "withRetriesLeft=true", "suspended=true", "firstResult=1"))
      assertEquals(List.of(), ids(get(jobs + "&" + other)), other);

    // when
    assertEquals(204, send("PUT /job/%s/retries".formatted(key), "{'retries':1}").status());
    runDelegate("x.Fail");

    // then
    assertEquals(404, send("GET /job/" + key, "").status());
    assertEquals(404, send("PUT /job/%s/retries".formatted(key), "{'retries':1}").status());
    JsonNode mapping = get(jobs + "&noRetriesLeft=true").get(0);
    assertEquals("b", mapping.get("failedActivityId").asText());
    assertEquals(1, post("/job/count", "{'processDefinitionKey':'failing'}").get("count").asInt());

    // when
    send("PUT /process-instance/%s/variables/missing".formatted(id), "{'value':1}");
    send("PUT /job/%s/retries".formatted(mapping.get("id").asText()), "{'retries':1}");

    // then
    assertEquals("b", taskOf(id));
    assertEquals(List.of(), ids(get(jobs)));
  }

  @Test
  void shouldLetATaskQueryWaitForTheDelegateBeforeTheTask() {
    // given
    deploy("prepared", DELEGATE.formatted("x.Prepare"), USER_TASK.formatted("b"));
    String id = start("prepared", "", "{}");

    // when
    var tasks = async(() -> send("GET /task?processInstanceId=" + id, ""));
    assertStillWaits(tasks);
    runDelegate("x.Prepare");

    // then
    assertEquals("b", tasks.join().json().at("/0/taskDefinitionKey").asText());
  }

  private static String catching(String kind, String name) {
    return "<intermediateCatchEvent id='b'><%sEventDefinition %sRef='%s-%s'/></intermediateCatchEvent>"
        .formatted(kind, kind, kind, name);
  }

  private static void deployExternal(String id) {
    deploy(
        id,
        "<serviceTask id='a' c:type='external' c:topic='%s'/>".formatted(id),
        USER_TASK.formatted("b"));
  }

  /// Deploys a Camunda 7 model with the elements `a` and `b`, and then the user task `last`.
  private static JsonNode deploy(String id, String a, String b) {
    return upload(id + ".bpmn", model(id, a, b)).json();
  }

  private static String model(String id, String a, String b) {
    String signal = b.contains("signal-") ? "<signal id='signal-alert' name='alert'/>" : "";
    return """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:c='http://camunda.org/schema/1.0/bpmn' id='d' targetNamespace='test'>
          <message id='message-%s' name='%s'/>%s
          <process id='%s' isExecutable='true' c:historyTimeToLive='1' c:versionTag='v-1'>
            <startEvent id='s'/>%s%s<userTask id='last'/>
            <sequenceFlow id='f1' sourceRef='s' targetRef='a'/><sequenceFlow id='f2' sourceRef='a' targetRef='b'/>
            <sequenceFlow id='f3' sourceRef='b' targetRef='last'/>
          </process>
        </definitions>"""
        .formatted(id, id, signal, id, a, b);
  }

  private static Answer upload(String name, String content) {
    String part = "--part\r\ncontent-disposition: form-data; name='%s'%s\r\n\r\n%s\r\n";
    String form =
        part.formatted("deployment-name", "", "test")
            + part.formatted("deployment-source", "", "Camunda Modeler")
            + part.formatted("enable-duplicate-filtering", "", "true")
            + part.formatted(name, "; filename='" + name + "'", content)
            + "--part--\r\n";
    return broker.send(
        ROOT,
        "POST /engine-rest/deployment/create",
        form,
        "content-type",
        "multipart/form-data; boundary=part",
        "user-agent",
        MODELER,
        "sec-fetch-site",
        "cross-site");
  }

  private static String start(String process, String businessKey, String variables) {
    String body = "{'businessKey':'%s','variables':%s}".formatted(businessKey, variables);
    return post("/process-definition/key/%s/start".formatted(process), body).get("id").asText();
  }

  private static Answer fetch(String topic, String filter, String options) {
    return send(
        "POST /external-task/fetchAndLock",
        "{'workerId':'w',%s,'topics':[{'topicName':'%s','lockDuration':600000%s}]}"
            .formatted(options, topic, filter));
  }

  private static void runDelegate(String type) {
    String job = fetch(type, "", "'maxTasks':1").json().at("/0/id").asText();
    assertEquals(
        204, send("POST /external-task/%s/complete".formatted(job), "{'workerId':'w'}").status());
  }

  private static String taskOf(String instance) {
    return get("/task?processInstanceId=" + instance).at("/0/taskDefinitionKey").asText();
  }

  private static <T> CompletableFuture<T> async(Supplier<T> call) {
    return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
  }

  private static void assertStillWaits(CompletableFuture<Answer> call) {
    assertThrows(TimeoutException.class, () -> call.get(300, TimeUnit.MILLISECONDS));
  }

  private static List<String> ids(JsonNode list) {
    return list.valueStream().map(each -> each.get("id").asText()).toList();
  }

  private static List<String> instances(JsonNode tasks) {
    return tasks.valueStream().map(each -> each.get("processInstanceId").asText()).toList();
  }

  /// @param body an object that is still open
  private static Answer delivery(String suffix, String body) {
    return v2("POST /v2/messages/delivery" + suffix, body + ",'tenantId':'<default>'}");
  }

  private static Answer v2(String call, String body) {
    return broker.send(ROOT, call, body);
  }

  private static Answer send(String call, String body) {
    return v2(call.replace(" /", " /engine-rest/"), body);
  }

  private static JsonNode get(String path) {
    return send("GET " + path, "").json();
  }

  private static JsonNode post(String path, String body) {
    return send("POST " + path, body).json();
  }
}
