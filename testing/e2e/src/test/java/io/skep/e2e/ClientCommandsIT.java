package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.api.command.ClientException;
import io.camunda.client.api.command.MigrationPlan;
import io.camunda.client.api.command.ProblemException;
import io.camunda.client.api.command.enums.TenantFilter;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.api.response.DeploymentEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands that both gRPC and REST have.
@Tag("slow")
@Tag("api")
class ClientCommandsIT extends ClientCommands {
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
}
