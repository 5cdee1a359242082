package io.skep.partition.log;

import static io.skep.domain.engine.EngineFixture.withLease;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.FakeMembership;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A cluster that is upgraded while it works.
class ClusterLogicVersionTest {
  private static final Command DEPLOYMENT = new DeployResources(List.of(), "<default>");

  private final FakeMembership membership = new FakeMembership(3, 1);
  private final FakeCodec codec = new FakeCodec();
  private final ClusterLogicVersion logic = new ClusterLogicVersion(membership, codec);

  private Answer refusal(Command command) {
    return logic.refusal(command, codec.encode(command));
  }

  @Test
  void shouldUseTheOldestBrokersLogicVersionUntilAllAreUpgraded() {
    // given
    logic.acted(1);
    membership.commonLogicVersion = 1;
    assertEquals(1, logic.version());

    // when
    membership.commonLogicVersion = Engine.LOGIC_VERSION;

    // then
    assertEquals(Engine.LOGIC_VERSION, logic.version());

    // when: one is replaced by an older one after all
    logic.acted(Engine.LOGIC_VERSION);
    membership.commonLogicVersion = 1;

    // then
    assertEquals(Engine.LOGIC_VERSION, logic.version());
  }

  @Test
  void shouldAssumeThatSilentBrokersAreOlderOnlyIfTheLogHasAnOlderVersion() {
    // given
    membership.commonLogicVersion = 0;

    // then
    assertEquals(Engine.LOGIC_VERSION, logic.version());

    // when
    logic.acted(1);

    // then
    assertEquals(1, logic.version());
  }

  @Test
  void shouldRefuseDeploymentsUntilAllBrokersAreUpgraded() {
    // given
    logic.acted(1);
    membership.commonLogicVersion = 1;

    // then
    assertNull(refusal(new ResolveIncident(1)));
    var rejection = assertInstanceOf(Rejection.class, refusal(DEPLOYMENT));
    assertEquals(Rejection.Reason.INVALID_STATE, rejection.reason());
    assertTrue(rejection.message().contains("upgrade"), rejection.message());
    assertTrue(rejection.message().contains("before you deploy"), rejection.message());

    // when
    membership.commonLogicVersion = Engine.LOGIC_VERSION;

    // then
    assertNull(refusal(DEPLOYMENT));
  }

  @Test
  void shouldRefuseDeploymentsWhileABrokerRunsThePreviousVersion() {
    // given
    logic.acted(Engine.LOGIC_VERSION - 1);
    membership.commonLogicVersion = Engine.LOGIC_VERSION - 1;

    // then
    assertNull(refusal(new ResolveIncident(1)));
    assertInstanceOf(Rejection.class, refusal(DEPLOYMENT));
  }

  @Test
  void shouldRefuseBatchesThatOlderBrokersCannotRead() {
    // given
    logic.acted(2);
    membership.commonLogicVersion = 2;
    var cancel = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    var suspend = BatchWork.of(BatchType.SUSPEND_PROCESS_INSTANCE);

    // then
    assertNull(refusal(new CreateBatch(1, 0, cancel, List.of())));
    assertInstanceOf(Rejection.class, refusal(new CreateBatch(1, 0, suspend, List.of())));
    assertInstanceOf(
        Rejection.class, refusal(new CreateBatch(1, 0, cancel.referenced(1), List.of())));
  }

  @Test
  void shouldRefuseLeasesAndPrioritiesFromAnyCallerUntilAllBrokersAreUpgraded() {
    // given
    logic.acted(6);
    membership.commonLogicVersion = 6;
    var poll = new ActivateJobs("work", "w", 1, 1, List.of(), List.of(), 1);
    var nothing = JsonObject.empty();
    JobChanges priority = JobChanges.NONE.withPriority(1);

    // then
    assertNull(refusal(PermittedCommand.of(JobChanges.NONE.withRetries(1).of(1, ""), Grants.NONE)));
    assertNotNull(refusal(withLease(poll)));
    assertNotNull(refusal(new CreateBatch(1, 0, BatchWork.updating(priority), List.of())));
    for (Command command :
        List.of(
            priority.of(1, ""),
            new CompleteJob(1, nothing, null, "t", ""),
            new CompleteJob(1, nothing, null, "", "id"),
            new FailJob(1, 1, 0, "", nothing, "t"),
            new ThrowError(1, "e", "", nothing, "t"))) {
      assertNotNull(refusal(command), command::toString);
      assertNotNull(refusal(PermittedCommand.of(command, Grants.NONE)), command::toString);
    }
  }
}
