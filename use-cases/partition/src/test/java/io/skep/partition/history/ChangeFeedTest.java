package io.skep.partition.history;

import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.protocol.PartitionQuery.AwaitChanges;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.search.Changes;
import io.skep.domain.search.Changes.Change;
import io.skep.partition.log.Asker;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply.Reason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeFeedTest {
  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1);

  @BeforeEach
  void deploy() {
    partition.elect(0);
    partition.deploy(oneTask());
  }

  private static Changes changes(Asker asker) {
    return Changes.read(assertInstanceOf(QueryResult.HistoryRead.class, asker.response()).result());
  }

  /// Asks for the first time, which says where changes begin.
  private long begin() {
    Asker first = partition.submit(new AwaitChanges(1, -1));
    world.time.pass(ChangeFeed.GATHER_MS);
    assertFalse(changes(first).isWhole());
    return changes(first).upTo();
  }

  @Test
  void shouldAnswerAWaitingRequestWhenAChangeOccurs() {
    // given
    Asker asker = partition.submit(new AwaitChanges(1, begin()));
    world.time.pass(1_000);
    assertFalse(asker.isTold());

    // when
    Answer created = partition.run(SimulatedPartition.create("order"));
    world.time.pass(ChangeFeed.GATHER_MS);

    // then
    long instance = assertInstanceOf(Answer.InstanceCreated.class, created).processInstanceKey();
    Changes changes = changes(asker);
    assertTrue(changes.isWhole());
    Change change = changes.changes().getFirst();
    assertEquals(
        List.of(instance), changes.changes().stream().map(Change::processInstanceKey).toList());
    assertEquals("<default>", change.tenantId());
    assertTrue(
        change.entities().containsAll(List.of("process-instances", "jobs")), change::toString);
  }

  @Test
  void shouldReportChangesBetweenTwoRequests() {
    // given
    long known = begin();
    partition.run(SimulatedPartition.create("order"));

    // when
    Asker asker = partition.submit(new AwaitChanges(1, known));
    world.time.pass(ChangeFeed.GATHER_MS);

    // then
    assertEquals(1, changes(asker).changes().size());
  }

  @Test
  void shouldReportDefinitionChangesPerTenant() {
    // given
    long known = begin();
    partition.run(new DeployResources(partition.deployment(oneTask()).resources(), "blue"));
    partition.run(new DeployResources(partition.deployment(oneTask()).resources(), "red"));

    // when
    Asker asker = partition.submit(new AwaitChanges(1, known));
    world.time.pass(ChangeFeed.GATHER_MS);

    // then
    assertEquals(
        List.of("0 blue [process-definitions]", "0 red [process-definitions]"),
        changes(asker).changes().stream()
            .map(c -> c.processInstanceKey() + " " + c.tenantId() + " " + c.entities())
            .toList());
  }

  @Test
  void shouldReturnNoChangesAfterTheTimeout() {
    // given
    Asker asker = partition.submit(new AwaitChanges(1, begin()));

    // when
    world.time.pass(ChangeFeed.TIMEOUT_MS);

    // then
    assertTrue(changes(asker).isWhole());
    assertEquals(List.of(), changes(asker).changes());
  }

  @Test
  void shouldRefuseWaitingRequestsAfterALeaderChange() {
    // given
    Asker asker = partition.submit(new AwaitChanges(1, begin()));

    // when
    partition.elect(1);

    // then
    assertEquals(Reason.NOT_LEADER, asker.refusal());
  }
}
