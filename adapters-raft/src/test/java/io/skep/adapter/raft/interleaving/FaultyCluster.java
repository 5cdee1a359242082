package io.skep.adapter.raft.interleaving;

import static java.util.stream.Collectors.joining;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.storage.RaftNames;
import io.skep.domain.cluster.PartitionDistribution;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// Three real replicas of one partition under load, with the faults that a test can cause.
final class FaultyCluster implements AutoCloseable {
  static final int SIZE = 3;

  final Ledger ledger = new Ledger();
  final Network network;
  private final Cluster cluster;
  private final Map<Integer, Member> members = new ConcurrentHashMap<>();

  /// @param division kept, because Ratis forgets that of a replica that has stopped
  private record Member(
      Broker broker, RaftServer.Division division, Client client, ScriptedPeer peer) {}

  FaultyCluster(Path directory) {
    cluster = new Cluster(directory, SIZE, 1);
    network = new Network(cluster);
    cluster.followerCalls = network::callsOf;
    cluster.followsPriorities = false;
    // Each term begins a segment, so a follower that has missed a term often needs a snapshot.
    cluster.entriesBetweenSnapshots = 20;
    IntStream.range(0, SIZE).parallel().forEach(this::start);
  }

  private void start(int nodeId) {
    Broker broker = cluster.startListening(nodeId);
    var replica = ledger.new CheckedReplica(nodeId);
    var partition = PartitionDistribution.roundRobin(SIZE, 1, SIZE).of(nodeId).getFirst();
    broker.replicas.put(1, replica);
    broker.logs.put(1, broker.open(partition, replica));
    var client = new Client(ledger, replica, broker.log());
    members.put(
        nodeId, new Member(broker, RatisAccess.division(broker), client, new ScriptedPeer(broker)));
  }

  private void stop(int nodeId) {
    Member member = members.remove(nodeId);
    member.client().close();
    member.peer().close();
    member.broker().stop();
  }

  void restart(int nodeId) {
    stop(nodeId);
    start(nodeId);
  }

  /// A broker that takes itself for the leader, or else broker 0.
  int leader() {
    return IntStream.range(0, SIZE).filter(id -> replica(id).leading).findFirst().orElse(0);
  }

  /// Whether all replicas have applied the command with that key.
  boolean allHave(int key) {
    return IntStream.range(0, SIZE).allMatch(id -> replica(id).state.size() > key);
  }

  /// The highest term that a majority has reached. Takes no lock.
  long majorityTerm() {
    return members.values().stream()
        .mapToLong(member -> member.division().getInfo().getCurrentTerm())
        .sorted()
        .toArray()[SIZE / 2];
  }

  /// For [Hooks#atMessage].
  void receive(Object message) {
    if (message instanceof AppendEntriesRequestProto call)
      ledger.checkElected(
          RaftNames.nodeId(call.getServerRequest().getRequestorId()), call.getLeaderTerm());
    network.receive(message);
  }

  /// Takes no lock.
  long flushedIndex(int nodeId) {
    return members.get(nodeId).division().getRaftLog().getFlushIndex();
  }

  private RecordingReplica replica(int nodeId) {
    return members.get(nodeId).broker().replica();
  }

  /// Has a follower start an election without a pre-vote, as it does when it takes its leader for
  /// dead. Does not wait.
  void standForElection(int nodeId) {
    Member member = members.get(nodeId);
    int leader = member.broker().log().leader();
    if (leader < 0) return;
    var log = member.division().getRaftLog();
    // A paused thread may hold the log's lock.
    Thread.startVirtualThread(
        () -> {
          TermIndex last = log.isOpened() ? log.getLastEntryTermIndex() : null;
          if (last != null) member.peer().startElection(leader, last);
        });
  }

  /// Has the leader hand over to another broker. Does not wait.
  void handOver() {
    int leader = leader();
    replica(leader).unfit = leader;
    members.get(leader).broker().log().rebalance();
  }

  @Override
  public String toString() {
    return members.values().stream().map(FaultyCluster::describe).collect(joining("\n"));
  }

  private static String describe(Member member) {
    var division = member.division();
    return "%s, leading %b, match %s, next %s"
        .formatted(
            division,
            member.broker().replica().leading,
            Arrays.toString(division.getInfo().getFollowerMatchIndices()),
            Arrays.toString(division.getInfo().getFollowerNextIndices()));
  }

  @Override
  public void close() {
    List.copyOf(members.keySet()).parallelStream().forEach(this::stop);
    cluster.close();
    network.close();
  }
}
