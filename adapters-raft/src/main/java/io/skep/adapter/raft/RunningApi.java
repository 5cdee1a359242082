package io.skep.adapter.raft;

import io.skep.adapter.raft.log.Housekeeping;
import io.skep.adapter.raft.log.LogHost;
import io.skep.adapter.raft.log.MemberLog;
import io.skep.adapter.raft.membership.GossipNode;
import io.skep.adapter.raft.ratis.RatisServer;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.port.in.DiskRoom;
import io.skep.port.out.Membership;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What exists between the start and the stop of a broker's internal API.
///
/// @param logs those that are open
public record RunningApi(
    BrokerMarker marker,
    Admission admission,
    RatisServer server,
    GossipNode gossip,
    Housekeeping housekeeping,
    DiskRoom room,
    Membership membership,
    Set<MemberLog> logs)
    implements LogHost, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningApi.class);
  private static final long CLOSE_MS = 15_000;
  private static final long STOP_MS = 500;
  private static final long SERVER_CHECK_MS = 1_000;

  RunningApi(
      BrokerMarker marker,
      Admission admission,
      RatisServer server,
      GossipNode gossip,
      Housekeeping housekeeping,
      DiskRoom room,
      Membership membership) {
    this(
        marker,
        admission,
        server,
        gossip,
        housekeeping,
        room,
        membership,
        ConcurrentHashMap.newKeySet());
    housekeeping.everyBriefly(SERVER_CHECK_MS, server::logIfClosed);
    admission.onNewDirectory(() -> logs.forEach(MemberLog::writeNothing));
    // Repeated, because partitions may still be opening.
    admission
        .peers()
        .onStop(
            detail ->
                housekeeping.every(STOP_MS, () -> logs.forEach(log -> log.stopAsForeign(detail))));
  }

  @Override
  public boolean isOnlyBroker() {
    return membership.topology().hasOneBroker();
  }

  /// See [io.skep.port.out.PartitionLogs#closedRaft].
  @Nullable String closedRaft() {
    if (server.hasClosedByItself()) return "the Raft server has closed";
    List<String> groups =
        logs.stream().map(MemberLog::closedGroup).filter(Objects::nonNull).sorted().toList();
    return groups.isEmpty() ? null : String.join("; ", groups);
  }

  @Override
  public void close() {
    admission.abandon();
    closeLogs();
    gossip.stop();
    housekeeping.close();
    atOnce("the internal API", List.of(this::closeServer));
    marker.close();
  }

  private void closeServer() {
    try {
      server.close();
    } catch (IOException e) {
      LOG.warn("Could not close the internal API", e);
    }
  }

  /// At the same time: Ratis waits up to a second in each.
  private void closeLogs() {
    atOnce("all partitions", logs.stream().<Runnable>map(log -> log::close).toList());
  }

  /// Ratis has been seen to wait for ever for a thread of a partition that had met a fault. A stop
  /// must end nevertheless; what is on disk does not need its help.
  private static void atOnce(String what, List<Runnable> closings) {
    var left = new CountDownLatch(closings.size());
    for (Runnable closing : closings) {
      Thread.startVirtualThread(
          () -> {
            try {
              closing.run();
            } finally {
              left.countDown();
            }
          });
    }
    try {
      if (!left.await(CLOSE_MS, TimeUnit.MILLISECONDS))
        LOG.warn("Closing {} is still in progress after {} ms", what, CLOSE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
