package io.skep.simulation;

import io.skep.simulation.Disk.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Brokers with one partition, a client that writes to it, and the invariants for [Disasters].
final class RecoveryCluster {
  static final String SERVES_LESS = "the cluster serves less than a running member has committed";
  static final String OVERWRITTEN = "a committed entry was overwritten";

  private static final long WRITE_MS = 400;

  final SplittableRandom random;
  final Timeline timeline = new Timeline();
  final Network network;

  /// All that was ever published. Gossip carries the index.
  final List<RecoveryBroker.Word> words = new ArrayList<>();

  private final Set<RecoveryBug> bugs;
  private final List<Integer> nodeIds;
  private final List<RecoveryDirectory> directories = new ArrayList<>();
  private final Map<Integer, RecoveryBroker> running = new TreeMap<>();
  private final Set<Integer> readmitted = new TreeSet<>();
  private long acknowledged;

  RecoveryCluster(int size, SplittableRandom random, Set<RecoveryBug> bugs) {
    this.random = random;
    this.bugs = bugs;
    network = new Network(timeline, random.split());
    nodeIds = IntStream.range(0, size).boxed().toList();
    for (int i = 0; i < size; i++) directories.add(new RecoveryDirectory(random));
    timeline.in(WRITE_MS, this::write);
  }

  static String nameOf(int nodeId) {
    return "broker/" + nodeId;
  }

  boolean has(RecoveryBug bug) {
    return bugs.contains(bug);
  }

  List<Integer> nodeIds() {
    return nodeIds;
  }

  RecoveryDirectory directory(int nodeId) {
    return directories.get(nodeId);
  }

  /// How many writes were acknowledged so far.
  long acknowledged() {
    return acknowledged;
  }

  /// Whether the broker runs, and its replica has stopped.
  boolean hasStopped(int nodeId) {
    RecoveryBroker broker = running.get(nodeId);
    RecoveryReplica replica = broker == null ? null : broker.replica();
    return replica != null && replica.isStopped();
  }

  /// A line for each broker.
  String describe() {
    var text = new StringBuilder();
    for (int nodeId : nodeIds) {
      RecoveryDirectory directory = directory(nodeId);
      text.append(
          "%nbroker %d: admitted %s, catching up %s, stopped %s, backup %d, term %d, %s"
              .formatted(
                  nodeId,
                  directory.isAdmitted,
                  directory.isCatchingUp,
                  hasStopped(nodeId),
                  directory.backupId,
                  directory.disk.term,
                  directory.mark));
    }
    return text.toString();
  }

  void start(int nodeId) {
    if (running.containsKey(nodeId)) return;
    running.put(
        nodeId, new RecoveryBroker(nodeId, directory(nodeId), readmitted.contains(nodeId), this));
  }

  void crash(int nodeId) {
    RecoveryBroker broker = running.remove(nodeId);
    if (broker == null) return;
    broker.machine.die();
    broker.directory.disk.crash(random);
  }

  /// The process ends, and the operator does what its message says.
  void refused(int nodeId) {
    crash(nodeId);
    readmitted.add(nodeId);
  }

  /// Crashes a broker and gives it another directory.
  void replace(int nodeId, RecoveryDirectory directory, boolean readmit) {
    crash(nodeId);
    directories.set(nodeId, directory);
    if (readmit) readmitted.add(nodeId);
    else readmitted.remove(nodeId);
  }

  void send(RecoveryBroker from, int to, Consumer<RecoveryBroker> arrival) {
    RecoveryBroker receiver = running.get(to);
    if (receiver != null)
      network.send(from.machine, receiver.machine, () -> arrival.accept(receiver));
  }

  void run(long forMs) {
    long untilMs = timeline.nowMs() + forMs;
    while (timeline.step(untilMs)) {}
    for (int nodeId : nodeIds) {
      RecoveryDirectory directory = directory(nodeId);
      if (!agrees(directory.disk, directory.disk.lastIndex(), directory.committed)
          || directory.disk.lastIndex() < directory.committed.size())
        throw new AssertionError(OVERWRITTEN + " on broker " + nodeId);
    }
  }

  private void write() {
    timeline.in(WRITE_MS, this::write);
    for (RecoveryBroker broker : running.values()) {
      RecoveryReplica replica = broker.replica();
      if (replica != null) replica.write(new byte[1]);
    }
  }

  /// A leader answers the write at an index. Whatever another broker has committed was either
  /// before it in the leader's log, or follows it.
  void acknowledged(RecoveryBroker leader, long index) {
    acknowledged++;
    for (RecoveryBroker other : running.values()) {
      if (other.directory.isAbandoned) continue;
      // Empty brokers cannot know of a survivor that they have not heard from.
      boolean isOtherCluster =
          leader.directory.isFoundedAgain() != other.directory.isFoundedAgain();
      if (isOtherCluster && !leader.hears(other)) continue;
      if (!agrees(leader.directory.disk, index, other.directory.committed))
        throw new AssertionError(
            "%s: broker %d acknowledges entry %d without the %d entries of broker %d"
                .formatted(
                    SERVES_LESS,
                    leader.nodeId,
                    index,
                    other.directory.committed.size(),
                    other.nodeId));
    }
  }

  /// Each write has an array of its own, and entries compare their arrays by identity.
  private static boolean agrees(Disk log, long upToIndex, List<Entry> committed) {
    for (int index = 1; index <= Math.min(upToIndex, committed.size()); index++)
      if (!log.at(index).equals(committed.get(index - 1))) return false;
    return true;
  }
}
