package io.skep.mover.camunda8.records;

import static io.skep.mover.camunda8.records.ZeebeLog.BEGIN_MS;
import static io.skep.mover.camunda8.records.ZeebeLog.DEFINITION;
import static io.skep.mover.camunda8.records.ZeebeLog.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.BufferedMessage;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// What only Zeebe's records have, and what can be wrong with them. Drawn models go through Skep's
/// records in `Camunda8MoveTest`.
class RecordSourceTest {
  private static final String ORDER =
      """
      <serviceTask id="pay"/><serviceTask id="check"/><parallelGateway id="join"/>
      <sequenceFlow id="paid" sourceRef="pay" targetRef="join"/>
      <sequenceFlow id="checked" sourceRef="check" targetRef="join"/>
      <sequenceFlow id="to-pay" sourceRef="join" targetRef="pay"/>
      <boundaryEvent id="late" attachedToRef="pay"><timerEventDefinition/></boundaryEvent>
      """;
  private static final String LOOP =
      """
      <serviceTask id="pay"><multiInstanceLoopCharacteristics isSequential="true"><extensionElements>
        <zeebe:loopCharacteristics inputCollection="=items"/>
      </extensionElements></multiInstanceLoopCharacteristics></serviceTask>
      """;

  /// So small that records are sorted in many runs.
  private static final int RUN_BYTES = 2_000;

  @TempDir Path directory;

  private ZeebeLog log = new ZeebeLog("8.2.0");
  private long root;
  private long pay;

  /// An order whose check waits at the join, and whose payment has failed once.
  private void order() {
    root = log.begin();
    log.variable("CREATED", root, "amount", "1");
    long check = log.task("check", root);
    pay = log.task("pay", root);
    log.part(
        "TIMER",
        "CREATED",
        log.key(),
        pay,
        "{'targetElementId':'late','dueDate':1800000000000,'repetitions':1}");
    log.job("COMPLETED", check + 1, check);
    log.variable("UPDATED", root, "amount", "20.50");
    log.leave(check);
    log.take("checked", root);
    log.job("FAILED", pay + 1, pay).put("retries", 2).put("recurringTime", 1_750_000_000_000L);
  }

  private void deployedOrder() {
    log.deploy(DEFINITION, 1, ORDER);
    order();
  }

  private static Settings settings(List<String> locations, Map<String, List<String>> options) {
    return new Settings(
        locations,
        options,
        Scope.ALL,
        Map.of(),
        (expression, _, _) -> {
          throw new AssertionError(expression);
        },
        _ -> {});
  }

  private Path file(String name, List<?> lines) throws IOException {
    return Files.write(directory.resolve(name), lines.stream().map(String::valueOf).toList());
  }

  private Source open(Map<String, List<String>> options) throws IOException {
    return RecordKinds.FILES.open(settings(List.of(file("log", log.records).toString()), options));
  }

  private static List<Reading> readings(Source source) {
    try (source) {
      return source.instances().map(each -> each.read()).toList();
    }
  }

  private static List<ObjectNode> instances(Source source) {
    return readings(source).stream().map(Reading::instance).toList();
  }

  private JsonNode read() throws IOException {
    return json(instances(open(Map.of())).getFirst().toString());
  }

  private static void assertRefused(String reason, Executable call) {
    String message = assertThrows(ClientException.class, call).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void shouldAddTheRecordsOfZeebe82UpToAnInstance() throws IOException {
    // given: an order that runs, and one that has ended
    deployedOrder();
    long last = log.records.size();
    log.leave(log.begin());

    // when
    JsonNode instance = read();

    // then
    assertEquals(
        json(
            """
            {'formatVersion':1,'source':'camunda8','tenantId':'<default>','id':'%d',
             'process':{'id':'order','version':1},'startedAt':%d,'readAt':%d,
             'variables':{'amount':20.50},'tokens':[{'gatewayId':'join','flowId':'checked'}],
             'children':[{'id':'%d','elementId':'pay','startedAt':%d,
               'job':{'id':'%d','kind':'BPMN_ELEMENT','type':'work','retries':2,'headers':{},'retryAt':1750000000000},
               'timers':[{'eventId':'late','dueAt':1800000000000,'repetitions':1}]}]}
            """
                .formatted(root, BEGIN_MS + 2, BEGIN_MS + last + 4, pay, BEGIN_MS + 8, pay + 1)),
        instance);
  }

  @Test
  void shouldReadTheSameWhateverTheOrderAndTheRepeatsOfRecords() throws IOException {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    var random = new Random(seed);
    log.deploy(DEFINITION, 1, ORDER);
    for (int i = 0; i < 20; i++) order();
    List<ObjectNode> expected = instances(open(Map.of()));
    var lines = new ArrayList<String>();
    for (ObjectNode record : log.records)
      for (int times = 1 + random.nextInt(3); times > 0; times--)
        lines.add(random.nextBoolean() ? record.toString() : "{\"_source\":" + record + "}");
    Collections.shuffle(lines, random);
    int half = random.nextInt(lines.size());
    file("log", lines.subList(0, half));
    file("other", lines.subList(half, lines.size()));

    var feed = new FileFeed(List.of(directory.toString()), false);
    var source = new RecordSource(feed, settings(List.of(), Map.of()), RUN_BYTES);

    assertEquals(List.of(), source.losses(), "-Dseed=" + seed);
    assertEquals(20, expected.size());
    assertEquals(expected, instances(source), "-Dseed=" + seed);
  }

  @Test
  void shouldReadIndicesAsItReadsFiles() throws IOException {
    log.deploy(DEFINITION, 1, ORDER);
    for (int i = 0; i < 3; i++) order();
    Settings settings = settings(List.of(), Map.of());

    try (var server = new IndexServer("old", log.records);
        Endpoint api = SourceEndpoint.open(server.address(), Map.of())) {
      var source = new RecordSource(new IndexFeed(api, "old", 7), settings, RUN_BYTES);

      assertEquals(instances(open(Map.of())), instances(source));
      assertRefused(
          "Expected records in zeebe-record_*",
          () -> RecordKinds.INDICES.open(settings(List.of(server.address()), Map.of())));
      server.failedShards = 1;
      assertRefused(
          "Expected all shards",
          () -> new RecordSource(new IndexFeed(api, "old", 7), settings, RUN_BYTES));
    }
  }

  @Test
  void shouldRefuseOnlyThoseThatAGapMayBeAbout() throws IOException {
    deployedOrder();
    log.records.get(log.records.size() - 5).put("recordType", "lost");
    order();
    log.records.removeIf(record -> record.path("recordType").asText().equals("lost"));

    try (Source source = open(Map.of())) {
      assertRefused(
          "VARIABLE records of partition 1 are missing between position 4",
          () -> source.instances().toList().getFirst().read());
    }
    order();
    try (Source source = open(Map.of())) {
      assertEquals(
          List.of(), source.instances().toList().getLast().read().notes().of(Notes.Kind.LOST));
    }
    Reading forced = readings(open(Map.of("--allow-gaps", List.of("true")))).getFirst();
    assertEquals(1, forced.instance().at("/variables/amount").asInt());
    assertEquals(1, forced.notes().of(Notes.Kind.LOST).size());
  }

  @Test
  void shouldSayWhatARetentionRuleHasTakenAndTakeTheModelFromAFile() throws IOException {
    // given: the model and the beginning of the first order are gone
    deployedOrder();
    order();
    log.records.subList(0, 3).clear();
    Path model = file("order.bpmn", List.of(ZeebeLog.bpmn(ORDER)));

    // when, then
    try (Source source = open(Map.of("--model", List.of(model + "@2")))) {
      assertRefused("from its beginning", () -> source.instances().toList().getFirst().read());
      assertRefused("Use --model", () -> source.instances().toList().getLast().read());
      assertTrue(source.losses().toString().contains("missing before position 5"));
    }
    try (Source source = open(Map.of("--model", List.of(model + "@1")))) {
      assertEquals(
          Map.of("order", 1), source.deployments().getFirst().resources().getFirst().versions());
      assertEquals(
          1, source.instances().toList().getLast().read().instance().path("tokens").size());
    }
  }

  @Test
  void shouldNoticeAMissingFileAndAMissingPartition() throws IOException {
    log.deploy(DEFINITION, 1, ORDER);
    for (int i = 0; i < 4; i++) order();
    log.add("MESSAGE_SUBSCRIPTION", "CREATED", log.key(), "{'processInstanceKey':%d}", 2L << 51);
    log.records.forEach(record -> record.remove("sequence"));
    file("a", log.records.subList(0, 16));
    file("c", log.records.subList(46, log.records.size()));

    try (Source source =
        RecordKinds.FILES.open(settings(List.of(directory.toString()), Map.of()))) {
      assertRefused(
          "Records of partition 1 are missing",
          () -> source.instances().toList().getFirst().read());
      assertTrue(source.losses().toString().contains("no records of partition 2"));
    }
  }

  @Test
  void shouldTakeACutLineOnlyIfItsRecordComesAgain() throws IOException {
    deployedOrder();
    var lines = new ArrayList<Object>(log.records);
    lines.add(5, log.records.get(5).toString().substring(0, 60));
    Settings settings = settings(List.of(file("cut", lines).toString()), Map.of());

    assertEquals(instances(open(Map.of())), instances(RecordKinds.FILES.open(settings)));
    lines.remove(6);
    file("cut", lines);
    assertRefused("cut, line 6", () -> RecordKinds.FILES.open(settings));
    file("cut", List.of("{\"name\":\"something\"}"));
    assertRefused("cut, line 1 has something else", () -> RecordKinds.FILES.open(settings));
  }

  @Test
  void shouldRefuseAnInstanceWhoseRecordsEndWithinAStep() {
    deployedOrder();
    log.job("COMPLETED", pay + 1, pay);
    assertRefused("'pay' has been triggered but has not completed", this::read);
    log.step(pay, "COMPLETING");
    assertRefused("'pay' is COMPLETING and waits for nothing", this::read);
    log.step(pay, "COMPLETED");
    log.take("paid", root);
    log.leave(log.enter("join", "PARALLEL_GATEWAY", root));
    log.take("to-pay", root);
    assertRefused("'pay' is about to be entered", this::read);
  }

  @Test
  void shouldRefuseAMaskedVariable() {
    deployedOrder();
    log.variable("CREATED", pay, "email", "\"[masked]\"");

    assertRefused("variable 'email', but the source masks it", this::read);
  }

  @Test
  void shouldBringMessagesThatAreKeptWithTheProcessesThatHaveHadThem() throws IOException {
    String message =
        "{'name':'paid','correlationKey':'A','messageId':'','variables':{'n':1},'deadline':%d}";
    long kept = log.key();
    long expired = log.key();
    log.add("MESSAGE", "PUBLISHED", kept, message, 2 * BEGIN_MS);
    log.add("MESSAGE", "PUBLISHED", expired, message, 2 * BEGIN_MS);
    log.add("MESSAGE", "PUBLISHED", log.key(), message, BEGIN_MS);
    log.add("MESSAGE", "EXPIRED", expired, "{'name':'','deadline':-1}");
    String taken = "{'messageKey':%d,'bpmnProcessId':'%s'}";
    log.add("MESSAGE_SUBSCRIPTION", "CORRELATED", log.key(), taken, kept, "order");
    log.add("MESSAGE_SUBSCRIPTION", "CORRELATING", log.key(), taken, kept, "under-way");
    log.add("MESSAGE_SUBSCRIPTION", "CORRELATING", log.key(), taken, expired, "under-way");

    try (Source source = open(Map.of())) {
      assertEquals(
          List.of(
              new BufferedMessage(
                  "" + kept,
                  "<default>",
                  "paid",
                  "A",
                  "",
                  "",
                  json("{'n':1}"),
                  2 * BEGIN_MS,
                  List.of("order"))),
          source.messages().toList());
      assertTrue(source.losses().toString().contains("record of a correlation: 1"));
    }
  }

  /// A sequence over `[1,2]` at its first item, after which the variable has changed.
  private long loop(String version) {
    log = new ZeebeLog(version);
    log.deploy(DEFINITION, 1, LOOP);
    root = log.begin();
    log.variable("CREATED", root, "items", "[1,2]");
    long body = log.enter("pay", "MULTI_INSTANCE_BODY", root);
    log.task("pay", body);
    log.variable("UPDATED", root, "items", "[7]");
    return body;
  }

  @Test
  void shouldGiveASequenceTheItemsThatItsZeebeVersionWouldUse() throws IOException {
    String at = "/children/0/multiInstance";
    loop("8.7.3");
    assertEquals(
        json("{'readsAgain':true,'started':1,'completed':0,'terminated':0}"), read().at(at));

    long body = loop("8.10.0");
    assertEquals("[1,2]", read().at(at + "/items").toString());

    log.add("MULTI_INSTANCE", "INPUT_COLLECTION_EVALUATED", body, "{'inputCollection':[3,4]}");
    assertEquals("[3,4]", read().at(at + "/items").toString());
  }

  @Test
  void shouldPutAHandlerThatRunsBesideItsThrowEventIntoIt() throws IOException {
    log = new ZeebeLog("8.5.0");
    log.deploy(
        DEFINITION,
        1,
        """
        <serviceTask id="pay"/><serviceTask id="refund" isForCompensation="true"/>
        <boundaryEvent id="undo" attachedToRef="pay"><compensateEventDefinition/></boundaryEvent>
        <endEvent id="throw"><compensateEventDefinition/></endEvent>
        <association id="link" sourceRef="undo" targetRef="refund"/>
        """);
    root = log.begin();
    log.leave(log.enter("pay", "SERVICE_TASK", root));
    log.enter("throw", "END_EVENT", root);
    log.leave(log.enter("undo", "BOUNDARY_EVENT", root));
    log.task("refund", root);

    JsonNode instance = read();

    assertFalse(instance.has("compensable"));
    assertEquals(1, instance.path("children").size());
    assertEquals("refund", instance.at("/children/0/children/0/elementId").asText());
    assertEquals("pay", instance.at("/children/0/compensable/0/activityId").asText());
  }

  @Test
  void shouldKeepVariablesThatAreRecordedBeforeTheirElement() throws IOException {
    log.deploy(DEFINITION, 1, ORDER);
    root = log.begin();
    log.variable("CREATED", root + 2, "given", "true");
    log.task("pay", root);

    assertEquals(json("{'given':true}"), read().at("/children/0/variables"));
  }

  @Test
  void shouldNotTakeTheAnswerOfAListenerForTheEndOfItsElement() throws IOException {
    log.deploy(DEFINITION, 1, "<userTask id=\"check\"/>");
    long check = log.enter("check", "USER_TASK", log.begin());
    log.part("USER_TASK", "CREATED", log.key(), check, "{'candidateGroupsList':['a']}");
    log.part("PROCESS_EVENT", "TRIGGERING", log.key(), 0, "{'targetElementId':'check'}")
        .put("scopeKey", check);

    assertEquals("a", read().at("/children/0/userTask/candidateGroups/0").asText());
  }

  @Test
  void shouldCountTokensInRecordsThatDoNotNameTheirCommands() throws IOException {
    deployedOrder();
    log.records.forEach(record -> record.remove("sourceRecordPosition"));

    assertEquals(1, read().path("tokens").size());
  }

  @Test
  void shouldFollowAMigration() throws IOException {
    log = new ZeebeLog("8.7.0");
    deployedOrder();
    long next = log.key();
    log.deploy(next, 2, ORDER.replace("\"pay\"", "\"charge\"").replace("late", "overdue"));
    log.nextCommand();
    log.step(root, "MIGRATED").put("processDefinitionKey", next).put("version", 2);
    log.part("VARIABLE", "MIGRATED", log.key(), 0, "{'name':'amount','value':'null'}")
        .put("scopeKey", root);
    log.take("checked", root);
    log.step(pay, "MIGRATED").put("elementId", "charge");
    log.part(
        "TIMER",
        "MIGRATED",
        pay + 2,
        pay,
        "{'targetElementId':'overdue','dueDate':5,'repetitions':1}");
    log.part(
        "PROCESS_INSTANCE_MIGRATION",
        "MIGRATED",
        root,
        0,
        "{'mappingInstructions':[{'sourceElementId':'overdue','targetElementId':'join'}]}");

    JsonNode instance = read();

    assertEquals(2, instance.at("/process/version").asInt());
    assertEquals("20.50", instance.at("/variables/amount").toString());
    assertEquals(1, instance.path("tokens").size());
    assertEquals("charge", instance.at("/children/0/elementId").asText());
    assertEquals("overdue", instance.at("/children/0/timers/0/eventId").asText());
  }
}
