package io.skep.mover.camunda8.records;

import static io.skep.mover.camunda8.records.ZeebeLog.BEGIN_MS;
import static io.skep.mover.camunda8.records.ZeebeLog.DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Records of an exporter that leaves whole value types out.
class MissingTypesTest {
  private static final String MODEL =
      """
      <startEvent id="placed"><messageEventDefinition/></startEvent>
      <serviceTask id="pay"/><receiveTask id="paid"/>
      <userTask id="check"><extensionElements><zeebe:userTask/></extensionElements></userTask>
      <boundaryEvent id="late" attachedToRef="pay"><timerEventDefinition/></boundaryEvent>
      <boundaryEvent id="stop" attachedToRef="check"><signalEventDefinition/></boundaryEvent>
      """;

  @TempDir Path directory;

  private final ZeebeLog log = new ZeebeLog("8.7.0");
  private long root;

  /// An instance that has records of every type.
  @BeforeEach
  void writeRecords() {
    log.deploy(DEFINITION, 1, MODEL);
    root = log.begin();
    log.part("PROCESS_INSTANCE_CREATION", "CREATED", log.key(), 0, "{'variables':{'n':1}}");
    log.part("MESSAGE_START_EVENT_SUBSCRIPTION", "CORRELATED", 1, 0, "{'correlationKey':'A'}");
    log.variable("CREATED", root, "n", "1");
    log.add("MESSAGE", "PUBLISHED", log.key(), "{'name':'m','deadline':%d}", 2 * BEGIN_MS);
    long pay = log.task("pay", root);
    log.part("TIMER", "CREATED", log.key(), pay, "{'targetElementId':'late','dueDate':5}");
    log.job("FAILED", pay + 1, pay).put("retries", 0);
    log.part("INCIDENT", "CREATED", log.key(), pay, "{'errorMessage':'no money'}")
        .put("jobKey", pay + 1);
    long check = log.enter("check", "USER_TASK", root);
    log.part("USER_TASK", "CREATED", log.key(), check, "{'assignee':'ada'}");
    log.part("SIGNAL_SUBSCRIPTION", "CREATED", log.key(), check, "{'catchEventId':'stop'}")
        .put("catchEventInstanceKey", check);
    long paid = log.enter("paid", "RECEIVE_TASK", root);
    log.part("PROCESS_MESSAGE_SUBSCRIPTION", "CREATING", log.key(), paid, "{'elementId':'paid'}");
    log.part("MESSAGE_SUBSCRIPTION", "CREATED", log.key(), paid, "{}");
    log.step(root, "MIGRATED");
    log.part("PROCESS_INSTANCE_MIGRATION", "MIGRATED", root, 0, "{}");
    log.variable("UPDATED", root, "n", "2");
    log.add("JOB_BATCH", "ACTIVATED", log.key(), "{}");
    log.add("COMPENSATION_SUBSCRIPTION", "CREATED", log.key(), "{}");
    log.add("DEPLOYMENT", "CREATED", log.key(), "{}");
    log.add("SIGNAL", "BROADCASTED", log.key(), "{}");
  }

  private void leaveOut(String type) {
    assertTrue(log.records.removeIf(record -> record.path("valueType").asText().equals(type)));
  }

  private static Settings settings(String location, String... flags) {
    return new Settings(
        List.of(location),
        flags.length == 0 ? Map.of() : Map.of(flags[0], List.of("true")),
        Scope.ALL,
        Map.of(),
        (expression, _, _) -> {
          throw new AssertionError(expression);
        },
        _ -> {});
  }

  private Source open(String... flags) throws IOException {
    List<String> lines = log.records.stream().map(String::valueOf).toList();
    Path file = Files.write(directory.resolve("log"), lines);
    return RecordKinds.FILES.open(settings(file.toString(), flags));
  }

  /// All that the import reports as refused or lost.
  private static String report(Source source) {
    var report = new StringBuilder();
    try (source) {
      for (Candidate candidate : source.instances().toList()) {
        try {
          for (Notes.Note note : candidate.read().notes().of(Notes.Kind.LOST))
            report.append("lost: ").append(note.text()).append('\n');
        } catch (ClientException e) {
          report.append("refused: ").append(e.getMessage()).append('\n');
        }
      }
      source.losses().forEach(loss -> report.append("summary: ").append(loss).append('\n'));
    }
    return report.toString();
  }

  private static void assertReported(String report, String kind, String part) {
    assertTrue(
        report.lines().anyMatch(line -> line.startsWith(kind) && line.contains(part)), report);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          JOB, refused, index.job
          USER_TASK, refused, index.userTask
          INCIDENT, refused, index.incident
          VARIABLE, refused, index.variable
          PROCESS, summary, index.process
          TIMER, lost, index.timer
          PROCESS_MESSAGE_SUBSCRIPTION, lost, index.processMessageSubscription
          SIGNAL_SUBSCRIPTION, lost, index.signalSubscription
          MESSAGE_START_EVENT_SUBSCRIPTION, lost, index.messageStartEventSubscription
          PROCESS_INSTANCE_MIGRATION, lost, index.processInstanceMigration
          MESSAGE, summary, index.message
          MESSAGE_SUBSCRIPTION, summary, index.messageSubscription
          PROCESS_INSTANCE_CREATION, summary, index.processInstanceCreation
          PROCESS_INSTANCE, summary, index.processInstance
          """)
  void shouldReportAMissingTypeWithItsSetting(String type, String kind, String setting)
      throws IOException {
    // given
    leaveOut(type);

    // when
    String ofFile = report(open());

    // then
    assertReported(ofFile, kind, type);
    assertReported(ofFile, "", setting + "=true");
    assertReported(ofFile, "", "includeEnabledRecords=true");
    try (var server = new IndexServer(IndexFeed.DEFAULT_PREFIX, log.records)) {
      assertEquals(ofFile, report(RecordKinds.INDICES.open(settings(server.address()))));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "EXECUTION_LISTENER, START, false",
    "TASK_LISTENER, COMPLETING, false",
    "TASK_LISTENER, CANCELING, true"
  })
  void shouldNotTakeTheJobOfAListenerForTheRecordsOfAUserTask(
      String kind, String event, boolean isTerminating) throws IOException {
    // given
    long check =
        log.records.stream()
            .filter(record -> record.path("valueType").asText().equals("USER_TASK"))
            .mapToLong(record -> record.at("/value/elementInstanceKey").asLong())
            .findFirst()
            .orElseThrow();
    if (isTerminating) log.step(check, "TERMINATING");
    long job = log.key();
    log.job("CREATED", job, check).put("jobKind", kind).put("jobListenerEventType", event);
    if (kind.equals("EXECUTION_LISTENER"))
      log.job("COMPLETED", job, check).put("jobKind", kind).put("jobListenerEventType", event);
    leaveOut("USER_TASK");

    // when, then
    assertReported(report(open()), "refused", "The USER_TASK records of 'check' are missing");
  }

  @Test
  void shouldReportNothingWithoutTheTypesThatItDoesNotRead() throws IOException {
    leaveOut("JOB_BATCH");
    leaveOut("COMPENSATION_SUBSCRIPTION");

    assertEquals("", report(open()));
  }

  @Test
  void shouldKeepTheIncidentOfAnUnknownJobIfGapsAreAllowed() throws IOException {
    leaveOut("JOB");

    try (Source source = open("--allow-gaps")) {
      Reading reading = source.instances().toList().getFirst().read();

      JsonNode job = reading.instance().at("/children/0/job");
      assertEquals("no money", job.at("/incident/message").asText());
      assertEquals(0, job.path("retries").asInt(-1));
      assertTrue(job.path("type").isMissingNode());
      assertTrue(reading.notes().of(Notes.Kind.LOST).toString().contains("JOB records of 'pay'"));
    }
  }

  @Test
  void shouldNameTheTypesThatCanExplainAnElementThatWaitsForNothing() throws IOException {
    // given: an output mapping has failed
    log.records.removeIf(record -> record.path("intent").asText().equals("FAILED"));
    log.records.forEach(record -> record.remove("sequence"));
    log.step(log.enter("paid", "RECEIVE_TASK", root), "COMPLETING");
    leaveOut("INCIDENT");

    // when, then
    assertReported(report(open()), "refused", "no records of the types [INCIDENT");
  }

  @Test
  void shouldWarnOfVariablesIfNothingProvesThatThereWereAny() throws IOException {
    leaveOut("VARIABLE");
    leaveOut("PROCESS_INSTANCE_CREATION");

    assertReported(report(open()), "lost", "no VARIABLE records");
  }

  @Test
  void shouldNoticeTypesThatEndWithAnUpgrade() throws IOException {
    // given: after the upgrade, a task has begun whose job is not exported
    int upgrade = log.records.size();
    log.begin();
    log.task("pay", log.key() - 1);
    for (ObjectNode record : log.records.subList(upgrade, log.records.size()))
      record.put("brokerVersion", "8.10.1");
    log.records.removeLast();
    leaveOut("JOB_BATCH");

    // when
    String report = report(open());

    // then
    assertReported(report, "lost", "no JOB records since its upgrade to 8.10");
    assertReported(report, "refused", "JOB records of 'pay' are missing");
    assertReported(report, "summary", "no MESSAGE records since its upgrade to 8.10");
  }

  @Test
  void shouldRefuseRecordsThatLackTheIntentOfActivation() throws IOException {
    log.records.removeIf(record -> record.path("intent").asText().equals("ELEMENT_ACTIVATED"));
    log.records.forEach(record -> record.remove("sequence"));

    assertReported(report(open()), "refused", "index.optimizeModeEnabled=false");
  }
}
