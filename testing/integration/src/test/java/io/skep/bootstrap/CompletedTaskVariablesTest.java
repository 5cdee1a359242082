package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A completed task keeps the variables of its completion, whatever happens to them later.
@Tag("slow")
@Tag("api")
class CompletedTaskVariablesTest {
  /// The script changes `amount` and creates `fee` in the turn of the completion.
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="%s" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="approve"/>
          <userTask id="approve"><extensionElements>%s</extensionElements></userTask>
          <sequenceFlow id="b" sourceRef="approve" targetRef="raise"/>
          <scriptTask id="raise"><extensionElements>
            <zeebe:script expression="=amount * 2" resultVariable="twice"/>
            <zeebe:ioMapping><zeebe:output source="=twice" target="amount"/><zeebe:output source="=5" target="fee"/></zeebe:ioMapping>
          </extensionElements></scriptTask>
          <sequenceFlow id="c" sourceRef="raise" targetRef="pay"/>
          <userTask id="pay"><extensionElements><zeebe:userTask/></extensionElements></userTask>
        </process>
      </definitions>
      """;

  private static final String LISTENER =
      "<zeebe:taskListeners><zeebe:taskListener eventType=\"completing\" type=\"check\"/></zeebe:taskListeners>";
  private static final Map<String, String> AT_COMPLETION =
      Map.of("amount", "250", "approved", "true", "note", "\"entered\"");

  private static BrokerWithCallers broker;
  private static Api api;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new BrokerWithCallers(directory);
    api = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    Map<String, String> models =
        Map.of(
            "plain.bpmn", MODEL.formatted("plain", "<zeebe:userTask/>"),
            "job.bpmn", MODEL.formatted("job", ""),
            "heard.bpmn", MODEL.formatted("heard", "<zeebe:userTask/>" + LISTENER));
    api.upload("deployments", "resources", models).json();
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @Test
  void shouldGiveTheValuesOfTheCompletionByEveryRoute() {
    for (String process : List.of("plain", "job")) {
      // given
      String instance = create(process, "{'amount':1,'note':'first'}");
      set(instance, "{'amount':250}");
      String task = complete(instance);

      // when
      set(instance, "{'amount':25000,'note':'later','approved':false,'added':1}");

      // then
      assertEquals(AT_COMPLETION, effective(task));
      assertEquals(
          AT_COMPLETION,
          byName(api.post("/v1/tasks/%s/variables/search".formatted(task), "{}").json()));
      String columns =
          "{'userTaskKeys':['%s'],'names':['amount','approved','note','fee','added']}"
              .formatted(task);
      assertEquals(AT_COMPLETION, items("tasks/variables", columns));
      if (process.equals("plain")) {
        assertEquals(AT_COMPLETION, items("user-tasks/%s/variables/search".formatted(task), "{}"));
        assertEquals(
            AT_COMPLETION, items("user-tasks/%s/effective-variables/search".formatted(task), "{}"));
      }
      assertEquals("25000", effective(openTask(instance)).get("amount"));
    }
  }

  @Test
  void shouldFilterSortAndCutTheValuesOfTheCompletion() {
    String text = "x".repeat(9_000);
    String instance = create("plain", "{'amount':250,'long':'%s'}".formatted(text));
    String path = "user-tasks/%s/effective-variables/search".formatted(complete(instance));

    set(instance, "{'long':'short'}");

    assertEquals(
        Map.of("note", "\"entered\""),
        items(path, "{'sort':[{'field':'name','order':'DESC'}],'page':{'limit':1}}"));
    String filter = "{'filter':{'name':'long'}}";
    assertEquals(Map.of("long", '"' + text + '"'), items(path + "?truncateValues=false", filter));
    JsonNode cut = api.post(path, filter).items().getFirst();
    assertEquals(8_192, cut.path("value").asText().length());
    assertTrue(cut.path("isTruncated").asBoolean());
  }

  @Test
  void shouldIgnoreWhatChangesWhileAListenerDelaysTheCompletion() {
    // given
    String instance = create("heard", "{'amount':250}");
    String task = openTask(instance);
    var completion = CompletableFuture.runAsync(() -> submit(task));
    String job =
        api.post(
                "jobs/activation",
                "{'type':'check','timeout':60000,'maxJobsToActivate':1,'requestTimeout':30000}")
            .json()
            .at("/jobs/0/jobKey")
            .asText();

    // when
    set(instance, "{'amount':25000,'added':1}");
    done(api.post("jobs/%s/completion".formatted(job), "{}"));
    completion.join();

    // then
    assertEquals(AT_COMPLETION, effective(task));
  }

  private static String create(String process, String variables) {
    String body = "{'processDefinitionId':'%s','variables':%s}".formatted(process, variables);
    return api.post("process-instances", body).json().path("processInstanceKey").asText();
  }

  private static void set(String instance, String variables) {
    done(
        api.put(
            "element-instances/%s/variables".formatted(instance),
            "{'variables':%s}".formatted(variables)));
  }

  private static String openTask(String instance) {
    String filter = "{'processInstanceKey':'%s','state':'CREATED'}".formatted(instance);
    return api.search("tasks", filter).items().getFirst().path("userTaskKey").asText();
  }

  private static String complete(String instance) {
    String task = openTask(instance);
    submit(task);
    return task;
  }

  private static void submit(String task) {
    done(
        api.post(
            "tasks/%s/completion".formatted(task),
            "{'variables':{'approved':true,'note':'entered'}}"));
  }

  private static void done(Answer answer) {
    assertEquals(204, answer.status(), answer::body);
  }

  private static Map<String, String> effective(String task) {
    return items("tasks/%s/effective-variables/search".formatted(task), "{}");
  }

  private static Map<String, String> items(String path, String body) {
    return byName(api.post(path, body).json().path("items"));
  }

  private static Map<String, String> byName(JsonNode variables) {
    var values = new TreeMap<String, String>();
    variables.forEach(each -> values.put(each.path("name").asText(), each.path("value").asText()));
    return values;
  }
}
