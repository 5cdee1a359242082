package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.CamundaClient;
import io.camunda.client.api.command.ClientException;
import io.camunda.client.api.command.MigrationPlan;
import io.camunda.client.api.command.ProblemException;
import io.camunda.client.api.command.enums.TenantFilter;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.api.response.DeploymentEvent;
import io.camunda.client.api.search.enums.ElementInstanceState;
import io.camunda.client.api.search.enums.GlobalTaskListenerEventType;
import io.camunda.client.api.search.enums.OwnerType;
import io.camunda.client.api.search.enums.PermissionType;
import io.camunda.client.api.search.enums.ResourceType;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each command of the published Java client, first with nothing but what it demands and then with
/// everything. The client throws if a command is refused, or if it cannot read the answer.
@Timeout(120)
class ClientCommandsIT {
  private static final String TENANT = "<default>";
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Map<String, Object> VARIABLES = Map.of("a", 1);
  private static final OffsetDateTime DATE = OffsetDateTime.parse("2100-01-01T00:00+01:00");

  @TempDir static Path directory;
  @AutoClose private static SkepProcess broker;
  @AutoClose private static CamundaClient rest;
  @AutoClose private static CamundaClient grpc;
  private static int ids;

  /// Of the process, and of whatever else a test makes.
  private final String id = "id" + ids++;

  private CamundaClient client = rest;

  @BeforeAll
  static void start() {
    broker = SkepProcess.broker(directory).with("ZEEBE_CLOCK_CONTROLLED", true).start();
    rest = connect(true);
    grpc = connect(false);
  }

  private static CamundaClient connect(boolean isRest) {
    return CamundaClient.newClientBuilder()
        .restAddress(URI.create("http://127.0.0.1:" + broker.ports.rest()))
        .grpcAddress(URI.create(broker.grpcAddress()))
        .preferRestOverGrpc(isRest)
        .defaultRequestTimeout(Duration.ofMinutes(1))
        .build();
  }

  private void use(String api) {
    client = api.equals("REST") ? rest : grpc;
  }

  /// @param step an element `step` that follows the start, with `ID` for this test's id
  private String model(String step) {
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
            targetNamespace="test">
          <message id="m" name="ID"/><signal id="s" name="ID"/>
          <process id="ID" isExecutable="true">
            <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="step"/>%s
          </process>
        </definitions>
        """
        .formatted(step)
        .replace("\"ID\"", '"' + id + '"')
        .replace("'ID'", "'" + id + "'");
  }

  private String decision() {
    return """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="%1$s-all" name="d" namespace="test">
        <decision id="%1$s" name="d"><variable name="d"/><literalExpression><text>7</text></literalExpression></decision>
      </definitions>
      """
        .formatted(id);
  }

  private long deploy(String step) {
    DeploymentEvent deployed =
        client.newDeployResourceCommand().addResourceStringUtf8(model(step), "a.bpmn").execute();
    return deployed.getProcesses().getFirst().getProcessDefinitionKey();
  }

  private static String with(String element, String extensions, String content) {
    return "<%1$s id='step'><extensionElements>%2$s</extensionElements>%3$s</%1$s>"
        .formatted(element, extensions, content);
  }

  private static String serviceTask() {
    return with("serviceTask", "<zeebe:taskDefinition type='ID'/>", "");
  }

  private long create() {
    return client
        .newCreateInstanceCommand()
        .bpmnProcessId(id)
        .latestVersion()
        .execute()
        .getProcessInstanceKey();
  }

  private ActivatedJob activate() {
    return client
        .newActivateJobsCommand()
        .jobType(id)
        .maxJobsToActivate(1)
        .execute()
        .getJobs()
        .getFirst();
  }

  private ActivatedJob newJob() {
    create();
    return activate();
  }

  private long stepOf(long instance) {
    return rest.newElementInstanceSearchRequest()
        .filter(
            f ->
                f.processInstanceKey(instance).elementId("step").state(ElementInstanceState.ACTIVE))
        .execute()
        .items()
        .getFirst()
        .getElementInstanceKey();
  }

  private long incidentOf(ActivatedJob job) {
    return rest.newIncidentSearchRequest()
        .filter(f -> f.jobKey(job.getKey()))
        .execute()
        .items()
        .getFirst()
        .getIncidentKey();
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "gRPC"})
  @SuppressWarnings("deprecation")
  void shouldDeployEvaluateAndDelete(String api) {
    use(api);
    assertEquals(1, client.newTopologyRequest().execute().getClusterSize());
    assertNotNull(client.newStatusRequest().execute().getStatus());
    client.newDeployCommand().addResourceStringUtf8(model(serviceTask()), "a.bpmn").execute();
    DeploymentEvent all =
        client
            .newDeployResourceCommand()
            .addResourceStringUtf8(model("<endEvent id='step'/>"), "blob")
            .addResourceStringUtf8(decision(), "a.dmn")
            .addResourceStringUtf8("{\"id\":\"%s\"}".formatted(id), "a.form")
            .addResourceStringUtf8("# Notes", id + ".md")
            .tenantId(TENANT)
            .execute();
    long decision = all.getDecisions().getFirst().getDecisionKey();

    var least = client.newEvaluateDecisionCommand().decisionId(id).execute();
    var most =
        client
            .newEvaluateDecisionCommand()
            .decisionKey(decision)
            .variables(VARIABLES)
            .tenantId(TENANT)
            .execute();
    assertEquals(List.of("7", "7"), List.of(least.getDecisionOutput(), most.getDecisionOutput()));
    client.newDeleteDecisionInstanceCommand(least.getDecisionEvaluationKey()).execute();
    client
        .newDeleteDecisionInstanceCommand(most.getDecisionEvaluationKey())
        .operationReference(1)
        .execute();
    client.newEvaluateExpressionCommand().expression("=1").execute();
    assertEquals(
        2,
        client
            .newEvaluateExpressionCommand()
            .expression("=a+1")
            .variables(VARIABLES)
            .tenantId(TENANT)
            .execute()
            .getResult());

    client.newDeleteResourceCommand(all.getForm().getFirst().getFormKey()).execute();
    client
        .newDeleteResourceCommand(all.getProcesses().getFirst().getProcessDefinitionKey())
        .deleteHistory(true)
        .operationReference(1)
        .execute();
  }

  @Test
  void shouldTakeATextFileByRestOnly() {
    rest.newDeployResourceCommand().addResourceStringUtf8("Be brief", "prompt.txt").execute();

    var refused =
        assertThrows(
            ClientException.class,
            () -> grpc.newDeployResourceCommand().addResourceStringUtf8("Hi", "a.txt").execute());
    assertTrue(refused.getMessage().contains("unknown resource type"), refused::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "gRPC"})
  void shouldCreateChangeAndEndInstances(String api) {
    use(api);
    long first = deploy(serviceTask());
    long least = create();
    long most =
        client
            .newCreateInstanceCommand()
            .processDefinitionKey(first)
            .variables(VARIABLES)
            .startBeforeElement("step")
            .terminateAfterElement("step")
            .tags("a", "b")
            .businessId(id)
            .tenantId(TENANT)
            .execute()
            .getProcessInstanceKey();
    client.newSetVariablesCommand(least).variables(VARIABLES).execute();
    client
        .newSetVariablesCommand(stepOf(most))
        .variables(VARIABLES)
        .local(true)
        .operationReference(1)
        .execute();

    long second =
        deploy(
            serviceTask()
                + "<task id='other'/><sequenceFlow id='on' sourceRef='step' targetRef='other'/>");
    client
        .newMigrateProcessInstanceCommand(least)
        .migrationPlan(second)
        .addMappingInstruction("step", "step")
        .execute();
    var plan =
        MigrationPlan.newBuilder()
            .withTargetProcessDefinitionKey(second)
            .addMappingInstruction("step", "step")
            .build();
    client
        .newMigrateProcessInstanceCommand(most)
        .migrationPlan(plan)
        .operationReference(1)
        .execute();

    client.newModifyProcessInstanceCommand(least).moveElements("step", "step").execute();
    client
        .newModifyProcessInstanceCommand(least)
        .moveElements("step", "step", least)
        .withVariables(VARIABLES)
        .execute();
    client
        .newModifyProcessInstanceCommand(least)
        .moveElementsWithInferredAncestor("step", "step")
        .execute();
    client
        .newModifyProcessInstanceCommand(least)
        .moveElementsWithSourceParentAsAncestor("step", "step")
        .execute();
    client.newModifyProcessInstanceCommand(least).moveElement(stepOf(least), "step").execute();
    client
        .newModifyProcessInstanceCommand(least)
        .moveElement(stepOf(least), "step", least)
        .execute();
    client
        .newModifyProcessInstanceCommand(least)
        .moveElementWithInferredAncestor(stepOf(least), "step")
        .execute();
    client
        .newModifyProcessInstanceCommand(least)
        .moveElementWithSourceParentAsAncestor(stepOf(least), "step")
        .execute();
    client.newModifyProcessInstanceCommand(least).activateElement("step").execute();
    client
        .newModifyProcessInstanceCommand(most)
        .activateElement("step", most)
        .withVariables(VARIABLES)
        .withVariable("b", 2, "step")
        .and()
        .terminateElement(stepOf(most))
        .operationReference(1)
        .execute();
    client.newModifyProcessInstanceCommand(create()).terminateElements("step").execute();

    client.newCancelInstanceCommand(least).execute();
    client.newCancelInstanceCommand(create()).operationReference(1).execute();
    client.newDeleteProcessInstanceCommand(least).execute();
    client.newDeleteProcessInstanceCommand(most).operationReference(1).execute();

    deploy("<endEvent id='step'/>");
    client.newCreateInstanceCommand().bpmnProcessId(id).latestVersion().withResult().execute();
    var result =
        client
            .newCreateInstanceCommand()
            .bpmnProcessId(id)
            .version(3)
            .variables(Map.of("a", 1, "b", 2))
            .startBeforeElement("step")
            .tags("a")
            .businessId(id + "-2")
            .tenantId(TENANT)
            .withResult()
            .fetchVariables("a")
            .tenantId(TENANT)
            .requestTimeout(LONG)
            .execute();
    assertEquals(VARIABLES, result.getVariablesAsMap());
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "gRPC"})
  void shouldWorkOnJobs(String api) throws Exception {
    use(api);
    deploy(serviceTask());
    client.newCompleteCommand(newJob()).execute();
    create();
    ActivatedJob job =
        client
            .newActivateJobsCommand()
            .jobType(id)
            .maxJobsToActivate(9)
            .timeout(LONG)
            .workerName("w")
            .fetchVariables("a")
            .tenantIds(TENANT)
            .tenantFilter(TenantFilter.PROVIDED)
            .requestTimeout(LONG)
            .execute()
            .getJobs()
            .getFirst();
    client.newUpdateTimeoutCommand(job).timeout(LONG).execute();
    client.newUpdateTimeoutCommand(job).timeout(LONG).operationReference(1).execute();
    client.newUpdateJobCommand(job).updateRetries(2).execute();
    client.newUpdateJobCommand(job).updateTimeout(LONG).execute();
    client.newUpdateJobCommand(job).update(3, LONG.toMillis()).execute();
    client.newCompleteCommand(job).variables(VARIABLES).execute();

    client
        .newFailCommand(newJob())
        .retries(1)
        .retryBackoff(Duration.ofDays(1))
        .errorMessage("no")
        .variables(VARIABLES)
        .execute();
    client.newThrowErrorCommand(newJob()).errorCode("E").execute();
    client
        .newThrowErrorCommand(newJob())
        .errorCode("E")
        .errorMessage("no")
        .variables(VARIABLES)
        .execute();
    List<ActivatedJob> failed = List.of(newJob(), newJob(), newJob());
    for (ActivatedJob each : failed) client.newFailCommand(each).retries(0).execute();
    client.newUpdateRetriesCommand(failed.get(0)).retries(1).execute();
    client.newUpdateRetriesCommand(failed.get(1)).retries(1).operationReference(1).execute();
    client.newResolveIncidentCommand(incidentOf(failed.get(0))).execute();
    client.newResolveIncidentCommand(incidentOf(failed.get(1))).operationReference(1).execute();
    client
        .newResolveProcessInstanceIncidentsCommand(failed.get(2).getProcessInstanceKey())
        .execute();
  }

  @Test
  void shouldStreamJobs() throws Exception {
    deploy(serviceTask());
    var first = new CompletableFuture<ActivatedJob>();
    var second = new CompletableFuture<ActivatedJob>();
    var least = grpc.newStreamJobsCommand().jobType(id).consumer(first::complete).send();
    assertEquals(id, streamed(first).getType());
    least.cancel(true);

    deploy(with("serviceTask", "<zeebe:taskDefinition type='streamed'/>", ""));
    var most =
        grpc.newStreamJobsCommand()
            .jobType("streamed")
            .consumer(second::complete)
            .timeout(LONG)
            .workerName("w")
            .fetchVariables("a")
            .tenantIds(TENANT)
            .tenantFilter(TenantFilter.PROVIDED)
            .send();
    assertEquals("w", streamed(second).getWorker());
    most.cancel(true);
  }

  /// A client does not learn when its stream is open.
  private ActivatedJob streamed(CompletableFuture<ActivatedJob> job) throws Exception {
    while (true) {
      create();
      ActivatedJob taken = job.copy().completeOnTimeout(null, 200, TimeUnit.MILLISECONDS).get();
      if (taken != null) return taken;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "gRPC"})
  void shouldTakeTheResultsOfListeners(String api) {
    use(api);
    String listener =
        "<zeebe:taskListeners><zeebe:taskListener eventType='assigning' type='ID'/></zeebe:taskListeners>";
    deploy(
        with(
            "userTask",
            "<zeebe:userTask/><zeebe:assignmentDefinition assignee='ada'/>" + listener,
            ""));

    client.newCompleteCommand(newJob()).withResult(r -> r.forUserTask()).execute();
    client.newCompleteCommand(newJob()).withResult(r -> r.forUserTask().deny(true, "no")).execute();
    client
        .newCompleteCommand(newJob())
        .withResult(r -> r.forUserTask().clearDueDate().clearFollowUpDate())
        .execute();
    ActivatedJob job = newJob();
    client
        .newCompleteCommand(job)
        .withResult(
            r ->
                r.forUserTask()
                    .deny(false)
                    .correctAssignee("bob")
                    .correctDueDate(DATE)
                    .correctFollowUpDate(DATE)
                    .correctCandidateGroups(List.of("g"))
                    .correctCandidateUsers(List.of("u"))
                    .correctPriority(7))
        .execute();

    assertEquals(
        "bob",
        client.newUserTaskGetRequest(job.getUserTask().getUserTaskKey()).execute().getAssignee());
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "gRPC"})
  void shouldActivateAdHocActivities(String api) {
    use(api);
    deploy(with("adHocSubProcess", "<zeebe:taskDefinition type='ID'/>", "<manualTask id='tool'/>"));
    client.newCompleteCommand(newJob()).withResult(r -> r.forAdHocSubProcess()).execute();
    client
        .newCompleteCommand(newJob())
        .withResult(
            r ->
                r.forAdHocSubProcess()
                    .activateElement("tool")
                    .variables(VARIABLES)
                    .completionConditionFulfilled(false)
                    .cancelRemainingInstances(true))
        .execute();
    client
        .newCompleteCommand(activate())
        .withResult(r -> r.forAdHocSubProcess().completionConditionFulfilled(true))
        .execute();

    deploy("<adHocSubProcess id='step'><manualTask id='tool'/></adHocSubProcess>");
    client
        .newActivateAdHocSubProcessActivitiesCommand("" + stepOf(create()))
        .activateElement("tool")
        .execute();
    client
        .newActivateAdHocSubProcessActivitiesCommand("" + stepOf(create()))
        .activateElement("tool", VARIABLES)
        .cancelRemainingInstances(true)
        .execute();
  }

  @ParameterizedTest
  @ValueSource(strings = {"REST", "gRPC"})
  void shouldStartInstancesByMessagesSignalsAndConditions(String api) {
    use(api);
    long process =
        deploy(
            """
            <endEvent id='step'/>
            <startEvent id='a'><messageEventDefinition messageRef='m'/></startEvent>
            <startEvent id='b'><signalEventDefinition signalRef='s'/></startEvent>
            <startEvent id='c'><conditionalEventDefinition><condition>=a = 1</condition></conditionalEventDefinition></startEvent>
            """);

    client.newPublishMessageCommand().messageName(id).withoutCorrelationKey().execute();
    Runnable publish =
        () ->
            client
                .newPublishMessageCommand()
                .messageName(id)
                .correlationKey("k")
                .messageId("m")
                .timeToLive(Duration.ofDays(1))
                .variables(VARIABLES)
                .tenantId(TENANT)
                .execute();
    publish.run();
    client.newCorrelateMessageCommand().messageName(id).withoutCorrelationKey().execute();
    client
        .newCorrelateMessageCommand()
        .messageName(id)
        .correlationKey("l")
        .variables(VARIABLES)
        .tenantId(TENANT)
        .execute();
    client.newBroadcastSignalCommand().signalName(id).execute();
    client
        .newBroadcastSignalCommand()
        .signalName(id)
        .variables(VARIABLES)
        .tenantId(TENANT)
        .execute();
    client.newEvaluateConditionalCommand().variables(Map.of()).execute();
    client
        .newEvaluateConditionalCommand()
        .variables(VARIABLES)
        .processDefinitionKey(process)
        .tenantId(TENANT)
        .execute();

    assertEquals(
        7,
        rest.newProcessInstanceSearchRequest()
            .filter(f -> f.processDefinitionKey(process))
            .execute()
            .items()
            .size());
    client = rest;
    assertEquals(409, assertThrows(ProblemException.class, publish::run).code());
  }

  @Test
  void shouldWorkOnUserTasks() {
    deploy(with("userTask", "<zeebe:userTask/>", ""));
    create();
    create();
    var tasks =
        client.newUserTaskSearchRequest().filter(f -> f.bpmnProcessId(id)).execute().items();
    long least = tasks.get(0).getUserTaskKey();
    long most = tasks.get(1).getUserTaskKey();

    client.newAssignUserTaskCommand(least).assignee("ada").execute();
    client
        .newAssignUserTaskCommand(most)
        .assignee("ada")
        .allowOverride(false)
        .action("claim")
        .execute();
    client.newUnassignUserTaskCommand(least).execute();
    client.newUpdateUserTaskCommand(least).action("look").execute();
    client
        .newUpdateUserTaskCommand(least)
        .clearDueDate()
        .clearFollowUpDate()
        .clearCandidateGroups()
        .clearCandidateUsers()
        .execute();
    client
        .newUpdateUserTaskCommand(most)
        .action("plan")
        .dueDate(DATE)
        .followUpDate(DATE)
        .candidateGroups("g")
        .candidateUsers("u")
        .priority(7)
        .execute();
    client.newCompleteUserTaskCommand(least).execute();
    client.newCompleteUserTaskCommand(most).action("done").variables(VARIABLES).execute();

    assertEquals(7, client.newUserTaskGetRequest(most).execute().getPriority());
  }

  @Test
  void shouldBeginBatches() {
    long process = deploy(serviceTask());
    var batch =
        client
            .newCreateBatchOperationCommand()
            .processInstanceCancel()
            .filter(f -> f.processDefinitionId(id))
            .execute();
    client
        .newCreateBatchOperationCommand()
        .deleteProcessInstance()
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .resolveIncident()
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .migrateProcessInstance()
        .targetProcessDefinitionKey(process)
        .addMappingInstruction("step", "step")
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .modifyProcessInstance()
        .addMoveInstruction("step", "step")
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .deleteDecisionInstance()
        .filter(f -> f.decisionDefinitionId(id))
        .execute();

    // A batch of nothing has ended at once, so these are understood and find nothing to do.
    String key = batch.getBatchOperationKey();
    for (var command :
        List.of(
            client.newSuspendBatchOperationCommand(key),
            client.newResumeBatchOperationCommand(key),
            client.newCancelBatchOperationCommand(key)))
      assertEquals(404, assertThrows(ProblemException.class, command::execute).code());
  }

  @Test
  void shouldKeepDocuments() throws Exception {
    var least = client.newCreateDocumentCommand().content("hello").execute();
    var most =
        client
            .newCreateDocumentCommand()
            .content("hello")
            .documentId(id)
            .storeId(least.getStoreId())
            .contentType("text/plain")
            .fileName("a.txt")
            .timeToLive(Duration.ofDays(1))
            .customMetadata("a", 1)
            .processDefinitionId(id)
            .processInstanceKey(1)
            .execute();
    var few =
        client
            .newCreateDocumentBatchCommand()
            .addDocument()
            .content("a")
            .fileName("a")
            .done()
            .execute();
    var many =
        client
            .newCreateDocumentBatchCommand()
            .storeId(least.getStoreId())
            .processDefinitionId(id)
            .processInstanceKey(1)
            .addDocument()
            .content("a")
            .contentType("text/plain")
            .fileName("a.txt")
            .timeToLive(LONG)
            .customMetadata("a", 1)
            .done()
            .addDocument()
            .content("b")
            .fileName("b")
            .done()
            .execute();
    assertEquals(3, few.getCreatedDocuments().size() + many.getCreatedDocuments().size());

    try (var content = client.newDocumentContentGetRequest(least).execute()) {
      assertEquals("hello", new String(content.readAllBytes(), UTF_8));
    }
    client.newCreateDocumentLinkCommand(least.getDocumentId()).execute();
    client.newCreateDocumentLinkCommand(most).timeToLive(LONG).execute();
    client.newDeleteDocumentCommand(least.getDocumentId()).execute();
    client.newDeleteDocumentCommand(most).execute();
  }

  @Test
  void shouldChangeWhatHoldsForTheWholeCluster() {
    client.newGloballyScopedClusterVariableCreateRequest().create(id, 1).execute();
    client.newGloballyScopedClusterVariableUpdateRequest().update(id, VARIABLES).execute();
    client.newGloballyScopedClusterVariableDeleteRequest().delete(id).execute();
    client.newTenantScopedClusterVariableCreateRequest(TENANT).create(id, "a").execute();
    client.newTenantScopedClusterVariableUpdateRequest(TENANT).update(id, List.of(1)).execute();
    client.newTenantScopedClusterVariableDeleteRequest(TENANT).delete(id).execute();

    var all = GlobalTaskListenerEventType.ALL;
    client.newCreateGlobalTaskListenerRequest().id("least").type(id).eventType(all).execute();
    client
        .newCreateGlobalTaskListenerRequest()
        .id("most")
        .type(id)
        .eventTypes(all)
        .retries(2)
        .afterNonGlobal()
        .priority(7)
        .execute();
    client.newUpdateGlobalTaskListenerRequest("least").type(id).eventType(all).execute();
    client
        .newUpdateGlobalTaskListenerRequest("most")
        .type(id)
        .eventTypes(all)
        .retries(1)
        .beforeNonGlobal()
        .priority(8)
        .execute();
    for (String listener : List.of("least", "most"))
      client.newDeleteGlobalTaskListenerRequest(listener).execute();

    client.newPinClockCommand().time(Instant.now()).execute();
    client.newResetClockCommand().execute();
  }

  @Test
  void shouldChangeTheDirectory() {
    client.newCreateUserCommand().username("least").password("a long secret").execute();
    client
        .newCreateUserCommand()
        .username(id)
        .password("a long secret")
        .name("Ada")
        .email("ada@example.com")
        .execute();
    client.newUpdateUserCommand("least").execute();
    client
        .newUpdateUserCommand(id)
        .name("Ada L.")
        .email("al@example.com")
        .password("another secret")
        .execute();
    client.newCreateGroupCommand().groupId("least").name("n").execute();
    client.newCreateGroupCommand().groupId(id).name("n").description("d").execute();
    client.newUpdateGroupCommand("least").name("m").description("").execute();
    client.newCreateRoleCommand().roleId("least").name("n").execute();
    client.newCreateRoleCommand().roleId(id).name("n").description("d").execute();
    client.newUpdateRoleCommand("least").name("m").description("e").execute();
    client.newCreateTenantCommand().tenantId("least").name("n").execute();
    client.newCreateTenantCommand().tenantId(id).name("n").description("d").execute();
    client.newUpdateTenantCommand("least").name("m").execute();
    client.newUpdateTenantCommand(id).name("m").description("e").execute();
    client
        .newCreateMappingRuleCommand()
        .mappingRuleId(id)
        .name("n")
        .claimName("c")
        .claimValue("v")
        .execute();
    client.newUpdateMappingRuleCommand(id).name("m").claimName("d").claimValue("w").execute();

    long authorization =
        client
            .newCreateAuthorizationCommand()
            .ownerId(id)
            .ownerType(OwnerType.USER)
            .resourceId("*")
            .resourceType(ResourceType.RESOURCE)
            .permissionTypes(PermissionType.CREATE)
            .execute()
            .getAuthorizationKey();
    client
        .newUpdateAuthorizationCommand(authorization)
        .ownerId(id)
        .ownerType(OwnerType.GROUP)
        .resourcePropertyName("assignee")
        .resourceType(ResourceType.USER_TASK)
        .permissionTypes(PermissionType.READ)
        .execute();
    client.newDeleteAuthorizationCommand(authorization).execute();

    client.newAssignUserToGroupCommand().username(id).groupId(id).execute();
    client.newAssignClientToGroupCommand().clientId(id).groupId(id).execute();
    client.newAssignMappingRuleToGroupCommand().mappingRuleId(id).groupId(id).execute();
    client.newAssignRoleToUserCommand().roleId(id).username(id).execute();
    client.newAssignRoleToClientCommand().roleId(id).clientId(id).execute();
    client.newAssignRoleToGroupCommand().roleId(id).groupId(id).execute();
    client.newAssignRoleToMappingRuleCommand().roleId(id).mappingRuleId(id).execute();
    client.newAssignRoleToTenantCommand().roleId(id).tenantId(id).execute();
    client.newAssignUserToTenantCommand().username(id).tenantId(id).execute();
    client.newAssignClientToTenantCommand().clientId(id).tenantId(id).execute();
    client.newAssignGroupToTenantCommand().groupId(id).tenantId(id).execute();
    client.newAssignMappingRuleToTenantCommand().mappingRuleId(id).tenantId(id).execute();
    assertEquals(1, client.newUsersByTenantSearchRequest(id).execute().items().size());
    client.newUnassignUserFromGroupCommand().username(id).groupId(id).execute();
    client.newUnassignClientFromGroupCommand().clientId(id).groupId(id).execute();
    client.newUnassignMappingRuleFromGroupCommand().mappingRuleId(id).groupId(id).execute();
    client.newUnassignRoleFromUserCommand().roleId(id).username(id).execute();
    client.newUnassignRoleFromClientCommand().roleId(id).clientId(id).execute();
    client.newUnassignRoleFromGroupCommand().roleId(id).groupId(id).execute();
    client.newUnassignRoleFromMappingRuleCommand().roleId(id).mappingRuleId(id).execute();
    client.newUnassignRoleFromTenantCommand().roleId(id).tenantId(id).execute();
    client.newUnassignUserFromTenantCommand().username(id).tenantId(id).execute();
    client.newUnassignClientFromTenantCommand().clientId(id).tenantId(id).execute();
    client.newUnassignGroupFromTenantCommand().groupId(id).tenantId(id).execute();
    client.newUnassignMappingRuleFromTenantCommand().mappingRuleId(id).tenantId(id).execute();

    client.newDeleteMappingRuleCommand(id).execute();
    client.newDeleteTenantCommand(id).execute();
    client.newDeleteRoleCommand(id).execute();
    client.newDeleteGroupCommand(id).execute();
    client.newDeleteUserCommand(id).execute();
  }
}
