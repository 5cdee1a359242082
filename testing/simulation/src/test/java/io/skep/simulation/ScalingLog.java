package io.skep.simulation;

import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.port.out.PartitionLog;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A [RaftMember] that changes its members and hands its leadership to the preferred one.
final class ScalingLog implements PartitionLog {
  private static final long LOOK_MS = 50;
  private static final long BALANCE_MS = 1_000;
  private static final long CATCH_UP_MS = 3_000;

  final RaftMember raft;
  private final int nodeId;
  private final Machine machine;
  private final boolean isAlone;
  private final Consumer<List<Integer>> onCommitted;
  private final Runnable onClosed;
  private final boolean skipsChanges;
  private Replicas candidates;
  private CompletableFuture<Void> change;

  /// @param machine that of the Raft member
  /// @param isAlone whether it was opened as the only replica. It then cannot get members, like the
  ///   product's log of that kind
  /// @param onCommitted takes the voters after each change
  /// @param skipsChanges plants [ScalingBug#MEMBERS_NOT_CHANGED]
  ScalingLog(
      int nodeId,
      Machine machine,
      RaftMember raft,
      boolean isAlone,
      Consumer<List<Integer>> onCommitted,
      Runnable onClosed,
      boolean skipsChanges) {
    this.nodeId = nodeId;
    this.machine = machine;
    this.raft = raft;
    this.isAlone = isAlone;
    this.onCommitted = onCommitted;
    this.onClosed = onClosed;
    this.skipsChanges = skipsChanges;
    machine.schedule(BALANCE_MS, this::balance);
  }

  @Override
  public void prefer(Replicas preferred) {
    candidates = preferred;
  }

  private void balance() {
    machine.schedule(BALANCE_MS, this::balance);
    if (!raft.isServing()) return;
    var fit = raft.voters().stream().filter(id -> id == nodeId || raft.hasCaughtUp(id)).toList();
    int heir = candidates.leaderAmong(fit).orElse(nodeId);
    if (heir != nodeId) raft.handOver(List.of(heir));
  }

  @Override
  public CompletableFuture<Void> changeMembers(Replicas members) {
    if (isAlone) return refusal("the log was opened with a single replica");
    if (!raft.isServing()) return refusal("this broker does not lead");
    if (change != null && !change.isDone()) return refusal("another change is in progress");
    if (skipsChanges) return CompletableFuture.completedFuture(null);
    List<Integer> wanted = members.nodeIds();
    var added = wanted.stream().filter(id -> !raft.voters().contains(id)).toList();
    long removed = raft.voters().stream().filter(id -> !wanted.contains(id)).count();
    if (added.size() + removed > 1 || !wanted.contains(nodeId))
      throw new AssertionError(
          "broker %d changes the voters of partition %d from %s to %s"
              .formatted(nodeId, members.partitionId(), raft.voters(), wanted));
    change = new CompletableFuture<>();
    int learner = added.isEmpty() ? -1 : added.getFirst();
    raft.teach(learner);
    catchUp(learner, wanted, raft.term(), CATCH_UP_MS);
    return change;
  }

  private static CompletableFuture<Void> refusal(String reason) {
    return CompletableFuture.failedFuture(new IOException(reason));
  }

  private void catchUp(int learner, List<Integer> wanted, long term, long leftMs) {
    if (hasLostLead(term)) return;
    if (learner < 0 || raft.hasCaughtUp(learner)) {
      awaitCommit(raft.appendVoters(wanted), wanted, term);
    } else if (leftMs > 0) {
      machine.schedule(LOOK_MS, () -> catchUp(learner, wanted, term, leftMs - LOOK_MS));
    } else {
      raft.teach(-1);
      change.completeExceptionally(new IOException("the new member has not caught up"));
    }
  }

  private void awaitCommit(long index, List<Integer> wanted, long term) {
    if (hasLostLead(term)) return;
    if (raft.progress().committedIndex() < index) {
      machine.schedule(LOOK_MS, () -> awaitCommit(index, wanted, term));
      return;
    }
    onCommitted.accept(wanted);
    change.complete(null);
  }

  private boolean hasLostLead(long term) {
    if (raft.isServing() && raft.term() == term) return false;
    change.completeExceptionally(new IOException("leadership was lost"));
    return true;
  }

  @Override
  public void propose(byte[] content, Proposal proposal) {
    raft.propose(content, proposal);
  }

  @Override
  public int maxEntryBytes() {
    return raft.maxEntryBytes();
  }

  @Override
  public int leader() {
    return raft.leader();
  }

  @Override
  public Progress progress() {
    return raft.progress();
  }

  @Override
  public void close() {
    raft.close();
    if (change != null) change.completeExceptionally(new IOException("the log was closed"));
    onClosed.run();
  }
}
