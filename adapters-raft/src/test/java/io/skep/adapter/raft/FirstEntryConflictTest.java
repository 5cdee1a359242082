package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.storage.SegmentName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker wins one of the first elections of a new partition, writes entry 0, and loses the
/// leadership before it has replicated the entry. The others commit a different entry 0.
@Tag("slow")
class FirstEntryConflictTest {
  @TempDir Path directory;
  @AutoClose private Cluster cluster;

  @Test
  void shouldReplaceAnUncommittedFirstEntryWhenHeartbeatsArriveBeforeEntries() throws IOException {
    // given: three terms or more, so that the stale entry's term lies between two of the others
    cluster = new Cluster(directory, 3, 1);
    cluster.entriesKept = 1_000;
    for (int round = 0; round < 3; round++) runOnce("entry-" + round);
    keepOnlyAStaleFirstEntry(directory.resolve("broker-2"));
    IntStream.range(0, 2).parallel().forEach(cluster::start);
    cluster.commit("last");

    // when: a full disk lets only heartbeats through
    Broker stale = cluster.startListening(2);
    stale.room.isEnough = false;
    stale.open();
    RecordingReplica.await("a heartbeat", () -> stale.log().leader() >= 0);
    RecordingReplica.pause(2_000);
    stale.room.isEnough = true;

    // then
    RecordingReplica.await("it to catch up", () -> stale.replica().state.contains("last"));
    assertEquals(
        List.of("entry-0", "entry-1", "entry-2", "last"),
        stale.replica().state.stream().distinct().toList());
  }

  /// Starts all brokers, replicates an entry to all of them, and stops them.
  private void runOnce(String entry) {
    List<Broker> brokers = IntStream.range(0, 3).parallel().mapToObj(cluster::start).toList();
    cluster.commit(entry);
    for (Broker broker : brokers)
      RecordingReplica.await(entry, () -> broker.replica().state.contains(entry));
    brokers.parallelStream().forEach(Broker::stop);
  }

  private static void keepOnlyAStaleFirstEntry(Path broker) throws IOException {
    Path current = RealLog.closed(broker).getParent();
    LogEntryProto first = RealLog.ratisReads(SegmentName.allIn(current).getFirst().file()).get(0);
    assertEquals(0, first.getIndex());
    try (var files = Files.walk(current.getParent())) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        if (!file.endsWith("raft-meta")) Files.delete(file);
    }
    var segment = SegmentName.open(current, 0).file().toFile();
    try (var log =
        new SegmentedRaftLogOutputStream(
            segment, false, 1 << 20, 4_096, ByteBuffer.allocateDirect(4_096))) {
      log.write(first.toBuilder().setTerm(first.getTerm() + 1).build());
    }
  }
}
