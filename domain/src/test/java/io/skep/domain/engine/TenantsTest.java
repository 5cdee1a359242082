package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.FakeDecisions.decisions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer.DecisionEvaluated;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two tenants that use the same names.
class TenantsTest {
  private final EngineFixture partition = new EngineFixture();

  private DeployedProcess deploy(String tenantId, ModelBuilder model) {
    return deploy(tenantId, partition.file("a.bpmn", model.build())).processes().getFirst();
  }

  private ResourcesDeployed deploy(String tenantId, Resource file) {
    Answer answer = partition.process(new DeployResources(List.of(file), tenantId)).answer();
    return assertInstanceOf(ResourcesDeployed.class, answer);
  }

  private static ModelBuilder work(String type) {
    return ModelBuilder.process("order").start("start").task(type).end("end");
  }

  private Answer create(String tenantId, String processId, long definitionKey) {
    return partition
        .process(
            new CreateProcessInstance(
                processId, -1, definitionKey, json("{\"id\":\"7\"}"), null, tenantId))
        .answer();
  }

  private InstanceCreated create(String tenantId) {
    return assertInstanceOf(InstanceCreated.class, create(tenantId, "order", 0));
  }

  private List<ActivatedJob> activate(String type, int maxJobs, String... tenantIds) {
    var command =
        new ActivateJobs(type, "worker", 60_000, maxJobs, List.of(), List.of(tenantIds), 4_000_000);
    return assertInstanceOf(JobsActivated.class, partition.process(command).answer()).jobs();
  }

  private static List<String> tenantsOf(List<ActivatedJob> jobs) {
    return jobs.stream().map(ActivatedJob::tenantId).toList();
  }

  @Test
  void shouldCountVersionsByTenant() {
    // when
    DeployedProcess first = deploy("a", work("one"));
    DeployedProcess second = deploy("a", work("two"));
    Resource file = partition.file("a.bpmn", work("one").build());
    DeployedProcess others = deploy("b", file).processes().getFirst();
    DeployedProcess again = deploy("b", file).processes().getFirst();

    // then
    assertEquals(List.of(1, 2, 1), List.of(first.version(), second.version(), others.version()));
    assertNotEquals(first.key(), others.key());
    assertEquals(others.key(), again.key());
  }

  @Test
  void shouldKeepVersionsPerTenantAcrossRestartAndDeletion() {
    // given
    deploy("a", work("one"));
    DeployedProcess deleted = deploy("b", work("one"));
    partition.process(new DeleteResource(deleted.key()));

    // when
    partition.restart();

    // then
    assertEquals(2, deploy("b", work("one")).version());
    assertEquals(2, deploy("a", work("two")).version());
    assertEquals(1, deploy("c", work("one")).version());
  }

  @Test
  void shouldStartOnlyProcessesOfTheSameTenant() {
    // given
    DeployedProcess one = deploy("a", work("one"));
    deploy("b", work("two"));

    // when
    InstanceCreated created = create("a");

    // then
    assertEquals("a", created.tenantId());
    assertEquals(one.key(), created.processDefinitionKey());
    assertRejected(Reason.NOT_FOUND, create("b", "", one.key()));
    assertRejected(Reason.NOT_FOUND, create("<default>", "order", 0));
    assertInstanceOf(InstanceCreated.class, create("a", "", one.key()));
  }

  @Test
  void shouldCallProcessOfItsTenant() {
    // given
    deploy("b", ModelBuilder.process("child").start("start").task("theirs").end("end"));
    deploy("a", ModelBuilder.process("child").start("start").task("ours").end("end"));
    deploy("a", ModelBuilder.process("order").start("start").call("call", "child").end("end"));

    // when
    create("a");

    // then
    assertEquals(List.of("a"), tenantsOf(activate("ours", 5, "a")));
  }

  @Test
  void shouldActivateJobsOfTheRequestedTenantsInKeyOrder() {
    // given
    deploy("a", work("work"));
    deploy("b", work("work"));
    deploy("<default>", work("work"));
    for (String tenant : List.of("b", "a", "<default>", "a", "b")) create(tenant);

    // then
    assertEquals(List.of(), activate("work", 9, "c"));
    assertEquals(List.of("a", "<default>"), tenantsOf(activate("work", 2, "<default>", "a")));
    partition.restart();
    assertEquals(List.of("b", "a", "b"), tenantsOf(activate("work", 9, "a", "b")));
  }

  @Test
  @Tag("slow")
  void shouldFindJobsBehindManyJobsOfOtherTenants() {
    // given
    deploy("a", work("work"));
    deploy("b", work("work"));
    for (int i = 0; i < 200; i++) create("b");
    create("a");

    // then
    assertEquals(List.of("a"), tenantsOf(activate("work", 1, "a")));
  }

  @Test
  void shouldPushNoJobOfAnotherTenant() {
    // given
    deploy("a", work("work"));
    create("a");
    long job = partition.state().jobs().nextActivatable(List.of("\0a\0work")).key();

    // when
    var stream =
        new StreamJobs(
            1,
            "work",
            "worker",
            60_000,
            List.of(),
            List.of("b"),
            4_000_000,
            List.of(job),
            null,
            false);
    var answer = (JobsActivated) partition.process(stream).answer();

    // then
    assertEquals(List.of(), answer.jobs());
  }

  @Test
  void shouldKeepQualifiedNamesDistinctFromNamesThatImitateThem() {
    assertEquals("work", Tenants.qualify("work", "<default>"));
    assertEquals("work", Tenants.qualify("work", ""));
    assertNotEquals(Tenants.qualify("work", "a"), Tenants.qualify("\0a\0work", "<default>"));
    assertNotEquals(Tenants.qualify("work", "a"), Tenants.qualify("work", "b"));
  }

  @Test
  void shouldCorrelateWithinATenant() {
    // given
    for (String tenant : List.of("a", "b"))
      deploy(
          tenant,
          ModelBuilder.process("order").startOnMessage("start", "paid").task("ship").end("end"));

    // when
    partition.process(new PublishMessage("paid", "7", 60_000, "", json("{}"), "b"));

    // then
    assertEquals(List.of(), activate("ship", 5, "a"));
    assertEquals(List.of("b"), tenantsOf(activate("ship", 5, "b")));
  }

  @Test
  void shouldBroadcastSignalsWithinATenant() {
    // given
    for (String tenant : List.of("a", "b"))
      deploy(
          tenant,
          ModelBuilder.process("order").startOnSignal("start", "go").task("run").end("end"));

    // when
    partition.process(new BroadcastSignal("go", json("{}"), "a"));

    // then
    assertEquals(List.of("a"), tenantsOf(activate("run", 5, "a", "b")));
  }

  @Test
  void shouldEvaluateDecisionsOfATenant() {
    // given
    Resource rules = partition.file("rules.dmn", decisions("rules", "discount"));
    deploy("a", rules);
    long theirs = deploy("b", rules).resources().getFirst().decisions().getFirst().key();

    // then
    var evaluated =
        assertInstanceOf(
            DecisionEvaluated.class,
            partition
                .process(new EvaluateDecision("discount", 0, json("{\"x\":5}"), "b"))
                .answer());
    assertEquals(theirs, evaluated.result().decision().key());
    assertRejected(
        Reason.INVALID_ARGUMENT,
        partition.process(new EvaluateDecision("", theirs, json("{\"x\":5}"), "a")).answer());
  }

  @Test
  void shouldMigrateNothingToAnotherTenant() {
    // given
    deploy("a", work("work"));
    long theirs = deploy("b", work("work")).key();
    long instance = create("a").processInstanceKey();

    // then
    assertRejected(
        Reason.NOT_FOUND,
        partition.process(new MigrateProcessInstance(instance, theirs, List.of())).answer());
    assertTrue(partition.isRunning(instance));
  }

  @Test
  void shouldStartProcessesOfEachTenantByTheirTimers() {
    // given
    for (String tenant : List.of("a", "b"))
      deploy(
          tenant,
          ModelBuilder.process("order")
              .startOnTimer("start", Events.after("PT10S"))
              .task("run")
              .end("end"));

    // when
    partition.pass(Duration.ofSeconds(10));

    // then
    assertEquals(List.of("a", "b"), tenantsOf(activate("run", 5, "a", "b")));
  }
}
