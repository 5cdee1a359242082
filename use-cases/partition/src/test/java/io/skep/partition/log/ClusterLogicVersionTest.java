package io.skep.partition.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PreviousRelease;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.port.out.FakeMembership;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster that is upgraded while it works.
class ClusterLogicVersionTest {
  private static final Command DEPLOYMENT = new DeployResources(List.of(), "<default>");

  private final FakeMembership membership = new FakeMembership(3, 1);
  private final ClusterLogicVersion logic = new ClusterLogicVersion(membership);

  @Test
  void shouldUseThePreviousLogicVersionUntilAllBrokersAreUpgraded() {
    // given
    logic.acted(PreviousRelease.LOGIC_VERSION);
    membership.commonLogicVersion = PreviousRelease.LOGIC_VERSION;
    assertEquals(PreviousRelease.LOGIC_VERSION, logic.version());

    // when
    membership.commonLogicVersion = Engine.LOGIC_VERSION;

    // then
    assertEquals(Engine.LOGIC_VERSION, logic.version());

    // when: one is replaced by an older one after all
    logic.acted(Engine.LOGIC_VERSION);
    membership.commonLogicVersion = PreviousRelease.LOGIC_VERSION;

    // then
    assertEquals(Engine.LOGIC_VERSION, logic.version());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 8, 16, 17, 18})
  void shouldTakeASilentBrokerForThePreviousReleaseWhateverHasWrittenTheLog(int written) {
    // given
    membership.commonLogicVersion = 0;
    assertEquals(Engine.LOGIC_VERSION, logic.version());

    // when
    logic.acted(written);

    // then
    assertEquals(PreviousRelease.LOGIC_VERSION, logic.version());
  }

  @Test
  void shouldRefuseDeploymentsUntilAllBrokersAreUpgraded() {
    // given
    logic.acted(PreviousRelease.LOGIC_VERSION);
    membership.commonLogicVersion = PreviousRelease.LOGIC_VERSION;

    // then
    assertNull(logic.refusal(new ResolveIncident(1)));
    var rejection = assertInstanceOf(Rejection.class, logic.refusal(DEPLOYMENT));
    assertEquals(Rejection.Reason.INVALID_STATE, rejection.reason());
    assertTrue(rejection.message().contains("before you deploy"), rejection.message());

    // when
    membership.commonLogicVersion = Engine.LOGIC_VERSION;

    // then
    assertNull(logic.refusal(DEPLOYMENT));
  }
}
