package io.skep.gateway.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ChangeRequest;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.protocol.ExporterProgress;
import io.skep.domain.protocol.QueryResult.BackupsRead;
import io.skep.domain.protocol.QueryResult.BrokerReport;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.gateway.backup.ForwardingBackups;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.admin.ClusterOverview.BackupsView;
import io.skep.port.in.admin.ClusterOverview.Overview;
import io.skep.port.in.backup.BackupMessages;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Three brokers that each hold both partitions; 0 leads the first, and 1 the second.
class ClusterOverviewTest {
  private static final BackupsRead NO_STORE = new BackupsRead(List.of(), "NO_STORE", "none");

  private final FakeMembership membership = FakeMembership.withLeaders(3, 2);
  private final FakeBrokers brokers = new FakeBrokers();
  private final SimulatedTime time = new SimulatedTime();
  private final List<Reply.Listener> listings = new ArrayList<>();
  private final ClusterOverviewUseCase cluster =
      new ClusterOverviewUseCase(
          membership,
          brokers,
          ForwardingBackups.of((_, _, _, listener) -> listings.add(listener)),
          time,
          time,
          new TopologyWatch(membership, time));

  private static BrokerReport report(ExporterProgress... exporters) {
    return new BrokerReport(
        true,
        List.of(),
        ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 2, 3)),
        List.of(
            new ReplicaReport(1, true, 10, null, null, 0),
            new ReplicaReport(2, true, 20, null, null, 0)),
        List.of(exporters));
  }

  private static Reply well(ExporterProgress... exporters) {
    return new Reply.Answered(report(exporters));
  }

  private static Reply refused(Reply.Reason reason) {
    return new Reply.Refused(reason, "no answer", -1);
  }

  /// @param replies of the brokers that are asked, in their order
  private CompletableFuture<Overview> ask(Reply... replies) {
    brokers.sent.clear();
    CompletableFuture<Overview> overview = cluster.read().toCompletableFuture();
    assertEquals(replies.length, brokers.sent.size());
    for (int i = 0; i < replies.length; i++) brokers.sent.get(i).listener().onReply(replies[i]);
    return overview;
  }

  private Overview read(Reply... replies) {
    CompletableFuture<Overview> overview = ask(replies);
    listings.getLast().onReply(new Reply.Answered(NO_STORE));
    return overview.resultNow();
  }

  private static String healths(Overview overview) {
    return overview.brokers().stream().map(each -> each.health()).toList()
        + " "
        + overview.partitions().stream().map(each -> each.health()).toList();
  }

  @Test
  void shouldTakeExportersFromTheLeadersAlone() {
    // given
    var first = new ExporterProgress("lines", 1, ExportPhase.PAUSED, 7, 3, "");
    var second = new ExporterProgress("lines", 2, ExportPhase.PAUSED, 20, 0, "");
    var ofFormerLeader = new ExporterProgress("lines", 1, ExportPhase.EXPORTING, 1, 1, "old");

    // when
    Overview overview = read(well(first), well(second), well(ofFormerLeader));

    // then
    assertTrue(overview.isHealthy());
    assertEquals(List.of(first, second), overview.exporters());
    assertEquals(new BackupsView(false, List.of(), 0, ""), overview.backups());
  }

  @Test
  void shouldShowAScalingChangeUntilItHasEnded() {
    ClusterLayout first = report().layout();
    var request = new ChangeRequest(null, List.of(), List.of(), null, 2);
    ClusterLayout begun = first.begin(ChangePlan.steps(first, request), 0);

    assertNull(read(well(), well(), well()).change());
    assertEquals(begun.change(), read(well(), knowing(begun), well()).change());
    assertNull(read(knowing(begun.expected()), knowing(begun), well()).change());
  }

  private static Reply knowing(ClusterLayout layout) {
    return new Reply.Answered(new BrokerReport(true, List.of(), layout, List.of(), List.of()));
  }

  @Test
  void shouldNotBeHealthyWhileAnExporterFails() {
    var failing = new ExporterProgress("lines", 1, ExportPhase.EXPORTING, 7, 3, "disk full");
    assertFalse(read(well(failing), well(), well()).isHealthy());
  }

  @Test
  void shouldKeepABrokerThatHasLeftWithItsAddressAndReplicas() {
    // given
    var before = membership.topology().broker(2);
    membership.die(2);

    // when
    Overview overview = read(well(), well());

    // then
    assertFalse(overview.isHealthy());
    assertEquals("[HEALTHY, HEALTHY, AWAY] [DEGRADED, DEGRADED]", healths(overview));
    assertEquals(before, overview.brokers().get(2).member());
    assertNull(overview.partitions().getFirst().replicas().get(2).role());
  }

  @Test
  void shouldNotNameALeaderThatDoesNotAnswer() {
    // when
    Overview overview = read(refused(Reply.Reason.TIMEOUT), well(), well());

    // then
    assertEquals("[AWAY, HEALTHY, HEALTHY] [UNAVAILABLE, DEGRADED]", healths(overview));
    assertNull(overview.partitions().getFirst().leader());
    assertEquals(ClusterOverviewUseCase.TIMEOUT_MS, brokers.last().timeoutMs());
  }

  @Test
  void shouldNotTakeALeaderWithoutAMajorityForAvailable() {
    Reply away = refused(Reply.Reason.UNREACHABLE);
    assertEquals(
        "[HEALTHY, AWAY, AWAY] [UNAVAILABLE, UNAVAILABLE]", healths(read(well(), away, away)));
  }

  @Test
  void shouldAnswerWithoutASlowStoreAndListItsBackupsNextTime() {
    // given
    CompletableFuture<Overview> first = ask(well(), well(), well());
    CompletableFuture<Overview> second = ask(well(), well(), well());

    // when
    time.pass(ClusterOverviewUseCase.TIMEOUT_MS);
    var all =
        LongStream.rangeClosed(1, 25)
            .mapToObj(id -> BackupMessages.of(new BackupReport(id, State.COMPLETED, "", List.of())))
            .toList();
    listings.getLast().onReply(new Reply.Answered(new BackupsRead(all, "", "")));
    BackupsView later = ask(well(), well(), well()).resultNow().backups();

    // then
    assertTrue(first.resultNow().backups().problem().contains("is still loading"));
    assertTrue(second.resultNow().isHealthy());
    assertEquals(1, listings.size());
    assertEquals(25, later.total());
    assertEquals(20, later.newest().size());
    assertEquals(25, later.newest().getFirst().id());
    assertFalse(read(well(), well(), well()).backups().hasStore(), "and then asks anew");
  }
}
