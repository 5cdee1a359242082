package io.skep.camunda7.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.api.Vendor;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.spring.client.ClientSettings;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import io.skep.spring.transaction.JobIdentity;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.OutboxSettings;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.runtime.ActivityInstance;
import org.camunda.bpm.engine.runtime.Execution;
import org.camunda.bpm.engine.runtime.Incident;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.runtime.VariableInstance;
import org.camunda.bpm.engine.task.Task;
import org.camunda.bpm.engine.task.TaskQuery;
import org.camunda.bpm.engine.variable.Variables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Each read gives Camunda 7's answer or throws. No worker runs, so a test decides when a delegate
/// finishes.
@Tag("slow")
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
class ReadsIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(1)).every(50);

  private static ProcessCluster broker;
  private static SkepClient client;
  private static InstanceIds ids;
  private static Outbox outbox;
  private static JdbcTransactionManager transactions;
  private static TransactionTemplate transaction;

  private final String businessKey = UUID.randomUUID().toString();
  private Cluster cluster;
  private RuntimeService runtime;
  private TaskService tasks;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new ProcessCluster(ClusterSpec.in(directory).partitions(1).inMemory()).start();
    client = clientWith(Duration.ofMinutes(1));
    ids = new InstanceIds(client);
    var database = new DriverManagerDataSource("jdbc:h2:mem:reads;DB_CLOSE_DELAY=-1");
    transactions = new JdbcTransactionManager(database);
    transaction = new TransactionTemplate(transactions);
    Duration day = Duration.ofDays(1);
    var settings = new OutboxSettings(true, true, 2, Duration.ofMillis(100), day, day, day);
    outbox = new Outbox(client, ids, database, settings, Clock.systemUTC(), _ -> {});
    outbox.start();
    byte[] model;
    try (var in = ReadsIT.class.getResourceAsStream("/services/reads.xml")) {
      model = in.readAllBytes();
    }
    var file = Map.of("name", "reads.bpmn", "content", model);
    JsonNode converted =
        client.post("/v2/conversions", Map.of("files", List.of(file), "starter", true));
    client.deploy(Map.of("reads.bpmn", converted.at("/files/0/results/0/content").binaryValue()));
  }

  private static SkepClient clientWith(Duration timeout) {
    URI address = URI.create("http://localhost:" + broker.restPort(0));
    return new SkepClient(new ClientSettings(address, null, null, null, null, timeout));
  }

  @AfterAll
  static void stop() {
    if (outbox != null) outbox.stop();
    if (broker != null) broker.close();
  }

  @BeforeEach
  void createServices() {
    useServicesOf(client);
  }

  private void useServicesOf(SkepClient own) {
    var api = new EngineApi(Vendor.CAMUNDA, ReadsIT.class.getClassLoader());
    var converter = new VariableConverter(api, List.of(), Map.of(), _ -> new byte[0]);
    cluster = new Cluster(api, converter, own, ids, outbox);
    runtime = (RuntimeService) api.proxy("engine.RuntimeService", new RuntimeCalls(cluster));
    tasks = (TaskService) api.proxy("engine.TaskService", new TaskCalls(cluster, () -> null));
  }

  private String start(String process, Map<String, Object> variables) {
    return runtime.startProcessInstanceByKey(process, variables).getId();
  }

  private TaskQuery tasksOf(String id) {
    return tasks.createTaskQuery().processInstanceId(id);
  }

  private static JsonNode jobOf(String id) {
    String key =
        ""
            + AWAIT
                .value(() -> ids.keyOf(id), found -> found.isPresent(), _ -> "no instance")
                .orElseThrow();
    return AWAIT
        .value(
            () -> client.search("jobs", Map.of("processInstanceKey", key)),
            found -> !found.isEmpty(),
            _ -> "no job")
        .getFirst();
  }

  private static void endJob(String id, String action, Map<String, ?> body) {
    client.post("/v2/jobs/" + jobOf(id).path("jobKey").asText() + "/" + action, body);
  }

  private static CompletableFuture<Void> completeLater(String id, long delayMs) {
    return CompletableFuture.runAsync(
        () -> endJob(id, "completion", Map.of("variables", Map.of("price", 42))),
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS));
  }

  private void inRolledBackTransaction(Runnable work) {
    transaction.executeWithoutResult(
        status -> {
          status.setRollbackOnly();
          work.run();
        });
  }

  private static void assertAdvice(Executable read) {
    String message = assertThrows(UnsupportedCallException.class, read).getMessage();
    assertTrue(message.contains("after the commit"), message);
  }

  @Test
  void shouldThrowForReadsThatUnsentStartCanChange() {
    String other = runtime.startProcessInstanceByKey("plain", businessKey + "other").getId();
    inRolledBackTransaction(
        () -> {
          ProcessInstance started = runtime.startProcessInstanceByKey("priced", businessKey);

          assertAdvice(() -> runtime.getVariable(started.getId(), "price"));
          assertAdvice(
              () -> tasks.createTaskQuery().processInstanceBusinessKey(businessKey).count());
          assertAdvice(() -> tasks.createTaskQuery().taskCandidateGroup("pricing").list());
          assertAdvice(() -> runtime.createVariableInstanceQuery().count());
          assertAdvice(
              () -> cluster.beforeRead("HistoricTaskInstanceQuery.list", false, null, null));
          assertFalse(started.isEnded());
          assertEquals(1, tasksOf(other).count());
          assertEquals(
              1, tasks.createTaskQuery().processInstanceBusinessKey(businessKey + "other").count());
          assertEquals(0, tasks.createTaskQuery().processDefinitionKey("background").count());
          assertAdvice(runtime.startProcessInstanceByKey("background")::isEnded);
        });
  }

  @Test
  void shouldThrowForReadsThatUnsentCompletionCanChange() {
    String caller = start("caller", Map.of());
    String called =
        runtime.createProcessInstanceQuery().superProcessInstanceId(caller).singleResult().getId();
    String taskId = tasksOf(called).singleResult().getId();
    String otherTaskId = tasksOf(start("plain", Map.of())).singleResult().getId();
    inRolledBackTransaction(
        () -> {
          tasks.complete(taskId, Map.of("price", 100));

          assertAdvice(() -> tasksOf(called).taskDefinitionKey("large").count());
          assertAdvice(
              () -> runtime.createProcessInstanceQuery().processInstanceId(called).count());
          assertAdvice(() -> runtime.getActiveActivityIds(caller));
          assertAdvice(() -> runtime.getVariable(called, "price"));
          assertThrows(ProcessEngineException.class, () -> tasks.setAssignee(taskId, "ada"));
          assertEquals(1, tasks.createTaskQuery().taskId(otherTaskId).count());
        });
  }

  @Test
  void shouldThrowAfterUnsentSignalOnlyForInstancesThatCanCatchOne() {
    String catching = start("claim", Map.of());
    String plain = start("plain", Map.of());
    inRolledBackTransaction(
        () -> {
          outbox.send(Command.signal("audit", Map.of()));

          assertAdvice(() -> tasksOf(catching).count());
          assertEquals(1, tasksOf(plain).count());
        });
    runtime.deleteProcessInstance(catching, null);
  }

  @Test
  void shouldShowUnsentChangesOfTaskAndVariables() {
    String id = start("plain", Map.of());
    String taskId = tasksOf(id).singleResult().getId();
    Runnable check =
        () -> {
          assertEquals("bo", tasksOf(id).singleResult().getAssignee());
          assertEquals(1L, runtime.getVariable(id, "n"));
          assertEquals(
              List.of("candidate ada null", "candidate null audit", "assignee bo null"),
              tasks.getIdentityLinksForTask(taskId).stream()
                  .map(each -> each.getType() + " " + each.getUserId() + " " + each.getGroupId())
                  .toList());
        };

    transaction.executeWithoutResult(
        _ -> {
          tasks.claim(taskId, "bo");
          tasks.addCandidateUser(taskId, "ada");
          tasks.addCandidateGroup(taskId, "audit");
          tasks.deleteCandidateGroup(taskId, "sales");
          runtime.setVariable(id, "n", 1L);

          check.run();
          assertAdvice(() -> tasksOf(id).taskAssignee("bo").count());
          assertAdvice(() -> tasksOf(id).processVariableValueEquals("n", 1L).count());
        });

    check.run();
  }

  @Test
  void shouldReadOtherInstancesInJob() throws Exception {
    String other = start("plain", Map.of("n", 1));
    JsonNode job = jobOf(start("background", Map.of()));

    new Inbox(outbox, transactions)
        .handle(
            JobIdentity.of(job),
            () -> {
              String started = start("priced", Map.of());
              runtime.deleteProcessInstance(started, null);

              assertEquals(1, runtime.getVariable(other, "n"));
              assertAdvice(() -> tasksOf(started).count());
              return Command.completeJob(job.path("jobKey").asLong(), Map.of());
            });
  }

  @Test
  void shouldWaitForAllChangedInstancesIfQueryNamesNone() {
    long before = tasks.createTaskQuery().taskCandidateGroup("pricing").count();
    String first = transaction.execute(_ -> start("priced", Map.of()));
    String second = start("priced", Map.of());
    var done = CompletableFuture.allOf(completeLater(first, 600), completeLater(second, 200));

    assertEquals(before + 2, tasks.createTaskQuery().taskCandidateGroup("pricing").count());
    done.join();
  }

  @Test
  void shouldWaitForInstanceThatWasNotChangedLast() {
    String first = start("priced", Map.of());
    start("plain", Map.of());
    var done = completeLater(first, 300);

    assertEquals(42, runtime.getVariable(first, "price"));
    done.join();
  }

  @Test
  void shouldThrowForSlowDelegateUnlessItIsAsynchronous() {
    useServicesOf(clientWith(Duration.ofSeconds(5)));
    String asynchronous = start("background", Map.of());
    String synchronous = start("priced", Map.of());

    var failure = assertThrows(ProcessEngineException.class, () -> tasksOf(synchronous).count());

    assertTrue(failure.getMessage().contains("the code of 'calculate'"), failure.getMessage());
    assertEquals(List.of("archive"), runtime.getActiveActivityIds(asynchronous));
  }

  @Test
  void shouldNotWaitForExternalTask() {
    String id = start("plain", Map.of("price", 1));
    tasks.complete(tasksOf(id).singleResult().getId());

    assertEquals(List.of(), new OpenJobs(cluster).of(List.of(cluster.instanceAround(id))));
    assertEquals(List.of("export"), runtime.getActiveActivityIds(id));
  }

  @Test
  void shouldKeepExactValuesThatConditionsRead() {
    Map<String, Object> values =
        Map.of(
            "price",
            new BigDecimal("100.00"),
            "mixed",
            Map.of(
                "id",
                5L,
                "at",
                new Date(0),
                "rate",
                new BigDecimal("0.12345678901234567890120"),
                "debt",
                new BigDecimal("123456789012345678901234567890")));
    String id = start("plain", Map.of());

    var returned =
        tasks.completeWithVariablesInReturn(tasksOf(id).singleResult().getId(), values, true);

    assertEquals(values, Map.copyOf(returned));
    assertEquals(List.of("large"), runtime.getActiveActivityIds(id));
  }

  @Test
  void shouldRefuseTooLargeFileBeforeCommit() {
    Object file = Variables.fileValue("a.pdf").file(new byte[3_500_000]).create();

    var failure =
        assertThrows(
            IllegalArgumentException.class,
            () -> transaction.execute(_ -> start("plain", Map.of("pdf", file))));

    assertTrue(failure.getMessage().contains("/v2/documents"), failure.getMessage());
    Object fitting = Variables.fileValue("a.pdf").file(new byte[3_050_000]).create();
    inRolledBackTransaction(() -> start("plain", Map.of("pdf", fitting)));
  }

  @Test
  void shouldFindSubscriptionsAndExecutions() {
    String id = runtime.startProcessInstanceByKey("claim", businessKey).getId();
    String review = tasksOf(id).singleResult().getExecutionId();

    assertEquals(
        List.of("message recalled on-recall " + review, "signal audit on-audit " + review),
        runtime.createEventSubscriptionQuery().processInstanceId(id).list().stream()
            .map(
                each ->
                    String.join(
                        " ",
                        each.getEventType(),
                        each.getEventName(),
                        each.getActivityId(),
                        each.getExecutionId()))
            .toList());
    assertNull(
        runtime
            .createEventSubscriptionQuery()
            .eventName("filed")
            .singleResult()
            .getProcessInstanceId());
    Execution waiting =
        runtime
            .createExecutionQuery()
            .processInstanceId(id)
            .signalEventSubscriptionName("audit")
            .singleResult();
    assertEquals(review, waiting.getId());
    assertEquals(
        1,
        runtime
            .createExecutionQuery()
            .processInstanceBusinessKey(businessKey)
            .activityId("review")
            .messageEventSubscriptionName("recalled")
            .count());
    assertThrows(
        UnsupportedCallException.class,
        () -> runtime.createExecutionQuery().processInstanceId(id).count());

    runtime.signalEventReceived("audit");

    assertEquals(
        1,
        runtime.createEventSubscriptionQuery().eventType("signal").eventName("released").count());
    assertEquals(0, runtime.createExecutionQuery().executionId(review).count());
  }

  @Test
  void shouldFindVariablesOfActiveScopes() {
    String id = start("plain", Map.of("price", 100L));
    String taskId = tasksOf(id).singleResult().getId();
    tasks.setVariableLocal(taskId, "note", "a");
    assertEquals(
        "a", runtime.createVariableInstanceQuery().taskIdIn(taskId).singleResult().getValue());
    assertEquals(
        1,
        runtime
            .createVariableInstanceQuery()
            .processInstanceIdIn(id)
            .variableValueGreaterThan("price", 9)
            .variableNameLike("pr_c%")
            .count());

    tasks.complete(taskId);

    VariableInstance left =
        runtime.createVariableInstanceQuery().processInstanceIdIn(id).singleResult();
    assertEquals(
        List.of("price", 100L, "long", id),
        List.of(left.getName(), left.getValue(), left.getTypeName(), left.getExecutionId()));
  }

  /// Does what another replica does with the job of this test's instance.
  private CompletableFuture<Void> failElsewhere(Map<String, ?> failure) {
    return CompletableFuture.runAsync(
        () -> {
          Map<String, ?> filter = Map.of("businessId", businessKey);
          AWAIT.until("the job", () -> client.count("jobs", filter) > 0);
          String key = client.search("jobs", filter).getFirst().path("jobKey").asText();
          client.post("/v2/jobs/" + key + "/failure", failure);
        });
  }

  @Test
  void shouldThrowTheExceptionOfAnotherReplicaAndDeleteTheFailedStart() {
    cluster.waitForSteps(Duration.ofMinutes(1));
    String trace =
        "java.lang.IllegalArgumentException: no price\n\tat com.example.Calculate.execute";
    var replica = failElsewhere(Map.of("retries", 0, "errorMessage", trace));

    var thrown =
        assertThrows(
            IllegalArgumentException.class,
            () -> runtime.startProcessInstanceByKey("priced", businessKey));

    replica.join();
    assertEquals("no price", thrown.getMessage());
    assertEquals(0, client.count("process-instances", Map.of("businessId", businessKey)));
  }

  @Test
  void shouldThrowAndKeepTheInstanceIfAStepOutlastsTheTimeoutInABackoff() {
    cluster.waitForSteps(Duration.ofSeconds(2));
    var replica = failElsewhere(Map.of("retries", 2, "retryBackOff", 600_000));

    var thrown =
        assertThrows(
            ProcessEngineException.class,
            () -> runtime.startProcessInstanceByKey("priced", businessKey));

    replica.join();
    assertTrue(thrown.getMessage().contains("the code of 'calculate'"), thrown::getMessage);
    assertEquals(
        1, client.count("process-instances", Map.of("businessId", businessKey, "state", "ACTIVE")));
  }

  @Test
  void shouldWaitNeitherForAContinuationNorInATransaction() {
    cluster.waitForSteps(Duration.ofMinutes(1));

    String background = start("background", Map.of());
    String priced = transaction.execute(_ -> start("priced", Map.of()));

    assertEquals("CREATED", jobOf(background).path("state").asText());
    assertEquals("CREATED", jobOf(priced).path("state").asText());
  }

  @Test
  void shouldRefuseReadsUntilTheFailureOfAConditionIsResolved() {
    cluster.waitForSteps(Duration.ofMinutes(1));
    String id = start("plain", Map.of());
    String taskId = tasksOf(id).singleResult().getId();
    assertThrows(ProcessEngineException.class, () -> tasks.complete(taskId));
    assertThrows(ProcessEngineException.class, () -> tasksOf(id).count());
    Incident incident = runtime.createIncidentQuery().processInstanceId(id).singleResult();

    runtime.setVariable(id, "price", 100);
    client.post("/v2/incidents/" + incident.getId() + "/resolution", Map.of());

    assertEquals("large", tasksOf(id).singleResult().getTaskDefinitionKey());
  }

  @Test
  void shouldFindIncidentInInstanceAndCaller() {
    String caller = start("caller", Map.of());
    String called =
        runtime.createProcessInstanceQuery().superProcessInstanceId(caller).singleResult().getId();
    tasks.complete(tasksOf(called).singleResult().getId(), Map.of("price", 1));

    endJob(called, "failure", Map.of("retries", 0, "errorMessage", "down"));

    Incident cause = runtime.createIncidentQuery().processInstanceId(called).singleResult();
    assertEquals(
        List.of("failedExternalTask", "down", "export"),
        List.of(cause.getIncidentType(), cause.getIncidentMessage(), cause.getActivityId()));
    assertEquals(2, runtime.createIncidentQuery().rootCauseIncidentId(cause.getId()).count());
    ActivityInstance call = runtime.getActivityInstance(caller).getChildActivityInstances()[0];
    assertEquals("call callActivity", call.getActivityId() + " " + call.getActivityType());
    assertEquals(cause.getId(), call.getIncidents()[0].getCauseIncidentId());
  }

  @Test
  void shouldSaveTaskAndAcceptCriteriaOfRestApi() {
    String first = start("plain", Map.of());
    String second = start("plain", Map.of());
    Task task = tasksOf(second).singleResult();
    tasks.setAssignee(tasksOf(first).singleResult().getId(), "zoe");
    tasks.setVariableLocal(task.getId(), "note", "a");

    task.setAssignee("ada");
    task.setDueDate(new Date(1_000));
    task.setFollowUpDate(new Date(2_000));
    tasks.saveTask(task);

    assertEquals(
        1,
        tasks
            .createTaskQuery()
            .executionId(task.getExecutionId())
            .dueDate(new Date(1_000))
            .followUpDate(new Date(2_000))
            .taskCreatedOn(task.getCreateTime())
            .taskVariableValueEquals("note", "a")
            .taskAssigneeIn()
            .withoutTenantId()
            .tenantIdIn("blue")
            .count());
    assertEquals(0, tasksOf(second).taskId(first).taskIdIn(task.getId()).count());
    assertEquals(0, tasksOf(second).taskUnassigned().taskAssigned().count());
    assertEquals(
        List.of("ada", "zoe"),
        tasks
            .createTaskQuery()
            .processInstanceIdIn(first, second)
            .orderByTaskAssignee()
            .asc()
            .list()
            .stream()
            .map(Task::getAssignee)
            .toList());
  }
}
