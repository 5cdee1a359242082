package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.RecordingReplica;
import io.skep.port.out.PartitionLog.Proposal;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Checks what the replicas of one partition apply, acknowledge and read. A command's key is its
/// place in the replica's state, as the engine's keys come from a counter.
final class Ledger {
  private final Map<Long, String> byIndex = new HashMap<>();
  private final Map<Integer, String> byKey = new HashMap<>();
  private final Map<Long, Integer> elected = new HashMap<>();
  private final NavigableMap<Long, Leadership> leaderships = new TreeMap<>();

  /// The highest acknowledged key of each term.
  private final NavigableMap<Long, Integer> acknowledged = new TreeMap<>();

  private final List<String> violations = new ArrayList<>();
  private int newestKey = -1;
  private int reads;
  private int snapshots;

  /// @param commands how many the leader had when its term began
  private record Leadership(int nodeId, int commands) {}

  synchronized List<String> violations() {
    return List.copyOf(violations.subList(0, Math.min(5, violations.size())));
  }

  /// The highest acknowledged key, -1 if there is none.
  synchronized int newestKey() {
    return newestKey;
  }

  synchronized int terms() {
    return leaderships.size();
  }

  @Override
  public synchronized String toString() {
    return "%d commands, %d leaders, %d confirmed reads, %d loaded snapshots"
        .formatted(newestKey + 1, leaderships.size(), reads, snapshots);
  }

  private synchronized void checkApplied(int nodeId, long index, int key, String command) {
    String other = byIndex.putIfAbsent(index, command);
    if (other != null && !other.equals(command))
      violations.add("broker %d has %s at index %d of %s".formatted(nodeId, command, index, other));
    checkKey(nodeId, key, command);
  }

  private void checkKey(int nodeId, int key, String command) {
    String other = byKey.putIfAbsent(key, command);
    if (other != null && !other.equals(command))
      violations.add("broker %d gives %s the key %d of %s".formatted(nodeId, command, key, other));
  }

  private synchronized void checkAcknowledged(long term, int key) {
    acknowledged.merge(term, key, Math::max);
    newestKey = Math.max(newestKey, key);
    leaderships.tailMap(term, false).forEach((later, leader) -> checkKept(later, leader, key));
  }

  /// To be called for each request of a leader.
  synchronized void checkElected(int nodeId, long term) {
    Integer other = elected.putIfAbsent(term, nodeId);
    if (other != null && other != nodeId)
      violations.add("brokers %d and %d lead in term %d".formatted(nodeId, other, term));
  }

  private synchronized void checkLeader(int nodeId, long term, int commands) {
    var leader = new Leadership(nodeId, commands);
    leaderships.put(term, leader);
    acknowledged.headMap(term).values().forEach(key -> checkKept(term, leader, key));
  }

  private void checkKept(long term, Leadership leader, int key) {
    if (key >= leader.commands())
      violations.add(
          "broker %d leads in term %d without the acknowledged %s"
              .formatted(leader.nodeId(), term, byKey.get(key)));
  }

  private synchronized void checkRestored(int nodeId, List<String> commands) {
    snapshots++;
    for (int key = 0; key < commands.size(); key++) checkKey(nodeId, key, commands.get(key));
  }

  /// @param key the highest that was acknowledged before the read began
  synchronized void checkRead(CheckedReplica replica, int key) {
    reads++;
    if (key >= replica.commands)
      violations.add(
          "broker %d confirms a read without the acknowledged %s"
              .formatted(replica.nodeId, byKey.get(key)));
  }

  private synchronized void reportStop(int nodeId, Throwable cause) {
    violations.add("broker %d stops: %s".formatted(nodeId, cause));
  }

  /// A replica that reports to this ledger.
  final class CheckedReplica extends RecordingReplica {
    private final int nodeId;
    private volatile long term;
    private volatile int commands;

    CheckedReplica(int nodeId) {
      this.nodeId = nodeId;
    }

    /// Ratis applies only what it has committed, so the proposer's client is answered next.
    @Override
    public void apply(long index, byte[] content, Proposal own) {
      int key = state.size();
      super.apply(index, content, own);
      commands = key + 1;
      checkApplied(nodeId, index, key, new String(content, StandardCharsets.UTF_8));
      if (own != null) checkAcknowledged(term, key);
    }

    @Override
    public void leading(long newTerm) {
      term = newTerm;
      checkLeader(nodeId, newTerm, state.size());
      super.leading(newTerm);
    }

    @Override
    public void restore(StoredState stored) throws IOException {
      super.restore(stored);
      commands = state.size();
      checkRestored(nodeId, List.copyOf(state));
    }

    @Override
    public void failed(Throwable cause) {
      reportStop(nodeId, cause);
      super.failed(cause);
    }
  }
}
