package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.adapter.raft.storage.CommitMark;
import io.skep.domain.cluster.admission.CatchUp;
import io.skep.domain.cluster.admission.CommitPoint;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.cluster.admission.ReplicaHold.Reason;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.port.out.LogException;
import io.skep.port.out.OtherHistoryException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a replica out of elections until it has caught up, and stops it before a leader of another
/// history overwrites its log. Safe for use by any thread.
final class ReplicaGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaGuard.class);

  /// An election takes less, also on a busy machine.
  private static final long EXPLAIN_AFTER_NANOS = 5_000_000_000L;

  private final int partitionId;
  private final BrokerMarker marker;
  private final Path directory;
  private final CommitMark mark;
  private final CommitPoint atStart;

  /// See [Recovery.Fork#term]; 0 without a forced recovery.
  private final long recoveredTerm;

  private final Peers peers;
  private final ReplicaStateMachine machine;
  private final CatchUp catchUp = new CatchUp();
  private final FirstCatchUp firstCatchUp = new FirstCatchUp();
  private volatile boolean isCatchingUp;
  private volatile @Nullable ReplicaHold stopped;
  private long ledAtNanos = System.nanoTime();
  private @Nullable ReplicaHold explained;

  /// To be created before Ratis opens the log.
  ReplicaGuard(int partitionId, BrokerMarker marker, Peers peers, ReplicaStateMachine machine) {
    this.partitionId = partitionId;
    this.marker = marker;
    this.peers = peers;
    this.machine = machine;
    directory = marker.logOf(marker.groupOf(partitionId));
    isCatchingUp = marker.beginCatchUp(partitionId);
    mark = new CommitMark(directory);
    atStart = mark.point();
    Recovery.Fork fork = Recovery.forkOf(marker.layout(), partitionId);
    recoveredTerm = fork == null ? 0 : fork.term();
  }

  private CommitPoint applied() {
    TermIndex last = machine.getLastAppliedTermIndex();
    return last == null ? CommitPoint.NONE : new CommitPoint(last.getTerm(), last.getIndex());
  }

  /// Whether the replica may vote and stand for election.
  boolean mayVote() {
    if (isCatchingUp) checkCatchUp();
    return !isCatchingUp && stopped == null;
  }

  private synchronized void checkCatchUp() {
    if (!isCatchingUp || !catchUp.isReachedAt(applied())) return;
    try {
      marker.caughtUp(partitionId);
    } catch (LogException e) {
      machine.fail(e);
      return;
    }
    isCatchingUp = false;
    LOG.info("Partition {} has caught up, and votes from now on", partitionId);
  }

  /// Whether Ratis may process a request for a vote. After a forced recovery, a majority of the
  /// survivors may lack entries that the longest log has.
  boolean accepts(RequestVoteRequestProto vote) {
    return mayVote() && vote.getCandidateLastEntry().getTerm() >= recoveredTerm;
  }

  /// Whether Ratis may process a leader's entries or heartbeat.
  boolean accepts(AppendEntriesRequestProto append) {
    long term = append.getLeaderTerm();
    CommitPoint committed = mark.point().max(applied());
    long leaderCommit = committedByLeader(append);
    if (atStart.isBeyond(term, leaderCommit, machine.currentTerm()))
      stopFor(atStart, "has committed only up to entry " + leaderCommit);
    if (append.hasPreviousLog()) compare(committed, term, append.getPreviousLog());
    for (LogEntryProto entry : append.getEntriesList())
      compare(committed, term, entry.getTerm(), entry.getIndex());
    if (stopped != null || (isCatchingUp && !follow(term, leaderCommit))) return false;
    noteLeader(term, leaderCommit);
    return true;
  }

  /// Takes note of what a leader has committed, for [#hasCaughtUp].
  void noteLeader(long term, long committedIndex) {
    firstCatchUp.follow(term, committedIndex, machine.currentTerm());
  }

  /// See [io.skep.port.out.PartitionLog#hasCaughtUp].
  boolean hasCaughtUp() {
    return firstCatchUp.isDone(applied(), machine.isLeading());
  }

  /// The leader's commit index. The request's `leaderCommit` is not that: Ratis lowers it to the
  /// last entry that the request covers, which is 0 in the first requests to a follower.
  static long committedByLeader(AppendEntriesRequestProto append) {
    long index = append.getLeaderCommit();
    for (CommitInfoProto member : append.getCommitInfosList()) {
      if (member.getServer().getId().equals(append.getServerRequest().getRequestorId()))
        index = Math.max(index, member.getCommitIndex());
    }
    return index;
  }

  /// Whether Ratis may process a piece of a leader's snapshot.
  boolean accepts(InstallSnapshotRequestProto install) {
    if (install.hasSnapshotChunk())
      compare(
          mark.point().max(applied()),
          install.getLeaderTerm(),
          install.getSnapshotChunk().getTermIndex());
    return stopped == null;
  }

  private synchronized boolean follow(long term, long committedIndex) {
    return catchUp.follow(term, committedIndex, peers.newestTerm(partitionId));
  }

  private void compare(CommitPoint committed, long leaderTerm, TermIndexProto entry) {
    compare(committed, leaderTerm, entry.getTerm(), entry.getIndex());
  }

  private void compare(CommitPoint committed, long leaderTerm, long term, long index) {
    if (committed.isContradictedBy(leaderTerm, term, index))
      stopFor(committed, "has entry %d of term %d".formatted(index, term));
  }

  private void stopFor(CommitPoint committed, String finding) {
    if (stopped != null) return;
    String detail =
        ("Expected the leader to have entry %d of term %d, which is committed in '%s', but the leader %s:"
                + " its log is of another history, for example from an older copy of the data directories."
                + " The replica has stopped and keeps its files, which may be the only copy of acknowledged data."
                + " See 'A replica from another history' in docs/operate/disaster-recovery.md")
            .formatted(committed.index(), committed.term(), directory, finding);
    LOG.error("Partition {}: {}", partitionId, detail);
    stop(detail);
  }

  /// Stops the replica because its data is of another history. The caller logs the reason. May be
  /// repeated.
  void stop(String detail) {
    if (stopped != null) return;
    stopped = new ReplicaHold(partitionId, Reason.OTHER_HISTORY, detail);
    machine.fail(new OtherHistoryException(detail));
  }

  /// Stores how far the log is committed.
  void rememberCommitted() {
    mark.raise(applied());
  }

  /// See [io.skep.port.out.PartitionLog#hold].
  ///
  /// @param knowsLeader whether this replica follows a leader or leads
  /// @param members the node ids of the partition's replicas
  @Nullable ReplicaHold hold(boolean knowsLeader, Collection<Integer> members) {
    if (stopped != null || machine.hasFailed()) return stopped;
    boolean hasLeader = hasLeader(knowsLeader);
    if (isCatchingUp)
      return new ReplicaHold(
          partitionId,
          Reason.CATCHING_UP,
          hasLeader
              ? "This replica started without its log and is fetching it from the leader. Stop no other broker until it has caught up"
              : "This replica started without its log and has no vote until it has caught up from a leader, but there is"
                  + " none. Start the brokers that still have their data, and keep their disks. If they are not a majority"
                  + " of the replicas, see 'A lost majority' in docs/operate/disaster-recovery.md");
    if (hasLeader) return null;
    List<Integer> empty = peers.withoutData().stream().filter(members::contains).toList();
    List<Integer> foreign = peers.foreign().stream().filter(members::contains).toList();
    if (2 * (members.size() - empty.size() - foreign.size()) > members.size()) return null;
    return new ReplicaHold(
        partitionId,
        Reason.NO_MAJORITY,
        "No leader can be elected, because "
            + (empty.isEmpty() ? "" : "brokers %s have no data and no vote".formatted(empty))
            + (empty.isEmpty() || foreign.isEmpty() ? "" : " and ")
            + (foreign.isEmpty() ? "" : "brokers %s have another history".formatted(foreign))
            + ". Keep this broker's data directory: it may be the only copy. See 'A lost majority' in docs/operate/disaster-recovery.md");
  }

  /// A busy leader can serve clients long before it reaches a replica that has just started.
  private boolean hasLeader(boolean knowsLeader) {
    return knowsLeader || peers.hasLeader(partitionId);
  }

  /// Notices the end of catching up, and logs why the partition has no leader. To be called
  /// regularly, by one thread at a time.
  void look(long nowNanos, boolean knowsLeader, Collection<Integer> members) {
    if (isCatchingUp) checkCatchUp();
    if (hasLeader(knowsLeader)) {
      ledAtNanos = nowNanos;
      explained = null;
    }
    if (nowNanos - ledAtNanos < EXPLAIN_AFTER_NANOS) return;
    ReplicaHold hold = hold(false, members);
    if (hold != null && !Objects.equals(hold, explained))
      LOG.error("Partition {} is unavailable. {}", partitionId, hold.detail());
    explained = hold;
  }
}
