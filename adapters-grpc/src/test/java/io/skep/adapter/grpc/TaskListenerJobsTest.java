package io.skep.adapter.grpc;

import static io.skep.domain.json.JsonObject.parse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.JobResult;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.JobResultActivateElement;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.JobResultCorrections;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StringList;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskListenerJobsTest {

  @Test
  void shouldReadWhatAListenerDecides() {
    // given
    var corrections =
        JobResultCorrections.newBuilder()
            .setAssignee("")
            .setPriority(7)
            .setCandidateUsers(StringList.newBuilder().addValues("a\"b"));
    var request =
        CompleteJobRequest.newBuilder()
            .setJobKey(5)
            .setResult(
                JobResult.newBuilder()
                    .setDenied(true)
                    .setDeniedReason("no")
                    .setCorrections(corrections))
            .build();

    // when
    var command = assertInstanceOf(CompleteJob.class, JobResults.complete(request));

    // then
    assertEquals(5, command.jobKey());
    assertEquals(true, command.result().denied());
    assertEquals("no", command.result().deniedReason());
    assertEquals(
        "{\"assignee\":\"\",\"candidateUsers\":[\"a\\\"b\"],\"priority\":7}",
        command.result().corrections().toString());
  }

  @Test
  void shouldReadWhatIsNextInAnAdHocSubProcess() {
    // given
    var activity =
        JobResultActivateElement.newBuilder().setElementId("ask").setVariables("{\"a\":1}");
    var result =
        JobResult.newBuilder().addActivateElements(activity).setIsCancelRemainingInstances(true);

    // when
    var request = CompleteJobRequest.newBuilder().setResult(result).build();
    var command = assertInstanceOf(CompleteJob.class, JobResults.complete(request));

    // then
    assertEquals("ask", command.result().activities().getFirst().elementId());
    assertEquals("{\"a\":1}", command.result().activities().getFirst().variables().toString());
    assertEquals(true, command.result().endsRest());
    assertEquals(false, command.result().done());
  }

  @Test
  void shouldIncludeTheUserTaskInAListenerJob() {
    // given
    var headers =
        """
        {"io.camunda.zeebe:userTaskKey":"12","io.camunda.zeebe:priority":"50",\
        "io.camunda.zeebe:changedAttributes":"[\\"assignee\\"]","io.camunda.zeebe:assignee":"ada"}""";
    var job =
        new ActivatedJob(
            1,
            "check",
            2,
            "order",
            1,
            3,
            "ask",
            4,
            parse(headers.getBytes(UTF_8)),
            "worker",
            3,
            9,
            parse("{}".getBytes(UTF_8)),
            "<default>",
            JobKind.ASSIGNING_LISTENER,
            List.of(),
            null);

    // when
    var task = Responses.job(job).getUserTask();

    // then
    assertEquals(12, task.getUserTaskKey());
    assertEquals("ada", task.getAssignee());
    assertEquals(50, task.getPriority());
    assertEquals(List.of("assignee"), task.getChangedAttributesList());
  }
}
