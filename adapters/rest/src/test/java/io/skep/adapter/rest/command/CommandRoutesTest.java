package io.skep.adapter.rest.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.Answer.InstanceCompleted;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.ReferencedCommand;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.Access;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Refused;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// From requests to commands, and from answers to responses.
class CommandRoutesTest {
  private static final String TENANT = "<default>";
  private static final InstanceCreated CREATED =
      new InstanceCreated(11, "order", 3, 12, TENANT, List.of("vip"), "");

  private final FakeEngine engine = new FakeEngine();

  private static JsonObject json(String text) {
    return JsonObject.parse(text.getBytes(UTF_8));
  }

  @Test
  void shouldCreateAnInstanceFromWhatTheJavaClientSends() {
    // given
    engine.reply = new Answered(CREATED);

    // when
    String answer =
        engine.call(
            "POST /v2/process-instances",
            """
            {"processDefinitionId":"order","processDefinitionVersion":-1,"variables":{"a":1.0},
             "tenantId":"<default>","startInstructions":[],"runtimeInstructions":[],"fetchVariables":[],
             "tags":[],"businessId":null}
            """);

    // then
    assertEquals(
        new CreateProcessInstance("order", -1, 0, json("{\"a\":1.0}"), null, TENANT),
        engine.command());
    assertEquals(
        "200 {\"processDefinitionId\":\"order\",\"processDefinitionVersion\":3,\"tenantId\":\"<default>\","
            + "\"variables\":{},\"processDefinitionKey\":\"11\",\"processInstanceKey\":\"12\","
            + "\"tags\":[\"vip\"],\"businessId\":null}",
        answer);
  }

  @Test
  void shouldAwaitTheResultAsLongAsTheClientSays() {
    // given
    engine.reply = new Answered(new InstanceCompleted(CREATED, json("{\"left\":2}")));

    // when
    String answer =
        engine.call(
            "POST /v2/process-instances",
            """
            {"processDefinitionKey":"11","awaitCompletion":true,"requestTimeout":2500,
             "fetchVariables":["left"],"tags":["vip"]}
            """);

    // then
    var create =
        new CreateProcessInstance(
            "", -1, 11, json("{}"), new ResultRequest(List.of("left")), TENANT);
    var details = new InstanceDetails(List.of("vip"), "", List.of());
    assertEquals(create.with(List.of(), details), engine.command());
    assertEquals(2500, engine.timeoutMs);
    assertTrue(answer.contains("\"variables\":{\"left\":2}"), answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                              | neither
          {"processDefinitionId":"a","processDefinitionKey":1}            | both
          {"processDefinitionId":"a","variables":[]}                      | [variables] cannot be parsed
          {"processDefinitionId":"a","tenantId":"other"}                  | multi-tenancy is disabled
          {"processDefinitionId":"a","variable":{}}                       | [variable] cannot be parsed
          {"processDefinitionId":"a","startInstructions":[{"id":"x"}]}    | startInstructions[0].elementId
          """)
  void shouldRefuseWhatMakesNoSense(String body, String reason) {
    // when
    String answer = engine.call("POST /v2/process-instances", body);

    // then
    assertTrue(answer.startsWith("400 ") && answer.contains(reason), answer);
    assertEquals(List.of(), engine.commands);
  }

  @Test
  void shouldDeployFilesWithTheTenantWhereverItStands() {
    // given
    var file = new Resource("a/order.bpmn", new byte[0]);
    engine.reply =
        new Answered(
            new ResourcesDeployed(
                5,
                List.of(new DeployedProcess("order", 2, 6, file, TENANT, false)),
                TENANT,
                List.of()));
    String form =
        """
        --X\r
        Content-Disposition: form-data; name="resources"; filename="a/order.bpmn"\r
        Content-Type: application/octet-stream\r
        \r
        <x/>\r
        --X\r
        Content-Disposition: form-data; name="tenantId"\r
        \r
        <default>\r
        --X--\r
        """;

    // when
    String answer =
        TestClient.send(
                engine.table,
                "POST /v2/deployments",
                "multipart/form-data; boundary=X",
                form.getBytes(UTF_8))
            .answer();

    // then
    var deploy = (DeployResources) engine.command();
    assertEquals("a/order.bpmn", deploy.resources().getFirst().name());
    assertEquals("<x/>", new String(deploy.resources().getFirst().content(), UTF_8));
    assertEquals(
        "200 {\"deploymentKey\":\"5\",\"tenantId\":\"<default>\",\"deployments\":[{\"processDefinition\":"
            + "{\"processDefinitionId\":\"order\",\"processDefinitionVersion\":2,\"resourceName\":\"a/order.bpmn\","
            + "\"tenantId\":\"<default>\",\"processDefinitionKey\":\"6\"},\"decisionDefinition\":null,"
            + "\"decisionRequirements\":null,\"form\":null,\"resource\":null}]}",
        answer);
  }

  @Test
  void shouldCancelWithAndWithoutABody() {
    assertEquals("204 ", engine.call("POST /v2/process-instances/12/cancellation", ""));
    assertEquals(new CancelProcessInstance(12), engine.command());

    engine.call("POST /v2/process-instances/12/cancellation", "{\"operationReference\":9}");
    assertEquals(new ReferencedCommand(new CancelProcessInstance(12), 9), engine.command());
  }

  @Test
  void shouldSayWhoAsksForAChange() {
    // given
    var ada =
        new Access() {
          @Override
          public boolean isOpen() {
            return false;
          }

          @Override
          public void identify(String authorization, Listener listener) {
            listener.identified(new Caller("ada", Set.of(Role.OPERATE), List.of()));
          }
        };

    // when
    String call = "POST /v2/process-instances/12/cancellation";
    TestClient.send(engine.table, call, "application/json", new byte[0], ada);

    // then
    assertEquals(
        AttributedCommand.ofProved(new CancelProcessInstance(12), "ada", false, ""),
        engine.command());
  }

  @Test
  void shouldReadAModification() {
    // when
    engine.call(
        "POST /v2/process-instances/12/modification",
        """
        {"activateInstructions":[{"elementId":"pay","variableInstructions":[{"variables":{"a":1}}]}],
         "terminateInstructions":[{"elementInstanceKey":"21"},{"elementId":"check"}],
         "moveInstructions":[{"sourceElementInstruction":{"sourceType":"byId","sourceElementId":"a"},
           "targetElementId":"b","ancestorScopeInstruction":{"ancestorScopeType":"sourceParent"}}]}
        """);

    // then
    assertEquals(
        new ModifyProcessInstance(
            12,
            List.of(new Activation("pay", -1, List.of(new ScopeVariables("", json("{\"a\":1}"))))),
            List.of(21L),
            List.of("check"),
            List.of(new Move("a", -1, "b", Ancestry.SOURCE_PARENT, -1, List.of()))),
        engine.command());
  }

  @Test
  void shouldReadWhatAListenerDecides() {
    // when
    engine.call(
        "POST /v2/jobs/3/completion",
        """
        {"result":{"type":"userTask","denied":true,"deniedReason":"no",
         "corrections":{"assignee":"","candidateGroups":[],"priority":null}}}
        """);

    // then: what is empty is taken away, and what is null stays
    var corrections = json("{\"assignee\":\"\",\"candidateGroups\":[]}");
    assertEquals(
        new CompleteJob(3, json("{}"), new JobResult(true, "no", corrections)), engine.command());
  }

  @Test
  void shouldFailAJobWithoutRetriesUnlessSomeAreGiven() {
    engine.call("POST /v2/jobs/3/failure", "");

    assertEquals(new FailJob(3, 0, 0, "", json("{}")), engine.command());
  }

  @Test
  void shouldClaimAndUnassignATask() {
    engine.call(
        "POST /v2/user-tasks/4/assignment", "{\"assignee\":\"ada\",\"allowOverride\":false}");
    assertEquals(new AssignUserTask(4, "ada", false, ""), engine.command());

    engine.call("DELETE /v2/user-tasks/4/assignee", "");
    assertEquals(new AssignUserTask(4, "", true, "unassign"), engine.command());
  }

  @Test
  void shouldClearTheListsOfATaskThatAreEmpty() {
    engine.call(
        "PATCH /v2/user-tasks/4", "{\"changeset\":{\"candidateUsers\":[],\"dueDate\":\"\"}}");

    Command expected = new UpdateUserTask(4, json("{\"candidateUsers\":[],\"dueDate\":\"\"}"), "");
    assertEquals(expected, engine.command());
  }

  @Test
  void shouldReturnTheInstanceThatAMessageWasCorrelatedWith() {
    // given
    engine.reply = new Answered(new MessageTaken(8, 12, TENANT));

    // when
    String answer = engine.call("POST /v2/messages/correlation", "{\"name\":\"paid\"}");

    // then
    assertEquals(
        "200 {\"tenantId\":\"<default>\",\"messageKey\":\"8\",\"processInstanceKey\":\"12\"}",
        answer);
  }

  @ParameterizedTest
  @CsvSource({
    "INVALID_ARGUMENT,400",
    "ALREADY_EXISTS,409",
    "NOT_FOUND,404",
    "INVALID_STATE,409",
    "PROCESSING_ERROR,500"
  })
  void shouldMapEachRejectionReasonToItsStatus(Reason reason, int status) {
    // given
    engine.reply = new Answered(new Rejection(reason, "so it is"));

    // when
    String answer = engine.call("POST /v2/jobs/3/completion", "");

    // then
    assertTrue(
        answer.startsWith(
            "%d {\"type\":\"about:blank\",\"title\":\"%s\",\"status\":%d,\"detail\":\"Command 'COMPLETE' rejected with code '%s': so it is\""
                .formatted(status, reason, status, reason)),
        answer);
  }

  @Test
  void shouldTakeAKeyOfNoPartitionForUnknown() {
    // given
    engine.reply = new Refused(io.skep.port.out.Reply.Reason.NO_SUCH_PARTITION, "so it is", -1);

    // when
    String answer = engine.call("POST /v2/process-instances/12/cancellation", "");

    // then
    assertTrue(answer.startsWith("404 "), answer);
    assertTrue(answer.contains("\"title\":\"NOT_FOUND\""), answer);
  }

  /// Client libraries send again what is answered with 503.
  @ParameterizedTest
  @EnumSource(io.skep.port.out.Reply.Reason.class)
  void shouldNotHaveACommandRepeatedThatMayHaveBeenRun(io.skep.port.out.Reply.Reason reason) {
    // given
    engine.reply = new Refused(reason, "so it is", -1);

    // when
    String answer = engine.call("POST /v2/process-instances/12/cancellation", "");

    // then
    if (answer.startsWith("503")) assertTrue(reason.isCertainlyNotRun());
  }

  @Test
  void shouldDeleteTheHistoryOfAResourceOnlyIfAsked() {
    String call = "POST /v2/resources/7/deletion";

    assertEquals("200 {\"resourceKey\":\"7\",\"batchOperation\":null}", engine.call(call, "{}"));
    assertEquals(
        "200 {\"resourceKey\":\"7\",\"batchOperation\":{\"batchOperationKey\":\"8\","
            + "\"batchOperationType\":\"DELETE_PROCESS_INSTANCE\"}}",
        engine.call(call, "{\"deleteHistory\":true}"));
  }
}
