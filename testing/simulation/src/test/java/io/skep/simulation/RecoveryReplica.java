package io.skep.simulation;

import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.admission.CatchUp;
import io.skep.domain.cluster.admission.CommitPoint;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.port.out.PartitionLog.Proposal;
import io.skep.port.out.Replica;
import io.skep.port.out.StoredState;
import io.skep.simulation.RaftMessage.Append;
import io.skep.simulation.RaftMessage.Appended;
import io.skep.simulation.RaftMessage.Vote;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A [RaftMember] behind [CatchUp] and [CommitPoint], as Ratis is in `adapters-raft`. Its state is
/// its log, so it takes no checkpoints.
final class RecoveryReplica implements Replica, RaftMember.LogObserver {
  private final RecoveryBroker broker;
  private final RecoveryCluster cluster;
  private final RecoveryDirectory directory;
  private final Disk disk;
  private final CatchUp catchUp = new CatchUp();
  private final CommitPoint atStart;
  private final RaftMember raft;
  private PartitionState state;
  private boolean isStopped;

  RecoveryReplica(RecoveryBroker broker, RecoveryCluster cluster) {
    this.broker = broker;
    this.cluster = cluster;
    directory = broker.directory;
    disk = directory.disk;
    atStart = directory.mark;
    state = new PartitionState(1, PartitionRole.FOLLOWER, disk.term, true);
    raft =
        new RaftMember(
            broker.nodeId,
            cluster.nodeIds(),
            broker.machine,
            cluster.random.split(),
            disk,
            this,
            this::send,
            this,
            Set.of());
    raft.standOnlyIf(this::mayStand);
  }

  PartitionState state() {
    return state;
  }

  boolean isStopped() {
    return isStopped;
  }

  /// Ratis holds a pre-vote, so a broker without a majority of voters does not raise its term.
  private boolean mayStand() {
    long voters = cluster.nodeIds().stream().filter(this::isOtherVoter).count() + 1;
    return !isStopped && !directory.isCatchingUp && 2 * voters > cluster.nodeIds().size();
  }

  private boolean isOtherVoter(int nodeId) {
    RecoveryDirectory other = cluster.directory(nodeId);
    return nodeId != broker.nodeId
        && broker.trusts(nodeId)
        && other.isAdmitted
        && !other.isCatchingUp;
  }

  void stop() {
    isStopped = true;
    raft.stepDown();
    become(PartitionRole.INACTIVE, state.term());
  }

  private void become(PartitionRole role, long term) {
    state = new PartitionState(1, role, term, true);
  }

  /// Notes what is committed. Ratis applies only what is on the replica's own disk.
  void look() {
    long index = Math.min(raft.appliedIndex(), disk.syncedIndex);
    if (isStopped || index == 0) return;
    for (long next = directory.committed.size() + 1L; next <= index; next++)
      directory.committed.add(disk.at(next));
    var applied = new CommitPoint(disk.termAt(index), index);
    directory.mark = directory.mark.max(applied);
    if (catchUp.isReachedAt(applied)) directory.isCatchingUp = false;
  }

  void write(byte[] content) {
    if (raft.isServing()) raft.propose(content, _ -> {});
  }

  private void send(int to, RaftMessage message) {
    if (isStopped || !broker.trusts(to)) return;
    cluster.send(
        broker,
        to,
        other -> {
          RecoveryReplica replica = other.replica();
          if (replica != null) replica.receive(message);
        });
  }

  private void receive(RaftMessage message) {
    if (isStopped || !broker.trusts(message.from())) return;
    if (message instanceof Vote && directory.isCatchingUp) return;
    if (message instanceof Append append && !accepts(append)) return;
    if (message instanceof Appended(_, int from, boolean accepted, long index) && !accepted)
      raft.doubt(from, index);
    raft.receive(message);
  }

  private boolean accepts(Append append) {
    long index = append.previousIndex();
    boolean differs = directory.mark.isContradictedBy(append.term(), append.previousTerm(), index);
    differs |= atStart.isBeyond(append.term(), append.committedIndex(), disk.term);
    for (Disk.Entry entry : append.entries())
      differs |= directory.mark.isContradictedBy(append.term(), entry.term(), ++index);
    if (differs && !cluster.has(RecoveryBug.OTHER_HISTORY_TRUSTED)) {
      stop();
      return false;
    }
    return !directory.isCatchingUp
        || catchUp.follow(append.term(), append.committedIndex(), broker.newestTerm());
  }

  @Override
  public void apply(long index, byte[] content, @Nullable Proposal own) {
    if (own != null) cluster.acknowledged(broker, index);
  }

  @Override
  public void leading(long term) {
    become(PartitionRole.LEADER, term);
  }

  @Override
  public void notLeading() {
    become(PartitionRole.FOLLOWER, state.term());
  }

  @Override
  public void failed(Throwable cause) {
    throw new IllegalStateException(cause);
  }

  @Override
  public boolean postponesCheckpoint() {
    return true;
  }

  @Override
  public boolean wantsCheckpoint() {
    return false;
  }

  @Override
  public Checkpoint checkpoint() {
    throw new UnsupportedOperationException("it postpones every checkpoint");
  }

  @Override
  public void restore(StoredState stored) {
    throw new UnsupportedOperationException("it postpones every checkpoint");
  }

  @Override
  public boolean isDrained() {
    return true;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public void committed(long index) {}

  @Override
  public void hold() {}

  @Override
  public void release() {}

  @Override
  public void use(Archive archive) {}

  @Override
  public void snapshot(long index, Image image) {}

  @Override
  public void happened(Tally.What what) {}
}
