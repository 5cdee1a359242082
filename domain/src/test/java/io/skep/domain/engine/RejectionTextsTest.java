package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The texts of rejections, which users of Zeebe look for in tests and alarms.
class RejectionTextsTest {
  private final EngineFixture partition = new EngineFixture();

  private void assertText(String text, Command command) {
    Answer answer = partition.process(command).answer();
    assertEquals(text, assertInstanceOf(Rejection.class, answer).message());
  }

  private static CreateProcessInstance create(String id, int version, long key) {
    return new CreateProcessInstance(id, version, key, JsonObject.empty(), null, TENANT);
  }

  @Test
  void shouldWordNotFoundRejectionsAsZeebeDoes() {
    assertText(
        "Expected to find process definition with key '0', but none found", create("", 0, 0));
    assertText(
        "Expected to find process definition with process ID 'a', but none found",
        create("a", -1, 0));
    assertText(
        "Expected to find process definition with process ID 'a' and version '7', but none found",
        create("a", 7, 0));
    assertText(
        "Expected to cancel a process instance with key '5', but no such process was found",
        new CancelProcessInstance(5));
    assertText(
        "Expected to resolve incident with key '5', but no such incident was found",
        new ResolveIncident(5));
    assertText(
        "Expected to update job with key '5', but no such job was found",
        new UpdateJobRetries(5, 1));
    assertText(
        "Expected to complete job with key '5', but no such job was found",
        new CompleteJob(5, JsonObject.empty()));
    assertText(
        "Expected to update variables for element with key '5', but no such element was found",
        new SetVariables(5, JsonObject.empty(), false));
    assertText(
        "Expected to delete resource but no resource found with key `5`", new DeleteResource(5));
  }

  @Test
  void shouldWordInvalidRequestRejectionsAsZeebeDoes() {
    // given
    partition.deploy(ModelBuilder.process("p").start("start").task("pay").end("end"));
    partition.create("p");
    ActivatedJob taken = partition.activate("pay");
    partition.fail(taken, 1, 0);
    long job = taken.key();
    var message = new PublishMessage("paid", "a", 1_000, "id", JsonObject.empty(), TENANT);
    partition.process(message);

    // then
    assertText(
        "Expected to update retries for job with key '%d' with a positive amount of retries, but the amount given was '0'"
            .formatted(job),
        new UpdateJobRetries(job, 0));
    assertText(
        "Expected to update the timeout of job with key '%d', but it is not active".formatted(job),
        new UpdateJobTimeout(job, 1));
    assertText(
        "Expected to publish a new message with id 'id', but a message with that id was already published",
        message);
    assertText(
        "Expected at least a bpmnProcessId or a key greater than -1, but none given",
        create("", 0, -1));
    assertText(
        "Expected to deploy at least one resource, but none given",
        new DeployResources(List.of(), TENANT));
  }
}
