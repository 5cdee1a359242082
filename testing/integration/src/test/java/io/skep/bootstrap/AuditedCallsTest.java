package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The audit entries that [PermissionTableTest] cannot show: they depend on how a call is made.
@Tag("slow")
@Tag("access")
class AuditedCallsTest {
  @TempDir static Path directory;
  private static BrokerWithPasswords broker;

  @BeforeAll
  static void start() throws IOException {
    Path secrets = Files.createDirectory(directory.resolve("secrets"));
    Files.writeString(secrets.resolve("TOKEN"), "hidden");
    broker =
        new BrokerWithPasswords(
            directory,
            "camunda.secrets.stores.file.default.path=" + secrets,
            "skep.personalData.variables=salary",
            "zeebe.broker.data.backup.store=FILESYSTEM",
            "zeebe.broker.data.backup.filesystem.basePath=" + directory.resolve("backups"));
    String task =
        "<serviceTask id='task'><extensionElements><zeebe:taskDefinition type='pack'/></extensionElements></serviceTask>";
    broker.deploy("root", "<default>", "order", task).json();
    String user = "{'username':'eve','password':'%s'}".formatted(BrokerWithPasswords.PASSWORD);
    broker.send("root", "POST /v2/users", user).json();
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  /// The actor, result, entity and description of each entry that a filter finds.
  private static List<String> entries(String filter) {
    String search = "{'filter':%s,'sort':[{'field':'timestamp'}]}".formatted(filter);
    return broker.send("root", "POST /v2/audit-logs/search", search).items().stream()
        .map(
            entry ->
                Stream.of("actorId", "result", "entityKey", "entityDescription")
                    .map(field -> entry.get(field).asText())
                    .collect(joining("|")))
        .toList();
  }

  private static List<String> described(String pattern) {
    return entries("{'entityDescription':{'$like':'%s'}}".formatted(pattern));
  }

  private static void awaitEntries(List<String> expected, String pattern) {
    Await.within(Duration.ofMinutes(1))
        .untilAsserted(() -> assertEquals(expected, described(pattern)));
  }

  @Test
  void shouldRecordASignIn() {
    String form = "username=eve&password=" + BrokerWithPasswords.PASSWORD;

    broker.send(null, "POST /login", form).json();

    assertEquals(List.of("eve|SUCCESS|eve|sign-in"), described("sign-in"));
  }

  @Test
  void shouldRecordChangesOnTheMonitoringPortWithTheCallerIfThereIsOne() {
    broker.send("root", "POST /actuator/backups", "{ 'backupId': 7 }").json();
    broker.send(null, "POST /actuator/exporting/pause?soft=true", "").json();
    assertEquals(400, broker.send("root", "POST /actuator/backups", "{'backupId':0}").status());
    Await.within(Duration.ofMinutes(1))
        .until(
            "the backup",
            () ->
                broker
                    .send("root", "GET /actuator/backups/7", "")
                    .json()
                    .get("state")
                    .asText()
                    .equals("COMPLETED"));
    assertEquals(204, broker.send("root", "DELETE /v2/backups/runtime/7", "").status());

    assertEquals(
        List.of(
            "root|SUCCESS||backup: POST /actuator/backups {\"backupId\":7}",
            "root|SUCCESS||backup deletion: DELETE /v2/backups/runtime/7"),
        described("backup*"));
    assertEquals(
        List.of("null|SUCCESS||exporting change: POST /actuator/exporting/pause?soft=true"),
        described("exporting*"));
    String printed = broker.skep("access", "audit", "--category", "ADMIN");
    assertTrue(printed.matches("(?s).*root +BACKUP +.*SUCCESS +POST /actuator/backups.*"), printed);
  }

  @Test
  void shouldRecordARevealedSecretOnceAndARefusedOne() {
    String body = "{'references':['camunda.secrets.TOKEN','camunda.secrets.MISSING']}";

    for (String user : List.of("root", "root", "eve"))
      broker.send(user, "POST /v2/secrets/resolve", body).json();

    assertEquals(List.of("root|SUCCESS|camunda.secrets.TOKEN|secret access"), described("secret*"));
    awaitEntries(
        List.of("eve|FAIL||POST /v2/secrets/resolve for camunda.secrets.TOKEN"),
        "*/secrets/*TOKEN");
  }

  @Test
  void shouldRecordWhoSawMaskedValuesOncePerInstanceAndAScenarioAsAnExport() {
    // given
    broker.deploy("root", "<default>", "review", "<userTask id='task'/>").json();
    broker.deploy("root", "<default>", "note", "<task id='task'/>").json();
    String prompted = startWithSalary("review");
    String evaluated = startWithSalary("review");
    String listed = startWithSalary("review");
    String saved = startWithSalary("note");
    String search = "POST /v2/variables/search";
    broker.send("root", search, "{'filter':{'name':'grade','value':'3'}}").json();
    assertEquals(List.of(), described("personal data*"));

    // when
    String prompt = "POST /v2/process-instances/%s/expression/evaluation".formatted(prompted);
    broker.send("root", prompt, "{'expression':'=salary * 2'}").json();
    broker
        .send(
            "root",
            "POST /v2/expression/evaluation",
            "{'expression':'=salary','tenantId':'<default>','scopeKey':'%s'}".formatted(evaluated))
        .json();
    broker.send("root", "GET /v2/process-instances/%s/scenario".formatted(saved), "").json();

    // then
    assertEquals(accessesTo(prompted, evaluated, saved), sorted(described("personal data*")));
    assertEquals(
        List.of("root|SUCCESS|%s|export: scenario".formatted(saved)), described("export:*"));
    broker.send("root", search, "{'filter':{'name':'salary'}}").json();
    assertEquals(
        accessesTo(prompted, evaluated, listed, saved), sorted(described("personal data*")));
    for (String key : List.of(prompted, evaluated, listed)) {
      assertTrue(
          entries("{'processInstanceKey':'%s','processDefinitionId':'review'}".formatted(key))
              .containsAll(accessesTo(key)),
          key);
    }
  }

  private static String startWithSalary(String processId) {
    return broker
        .send(
            "root",
            "POST /v2/process-instances",
            "{'processDefinitionId':'%s','tenantId':'<default>','variables':{'salary':61500,'grade':3}}"
                .formatted(processId))
        .json()
        .get("processInstanceKey")
        .asText();
  }

  private static List<String> accessesTo(String... instances) {
    return sorted(
        Stream.of(instances)
            .map(key -> "root|SUCCESS|%s|personal data access".formatted(key))
            .toList());
  }

  private static List<String> sorted(List<String> entries) {
    return entries.stream().sorted().toList();
  }

  @Test
  void shouldRecordAClusterChangeButNotItsDryRun() {
    String change = "{'partitions':{'count':4}}";

    broker.send("root", "PATCH /actuator/cluster?dryRun=true", change).json();
    broker.send("root", "POST /actuator/rebalance?dryRun=false&token=hidden", "").json();

    assertEquals(
        List.of("root|SUCCESS||cluster change: POST /actuator/rebalance?dryRun=false"),
        described("cluster change*"));
  }

  @Test
  void shouldRecordACallForAnotherTenant() {
    assertEquals(403, broker.deploy("root", "blue", "order", "<task id='task'/>").status());

    awaitEntries(List.of("root|FAIL||POST /v2/deployments for tenant blue"), "*/deployments*");
  }

  @Test
  void shouldRecordJobsThatPeopleEndButNotThoseOfWorkers() {
    // when
    String ofWorker = activated();
    complete(ofWorker);
    String ofConsole = activated();
    complete(ofConsole, "x-requested-with", "skep-console");
    String ofCommandLine = activated();
    assertTrue(broker.skep("job", "complete", ofCommandLine).startsWith("0\n"));
    String filter = "{'filter':{'processInstanceKey':'%s'}}".formatted(broker.start("order"));
    JsonNode waiting = broker.send("root", "POST /v2/jobs/search", filter).items().getFirst();
    String ofScript = waiting.get("jobKey").asText();
    complete(ofScript);

    // then
    assertEquals(
        List.of(
            "root|SUCCESS|%s|completed by hand".formatted(ofConsole),
            "root|SUCCESS|%s|completed by hand".formatted(ofCommandLine),
            "root|SUCCESS|%s|completed without an activation".formatted(ofScript)),
        entries("{'entityType':'JOB','processDefinitionId':'order'}"));
  }

  private static String activated() {
    broker.start("order");
    String poll =
        "{'type':'pack','timeout':600000,'maxJobsToActivate':1,'requestTimeout':60000,'tenantIds':['<default>']}";
    return broker
        .send("root", "POST /v2/jobs/activation", poll)
        .json()
        .at("/jobs/0/jobKey")
        .asText();
  }

  private static void complete(String jobKey, String... headers) {
    String call = "POST /v2/jobs/%s/completion".formatted(jobKey);
    assertEquals(204, broker.send("root", call, "{}", headers).status());
  }
}
