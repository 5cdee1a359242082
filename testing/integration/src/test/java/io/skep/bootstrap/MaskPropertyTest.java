package io.skep.bootstrap;

import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_USER_TASK;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.bootstrap.MaskProbes.Probe;
import io.skep.domain.Seeds;
import io.skep.domain.access.Grants;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two clusters whose data differ only in masked values give equal answers to every caller who sees
/// masks, also about mapped copies and the warnings in incidents, and they send equal
/// notifications. If their answers to a caller with `REVEAL` differ, the audit log gets an entry.
/// `-Dsearches=` and `-Dmodels=` set the numbers of generated searches and models.
@Tag("slow")
@Tag("access")
class MaskPropertyTest {
  private static final MaskedVariables MASKED = new MaskedVariables(List.of("salary", "*Iban"));
  private static final int INSTANCES = 4;

  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="review"/>
          <userTask id="review"><extensionElements>
            <zeebe:userTask/><zeebe:assignmentDefinition assignee="clerk"/>
            <zeebe:ioMapping>
              <zeebe:input source="=salary" target="localIban"/>
              <zeebe:input source="=salary" target="copy"/>
              <zeebe:input source="={base: copy}" target="body"/>
              <zeebe:input source="=grade" target="rank"/>
            </zeebe:ioMapping>
            <zeebe:properties><zeebe:property name="skep.summary" value="=copy"/></zeebe:properties>
          </extensionElements></userTask>
        </process>
        <process id="payout" isExecutable="true">
          <startEvent id="asked"/><sequenceFlow id="in" sourceRef="asked" targetRef="call"/>
          <callActivity id="call"><extensionElements>
            <zeebe:calledElement processId="check" propagateAllChildVariables="false"/>
            <zeebe:ioMapping><zeebe:input source="=salary" target="pay"/></zeebe:ioMapping>
          </extensionElements></callActivity>
        </process>
        <process id="check" isExecutable="true">
          <startEvent id="called"/><sequenceFlow id="on" sourceRef="called" targetRef="large"/>
          <exclusiveGateway id="large" default="no"/>
          <sequenceFlow id="yes" sourceRef="large" targetRef="checked">
            <conditionExpression>=grade &gt; 1000 or pay &gt; 90000</conditionExpression>
          </sequenceFlow>
          <sequenceFlow id="no" sourceRef="large" targetRef="checked"/><endEvent id="checked"/>
        </process>
      </definitions>
      """;

  private static final List<Caller> READERS =
      List.of(
          new Caller("look", Set.of(Role.LOOK), List.of()),
          new Caller("work", Set.of(Role.WORK), List.of()),
          new Caller("operate", Set.of(Role.OPERATE), List.of("<default>")),
          granted("clerk", grants().onTasks(PermissionType.READ, TaskProperty.ASSIGNEE)),
          granted("tasks", grants().on(onProcess(READ_USER_TASK), "order")),
          granted(
              "tasks and other instances",
              grants()
                  .on(onProcess(READ_USER_TASK), "*")
                  .on(onProcess(READ_PROCESS_INSTANCE), "other")),
          granted(
              "instances",
              grants()
                  .on(onProcess(READ_PROCESS_INSTANCE), "order")
                  .on(new Permit(ResourceType.EXPRESSION, PermissionType.EVALUATE), "*")));

  /// Numbers of events, which the broker's own commands shift. The cursors of such items have them.
  private static final Pattern POSITIONS =
      Pattern.compile("\"(auditLog|variableValue)Key\":\"\\d+");

  private static final Pattern TIMES =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+|\\b\\d{13}\\b|(Ms|timePercent|duration\\\\?)\":[\\d.]+");

  private static final Pattern CURSORS = Pattern.compile("Cursor\":\"[^\"]*");

  private static final String[] NOTIFYING = {
    "skep.personalData.variables=" + String.join(",", MASKED.patterns()),
    "skep.broker.notifications.interval=1s",
    "skep.broker.notifications.taskAssigned=notify",
    "skep.broker.notifications.taskOverdue=notify",
    "skep.broker.notifications.instanceLate=notify",
    "skep.broker.notifications.newIncidentGroup=notify"
  };

  /// Their types differ too, because the cause of an incident keeps the type of a quoted value.
  private static final List<String> SECRETS =
      List.of("'secret%d'", "{'base':'secret%d'}", "['secret%d',true]");

  /// The searches that can show a copy, a summary or a warning.
  private static final List<Probe> OF_COPIES =
      Stream.of(
              "variables/search",
              "tasks/search",
              "incidents/search",
              "incidents/statistics/process-instances-by-error")
          .map(path -> new Probe("/v2/" + path, "{'page':{'limit':1000}}"))
          .toList();

  @TempDir Path directory;

  private static Grants.Builder grants() {
    return new Grants.Builder();
  }

  private static Permit onProcess(PermissionType permission) {
    return new Permit(PROCESS_DEFINITION, permission);
  }

  private static Caller granted(String name, Grants.Builder grants) {
    return new Caller(name, Set.of(), List.of(), false, grants.build(name, List.of()));
  }

  @Test
  void shouldAnswerAlikeWhateverTheMaskedValuesAre() {
    Seeds.of(
        1,
        random -> {
          try (BrokerWithCallers first = start("first");
              BrokerWithCallers second = start("second")) {
            check(new Side(first, "61500", random), new Side(second, "70000", random), random);
          }
        });
  }

  @Test
  void shouldShowAndNotifyAlikeHoweverAModelCopiesAMaskedValue() {
    Seeds.of(
        1,
        random -> {
          try (BrokerWithCallers first = start("first", NOTIFYING);
              BrokerWithCallers second = start("second", NOTIFYING)) {
            checkCopies(new Copies(first), new Copies(second), random);
          }
        });
  }

  private static void checkCopies(Copies first, Copies second, SplittableRandom random) {
    // given: every fourth model copies a variable that is not masked, and so must show it
    int models = Integer.getInteger("models", 24);
    for (int i = 0; i < models; i++) {
      String variable = i % 4 == 0 ? "grade" : random.nextBoolean() ? "salary" : "payerIban";
      String model = CopyingModel.of("p" + i, variable, random.nextInt(5), random);
      for (Copies side : List.of(first, second)) {
        String secret =
            SECRETS.get(random.nextInt(SECRETS.size())).formatted(random.nextInt(1_000));
        side.run("p" + i, model, variable, i % 4 == 0 ? "'public'" : secret);
      }
    }

    // then
    for (Probe probe : OF_COPIES) {
      assertNotEquals(read(first.root, probe), read(second.root, probe), probe::toString);
      String shown = read(first.reader, probe);
      assertEquals(shown, read(second.reader, probe), probe::toString);
      assertFalse(shown.contains("secret"), shown);
    }
    List<String> events = first.notifiedEvents(4 * models);
    assertEquals(events, second.notifiedEvents(4 * models));
    assertEquals(List.of(), events.stream().filter(event -> event.contains("secret")).toList());
    int plain = Math.ceilDiv(models, 4);
    assertEquals(2L * plain, events.stream().filter(event -> event.contains("public")).count());
    assertEquals(
        3L * (models - plain),
        events.stream().filter(event -> event.contains(MaskedVariables.MASK)).count());
  }

  private BrokerWithCallers start(String name, String... more) throws IOException {
    return new BrokerWithCallers(
        ClusterSpec.in(directory.resolve(name))
            .inMemory()
            .partitions(1)
            .with(PersonalDataInputs.ENGINE_REST, "camunda.mcp.enabled=true")
            .with(more),
        null);
  }

  private static void check(Side first, Side second, SplittableRandom random) {
    // given
    assertEquals(first.things, second.things, "the keys of both clusters");
    var probes = new MaskProbes(first.things, random);

    // then: each kind of search can distinguish the clusters, but only with REVEAL
    for (Probe probe : probes.ofSalary("61500")) {
      assertNotEquals(first.reveal(probe), second.reveal(probe), probe::toString);
      compare(first, second, probe);
    }
    for (Probe probe : probes.ofEachRoute()) compare(first, second, probe);
    assertStillFindsWhatIsNotMasked(first.readers.getFirst());
    for (int i = Integer.getInteger("searches", 60); i > 0; i--)
      compare(first, second, probes.next());
  }

  /// Equal answers would also follow from hiding everything.
  private static void assertStillFindsWhatIsNotMasked(Api api) {
    assertEquals(1, api.search("variables", "{'name':'rank','value':'2'}").items().size());
    assertEquals(1, api.search("incidents", "{'errorMessage':{'$like':'*mask*'}}").items().size());
    JsonNode group = api.post("incidents/statistics/groups", "{}").items().getFirst();
    assertEquals(1, group.path("incidentCount").asInt());
    String ofCause = "{'errorCause':'%s'}".formatted(group.path("errorCause").asText());
    assertEquals(1, api.search("incidents", ofCause).items().size());
  }

  private static void compare(Side first, Side second, Probe probe) {
    for (int i = 0; i < READERS.size(); i++) {
      String message = READERS.get(i).name() + ": " + probe;
      assertEquals(read(first.readers.get(i), probe), read(second.readers.get(i), probe), message);
    }
    if (!first.reveal(probe).equals(second.reveal(probe)))
      assertFalse(first.broker.audited.isEmpty(), () -> "no audit entry for " + probe);
  }

  /// The response, and the page after it if the probe asks for short pages.
  private static String read(Api api, Probe probe) {
    Answer answer =
        probe.body() == null ? api.get(probe.path()) : api.post(probe.path(), probe.body());
    String text = answer.status() + " " + answer.body();
    if (answer.status() == 200 && probe.isPaged()) {
      JsonNode cursor = answer.json().at("/page/endCursor");
      if (cursor.isTextual()) text += api.post(probe.path(), probe.after(cursor.asText())).body();
    }
    text = TIMES.matcher(text).replaceAll("");
    if (!POSITIONS.matcher(text).find()) return text;
    return CURSORS.matcher(POSITIONS.matcher(text).replaceAll("")).replaceAll("");
  }

  /// One cluster that runs [CopyingModel]s.
  private static final class Copies {
    private static final String NOTIFY =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="x">
          <process id="notify" isExecutable="true"><startEvent id="start"/></process>
        </definitions>""";

    final Api root;
    final Api reader;

    Copies(BrokerWithCallers broker) {
      root = broker.revealing(new Caller("clerk", Set.of(Role.ADMINISTER), List.of()), MASKED);
      reader = broker.as(READERS.getFirst(), MASKED);
    }

    void run(String processId, String model, String variable, String value) {
      root.upload("deployments", "resources", Map.of("a.bpmn", model)).json();
      String start =
          "{'processDefinitionId':'%s','variables':{'%s':%s}}"
              .formatted(processId, variable, value);
      root.post("process-instances", start).json();
    }

    /// Deploys the notifying process, which would have shifted the keys, and waits for the events.
    List<String> notifiedEvents(int count) {
      root.upload("deployments", "resources", Map.of("a.bpmn", NOTIFY)).json();
      return Await.within(Duration.ofMinutes(1))
          .value(
              this::events,
              events -> events.size() == count,
              events -> "Expected %d events, but got %s".formatted(count, events));
    }

    /// The items of all notifications, as their process receives them but without times.
    private List<String> events() throws IOException {
      var events = new ArrayList<String>();
      for (JsonNode variable : root.search("variables", "{'name':'notification'}").items()) {
        JsonNode whole = root.get("variables/" + variable.get("variableKey").asText()).json();
        JsonNode notification = new ObjectMapper().readTree(whole.get("value").asText());
        for (JsonNode item : notification.get("items"))
          events.add(notification.get("event") + TIMES.matcher(item.toString()).replaceAll(""));
      }
      return events.stream().sorted().toList();
    }
  }

  /// One cluster. Its last order has ended, the task of the first one has a draft, and a payout has
  /// an incident whose warning quotes the salary.
  private static final class Side {
    final BrokerWithCallers broker;
    final List<Api> readers;

    /// Keys, by their names in `permission/calls.txt`.
    final Map<String, String> things = new HashMap<>();

    private final Api root;

    /// @param salary of the first instance and its task
    Side(BrokerWithCallers broker, String salary, SplittableRandom random) {
      this.broker = broker;
      readers = READERS.stream().map(reader -> broker.as(reader, MASKED)).toList();
      root = broker.revealing(new Caller("clerk", Set.of(Role.ADMINISTER), List.of()), MASKED);
      root.upload("deployments", "resources", Map.of("a.bpmn", MODEL)).json();
      JsonNode order =
          root.search("process-definitions", "{'processDefinitionId':'order'}").items().getFirst();
      things.put("process", order.path("processDefinitionKey").asText());
      for (int i = 0; i < INSTANCES; i++) {
        // No value is repeated, because setting the same value again is not a change.
        var values = new ArrayList<>(MaskProbes.VALUES);
        Collections.shuffle(values, random);
        if (i == 0) values.set(1, salary);
        create(i, values);
      }
      fail(salary);
    }

    private void fail(String salary) {
      String start =
          "{'processDefinitionId':'payout','variables':{'grade':9,'salary':'%s EUR'}}"
              .formatted(salary);
      root.post("process-instances", start).json();
      JsonNode incident = root.search("incidents", "{}").items().getFirst();
      things.put("incident", incident.path("incidentKey").asText());
      things.put("failedInstance", incident.path("processInstanceKey").asText());
    }

    private void create(int number, List<String> values) {
      String start =
          "{'processDefinitionId':'order','variables':{'salary':%s,'payerIban':%s,'grade':%d}}"
              .formatted(values.getFirst(), values.get(2), number);
      String instance =
          root.post("process-instances", start).json().path("processInstanceKey").asText();
      JsonNode task = root.search("tasks", ReadSamples.ofInstance(instance)).items().getFirst();
      String taskKey = task.path("userTaskKey").asText();
      String element = task.path("elementInstanceKey").asText();
      for (String scope : List.of(instance, element))
        done(
            root.put(
                "element-instances/%s/variables".formatted(scope),
                "{'local':true,'variables':{'salary':%s}}".formatted(values.get(1))));
      done(
          root.put(
              "element-instances/%s/variables".formatted(element),
              "{'local':true,'variables':{'copy':%s}}".formatted(values.get(1))));
      if (number == 0) {
        done(
            root.post(
                "/v1/tasks/%s/variables".formatted(taskKey),
                "{'variables':[{'name':'salary','value':'%1$s'},{'name':'copy','value':'%1$s'}]}"
                    .formatted(values.get(1))));
        String salary = "{'name':'salary','scopeKey':'%s'}".formatted(instance);
        String variable =
            root.search("variables", salary).items().getFirst().path("variableKey").asText();
        things.putAll(
            Map.of(
                "instance", instance,
                "task", taskKey,
                "brokenElement", element,
                "variable", variable,
                "taskVariable", taskKey + "-salary"));
      } else if (number == INSTANCES - 1) {
        String entered = "{'variables':{'salary':%1$s,'copy':%1$s}}".formatted(values.get(3));
        done(root.post("tasks/%s/completion".formatted(taskKey), entered));
        things.putAll(Map.of("newEndedInstance", instance, "completedTask", taskKey));
      }
    }

    private static void done(Answer answer) {
      assertEquals(204, answer.status(), answer::toString);
    }

    /// Reads with `REVEAL`, and leaves only the audit entries of this call.
    String reveal(Probe probe) {
      broker.audited.clear();
      return read(root, probe);
    }
  }
}
