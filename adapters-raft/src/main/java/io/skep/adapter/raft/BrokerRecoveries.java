package io.skep.adapter.raft;

import io.skep.adapter.raft.log.ClosedLog;
import io.skep.adapter.raft.log.LogEnd;
import io.skep.adapter.raft.ratis.RatisServer;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.snapshot.LostState;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.SurvivingLog;
import io.skep.port.out.RecoveryStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Stores the order of a forced recovery in the [BrokerMarker], and has the logs follow its layout.
final class BrokerRecoveries implements RecoveryStore {
  private final BrokerInternalApi api;
  private final InternalApiSettings settings;

  BrokerRecoveries(BrokerInternalApi api, InternalApiSettings settings) {
    this.api = api;
    this.settings = settings;
  }

  private BrokerMarker marker() {
    return api.running().marker();
  }

  @Override
  public @Nullable RecoveryOrder order() {
    return marker().order();
  }

  @Override
  public void keep(RecoveryOrder order) {
    marker().order(order);
  }

  @Override
  public boolean hasListened() {
    return api.running().admission().peers().hasListened();
  }

  @Override
  public List<SurvivingLog> logs(boolean areClosed, ToLongFunction<byte[]> timeOf) {
    BrokerMarker marker = marker();
    var logs = new ArrayList<SurvivingLog>();
    for (int id : marker.held()) {
      UUID group = marker.groupOf(id);
      try {
        if (areClosed) repair(id, group);
        LogEnd end = LogEnd.read(marker.logOf(group), group);
        if (end.index() < 0) continue;
        long timeMs = end.lastCommands().length == 0 ? 0 : timeOf.applyAsLong(end.lastCommands());
        logs.add(
            new SurvivingLog(
                id,
                marker.baseOf(id),
                end.term(),
                end.index(),
                end.currentTerm(),
                timeMs,
                marker.isCatchingUp(id)));
      } catch (IOException e) {
        throw LostState.cannotOpen(marker.logOf(group), id, e);
      }
    }
    return logs;
  }

  private void repair(int partitionId, UUID group) throws IOException {
    try (var log = new ClosedLog(partitionId, marker().logOf(group), group, settings)) {
      log.repair();
    }
  }

  /// Gives the logs their new members, if the stored layout is that of the stored order. To be
  /// called before any of them is opened. A crash only repeats this.
  void complete() {
    BrokerMarker marker = marker();
    RecoveryOrder order = marker.order();
    ClusterLayout layout = marker.layout();
    if (order == null || order.isPendingIn(layout)) return;
    for (int id : marker.held()) {
      Recovery.Fork fork = Recovery.forkOf(layout, id);
      if (fork == null || !fork.members().contains(settings.nodeId())) continue;
      UUID group = marker.groupOf(id);
      try (var log = new ClosedLog(id, marker.logOf(group), group, settings)) {
        log.continueFrom(fork, RatisServer.configuration(settings.clusterName(), fork.members()));
      } catch (IOException e) {
        throw LostState.cannotOpen(marker.logOf(group), id, e);
      }
      // It has promised nothing in the new history, and cannot be elected without the longest log.
      marker.caughtUp(id);
    }
    marker.order(null);
  }
}
