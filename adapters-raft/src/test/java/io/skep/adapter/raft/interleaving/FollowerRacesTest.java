package io.skep.adapter.raft.interleaving;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.ratis.ElectionTimeouts;
import io.skep.adapter.raft.ratis.RatisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// One real follower, whose threads the test holds. The test sends the requests of brokers 1 and 2.
@Tag("slow")
@Isolated("hooks act on all brokers in the JVM")
class FollowerRacesTest {
  private static final String BEFORE_APPEND = "RaftServerImpl.appendEntriesAsync:\\d+>append";
  private static final String BEFORE_FLUSH = "SegmentedRaftLogWorker.\\w+:\\d+>flush";
  private static final TermIndex FIRST = TermIndex.valueOf(1, 0);

  /// For a wrong reply to arrive. A slow machine can only hide one.
  private static final long WRONG_REPLY_MS = 500;

  @AutoClose private static final Hooks HOOKS = new Hooks();

  @TempDir Path directory;
  private Cluster cluster;
  private Broker follower;
  private RaftServer.Division division;
  private ScriptedPeer peer;
  private Breakpoint breakpoint = new Breakpoint(_ -> false);

  @BeforeEach
  void followBroker1() {
    var timeouts = new ElectionTimeouts();
    timeouts.disable(0);
    cluster = new Cluster(directory, 3, 1);
    cluster.opener = timeouts.opener(System::nanoTime);
    follower = cluster.start(0);
    division = RatisAccess.division(follower);
    peer = new ScriptedPeer(follower);
    assertTrue(succeeds(peer.append(1, 1, null, -1, "first")));
  }

  @AfterEach
  void close() {
    breakpoint.close();
    peer.close();
    cluster.close();
  }

  private void holdAt(String boundary) {
    breakpoint = new Breakpoint(reached -> reached.matches(boundary));
    HOOKS.atBoundary(breakpoint);
  }

  private static boolean succeeds(CompletableFuture<AppendEntriesReplyProto> reply) {
    return reply.join().getResult() == AppendResult.SUCCESS;
  }

  @Test
  void shouldNotConfirmAnEntryAndVoteForACandidateThatLacksIt() {
    // given
    holdAt(BEFORE_APPEND);
    var append = peer.append(1, 1, FIRST, 0, "late");
    breakpoint.awaitThread();

    // when
    var vote = peer.askForVote(2, 2, FIRST);
    breakpoint.awaitAnswerOrWait(vote);
    breakpoint.close();

    // then
    assertFalse(succeeds(append) && vote.join().getServerReply().getSuccess());
  }

  @Test
  void shouldNotLetALateAppendOverwriteAnEntryOfTheNextLeader() {
    // given
    holdAt(BEFORE_APPEND);
    var late = peer.append(1, 1, FIRST, 0, "late");
    breakpoint.awaitThread();

    // when
    var next = peer.append(2, 2, FIRST, 0, "next");
    breakpoint.awaitAnswerOrWait(next);
    breakpoint.close();
    late.join();

    // then
    assertTrue(succeeds(next));
    assertEquals(TermIndex.valueOf(2, 1), division.getRaftLog().getLastEntryTermIndex());
  }

  @Test
  void shouldReportItsNewTermIfThatChangesWhileAnEntryIsWritten() {
    // given
    holdAt(BEFORE_FLUSH);
    var append = peer.append(1, 1, FIRST, 0, "slow");
    breakpoint.awaitThread();

    // when
    peer.askForVote(2, 2, FIRST).join();
    breakpoint.close();

    // then
    assertEquals(AppendResult.NOT_LEADER, append.join().getResult());
    assertEquals(2, append.join().getTerm());
  }

  @Test
  void shouldConfirmARepeatedEntryOnlyOnceItIsOnDisk() {
    // given
    holdAt(BEFORE_FLUSH);
    var original = peer.append(1, 1, FIRST, 0, "slow");
    breakpoint.awaitThread();

    // when
    var repeated = peer.append(1, 1, FIRST, 0, "slow");
    RecordingReplica.pause(WRONG_REPLY_MS);

    // then
    assertFalse(repeated.isDone());
    breakpoint.close();
    assertTrue(succeeds(original) && succeeds(repeated));
  }

  @Test
  void shouldConfirmEntriesAfterATruncationOnlyOnceTheyAreOnDisk() {
    // given: the log writer finds a truncation and two entries in its queue
    assertTrue(succeeds(peer.append(1, 1, FIRST, 0, "a", "b", "c", "d")));
    holdAt("SegmentedRaftLogWorker.TruncateLog.execute:.*");
    final Breakpoint truncation = breakpoint;
    var replacing = peer.append(2, 2, FIRST, 0, "x");
    truncation.awaitThread();
    var following = peer.append(2, 2, TermIndex.valueOf(2, 1), 0, "y");
    RecordingReplica.await("both entries", () -> division.getRaftLog().getNextIndex() == 3);

    // when
    holdAt(BEFORE_FLUSH);
    truncation.close();
    breakpoint.awaitThread();
    RecordingReplica.pause(WRONG_REPLY_MS);

    // then
    assertFalse(replacing.isDone());
    breakpoint.close();
    assertTrue(succeeds(replacing) && succeeds(following));
  }

  @Test
  void shouldTakeNoEntriesOfATermThatItCouldNotStore() throws IOException {
    // given
    Path current = division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    Path obstacle = Files.createDirectory(current.resolve("raft-meta.tmp"));
    assertThrows(CompletionException.class, peer.append(2, 2, FIRST, 0, "next")::join);

    // when
    var repeated = peer.append(2, 2, FIRST, 0, "next");

    // then
    assertThrows(CompletionException.class, repeated::join);
    Files.delete(obstacle);
    assertTrue(succeeds(peer.append(2, 2, FIRST, 0, "next")));
    assertEquals(2, RatisAccess.storedVote(follower).getTerm());
  }

  @Test
  void shouldInstallNoSnapshotWhileEntriesAreWritten() {
    // given
    holdAt(BEFORE_FLUSH);
    var hasBegun = new AtomicBoolean();
    HOOKS.atBoundary(
        breakpoint.andThen(
            reached -> hasBegun.compareAndSet(false, reached.endsWith(">appendSnapshot"))));
    final var append = peer.append(1, 1, FIRST, 0, "slow");
    breakpoint.awaitThread();

    // when
    peer.install(1, lastChunk(1, TermIndex.valueOf(1, 9))).isDone();
    RecordingReplica.pause(WRONG_REPLY_MS);

    // then
    assertFalse(hasBegun.get());
    breakpoint.close();
    assertTrue(succeeds(append));
    RecordingReplica.await("the installation to begin", hasBegun::get);
  }

  @Test
  void shouldUseItsLogIfThatHasTheLastEntryOfASnapshot() {
    // given
    assertTrue(succeeds(peer.append(1, 1, FIRST, 0, "a", "b", "c")));

    // when
    var reply = peer.install(1, lastChunk(1, TermIndex.valueOf(1, 2))).join();

    // then
    assertEquals(InstallSnapshotResult.ALREADY_INSTALLED, reply.getResult());
    assertTrue(succeeds(peer.append(1, 1, TermIndex.valueOf(1, 3), 4, "d")));
    RecordingReplica.await("all entries", () -> follower.replica().state.size() == 5);
    assertEquals(List.of("first", "a", "b", "c", "d"), follower.replica().state);
  }

  @Test
  void shouldDropTheEntriesThatASnapshotContradicts() {
    // given
    assertTrue(succeeds(peer.append(1, 1, FIRST, 0, "a", "b", "c")));

    // when: the chunk has no files, so the installation ends before it changes the log itself
    var reply = peer.install(2, lastChunk(2, TermIndex.valueOf(2, 2)));
    assertThrows(CompletionException.class, reply::join);

    // then
    assertEquals(TermIndex.valueOf(1, 1), division.getRaftLog().getLastEntryTermIndex());
  }

  @Test
  void shouldNotAdoptTheMembersInASnapshotOfAFormerLeader() {
    // given
    assertTrue(succeeds(peer.append(2, 2, FIRST, 0, "next")));
    var members =
        LogEntryProto.newBuilder()
            .setConfigurationEntry(RatisServer.configuration(cluster.name, List.of(0, 1)));

    // when
    var chunk =
        lastChunk(1, TermIndex.valueOf(1, 9)).setLastRaftConfigurationLogEntryProto(members);
    var reply = peer.install(1, chunk).join();

    // then
    assertEquals(InstallSnapshotResult.NOT_LEADER, reply.getResult());
    assertEquals(3, division.getRaftConf().getCurrentPeers().size());
  }

  private static InstallSnapshotRequestProto.Builder lastChunk(long leaderTerm, TermIndex last) {
    return InstallSnapshotRequestProto.newBuilder()
        .setLeaderTerm(leaderTerm)
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setRequestId("request")
                .setTermIndex(last.toProto())
                .setDone(true));
  }
}
