package io.skep.gateway.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer.ClusterIdentified;
import io.skep.domain.engine.admin.backup.BackupCommand.SeparateCopy;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.SimulatedTime;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Clusters of two brokers that all begin with the same ID.
class StoreOwnershipTest {
  private static final String SHARED = "shared";

  private final SimulatedTime time = new SimulatedTime();
  private final FakeLeases leases = new FakeLeases();
  private long lastRunId;

  @Test
  void shouldSeparateACopyWhoseOriginalAnswers() throws IOException {
    // given
    var original = new Cluster("original");
    assertEquals(SHARED, original.first.writerId());
    assertEquals(SHARED, original.second.writerId());

    // when
    var copy = new Cluster("copy");
    for (int round = 0; round < 10; round++) {
      for (Node node : new Node[] {copy.second, copy.first}) {
        String id = node.writerId();
        if (id != null) assertEquals("copy", id);
      }
      time.pass(StoreOwnership.WATCH_MS);
      original.first.ownership.watch();
      assertEquals(SHARED, original.second.writerId());
    }

    // then
    assertEquals("copy", copy.first.writerId());
    assertEquals("copy", copy.second.writerId());
    assertEquals(SHARED, original.first.writerId());
  }

  @Test
  void shouldKeepTheIdWithoutWaitingAfterAStop() throws IOException {
    var before = new Cluster("before");
    before.first.writerId();
    before.first.ownership.stop();

    assertEquals(SHARED, new Cluster("after").second.writerId());
  }

  @Test
  void shouldKeepTheIdAfterACrash() throws IOException {
    // given
    new Cluster("before").first.writerId();
    var after = new Cluster("after");
    assertNull(after.first.writerId());
    time.pass(StoreOwnership.ANSWER_MS - 1);
    assertNull(after.second.writerId());
    assertNull(after.first.writerId());

    // when
    time.pass(1);

    // then
    assertEquals(SHARED, after.first.writerId());
    assertEquals(SHARED, after.second.writerId());
  }

  @Test
  void shouldNotWaitAfterALeaderChange() throws IOException {
    // given
    var cluster = new Cluster("other");
    cluster.first.writerId();

    // when
    cluster.leaders.lead(1, 1);

    // then
    assertEquals(SHARED, cluster.second.writerId());
    assertEquals(cluster.second.runId, leases.read(SHARED).runId());
  }

  @Test
  void shouldStopWritingUnderAnIdThatWasTakenDuringAnOutage() throws IOException {
    // given
    var original = new Cluster("original");
    original.first.writerId();
    var copy = new Cluster("copy");
    copy.first.writerId();
    time.pass(StoreOwnership.ANSWER_MS);
    assertEquals(SHARED, copy.first.writerId());

    // when
    assertNull(original.first.writerId());
    copy.first.ownership.watch();
    original.first.ownership.watch();

    // then
    assertEquals("original", original.first.writerId());
  }

  @Test
  void shouldLetRetentionMakeRoomInAFullStore() throws IOException {
    leases.isFull = true;

    assertEquals(SHARED, new Cluster("other").first.writerId());
  }

  private final class Cluster {
    final FakeMembership leaders = FakeMembership.withLeaders(2, 1);
    final CommandGatewayFixture fixture = new CommandGatewayFixture();
    final FakeBrokers brokers = fixture.brokers;
    final Set<Long> runIds = new HashSet<>();
    final Node first = new Node(this, 0);
    final Node second = new Node(this, 1);
    String id = SHARED;

    Cluster(String idOfCopy) {
      brokers.onSend =
          () -> {
            if (brokers.last().command() instanceof SeparateCopy) id = idOfCopy;
            brokers.last().answer(new ClusterIdentified(new ClusterIdentity(id, "", id, 0, 0, 0)));
          };
    }
  }

  private final class Node implements Membership, OperatorLog {
    final long runId = ++lastRunId;
    final Cluster cluster;
    final StoreOwnership ownership;

    Node(Cluster cluster, int nodeId) {
      this.cluster = cluster;
      cluster.runIds.add(runId);
      cluster.fixture.gateway(cluster.leaders);
      var partitions =
          cluster.fixture.broadcast(cluster.leaders, new TopologyWatch(cluster.leaders, time));
      var own = new OwnCluster(partitions, this, null, null);
      var plan = new BackupPlan(nodeId, "", 0, null, null);
      ownership = new StoreOwnership(plan, leases, own, this, time, time, this);
    }

    /// `null` while it must not write.
    String writerId() throws IOException {
      var confirmation = ownership.current();
      return confirmation == null ? null : confirmation.clusterId();
    }

    @Override
    public long runId() {
      return runId;
    }

    @Override
    public boolean hasMet(long other) {
      return cluster.runIds.contains(other);
    }

    @Override
    public Topology topology() {
      return cluster.leaders.topology();
    }

    @Override
    public void onChange(Consumer<Topology> listener) {}

    @Override
    public void publish(PartitionState state) {}

    @Override
    public void correct(int partitionId, int leader) {}

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {}

    @Override
    public void error(String message, Throwable cause) {
      throw new AssertionError(message, cause);
    }
  }
}
