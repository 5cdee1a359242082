package io.skep.simulation;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.admission.Applicant;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.admission.Verdict;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.Gossip;
import io.skep.domain.cluster.gossip.GossipOutput;
import io.skep.domain.cluster.gossip.GossipOutput.Destination;
import io.skep.domain.cluster.gossip.GossipSettings;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/// Brokers that gossip about their data directories and apply for admission. They hold no
/// partitions.
final class Applicants {
  private static final int REPLICATION_FACTOR = 3;
  private static final long TICK_MS = 50;

  private final SplittableRandom random;
  private final Timeline timeline = new Timeline();
  private final Network network;
  private final List<Broker> brokers = new ArrayList<>();

  /// All that was ever published. Gossip carries the index.
  private final List<Published> published = new ArrayList<>();

  private boolean forgets;

  private record Published(BrokerProfile profile, DataClaim claim) {}

  Applicants(SplittableRandom random) {
    this.random = random;
    network = new Network(timeline, random);
  }

  List<Broker> brokers() {
    return brokers;
  }

  /// A broker with a new directory, which does not run yet.
  Broker add(int nodeId, int clusterSize) {
    var broker = new Broker(nodeId, clusterSize);
    broker.replaceDirectory(false);
    brokers.add(broker);
    return broker;
  }

  /// Plants a bug: brokers forget the directories of other brokers.
  void plantForgetting() {
    forgets = true;
    run(1_000);
  }

  /// Starts and ends some brokers, and cuts the network between all.
  void disturb(List<Broker> victims) {
    network.behave(random.nextDouble(0.3), 0.05, 1 + random.nextInt(200));
    for (int i = 0; i < 12; i++) {
      Broker victim = victims.get(random.nextInt(victims.size()));
      Broker other = brokers.get(random.nextInt(brokers.size()));
      switch (random.nextInt(6)) {
        case 0 -> victim.stop();
        case 1 -> network.cut(victim.name(), other.name());
        case 2 -> network.cut(other.name(), victim.name());
        default -> victim.start();
      }
      run(random.nextInt(3_000));
    }
  }

  /// Has all run, undisturbed, until gossip has brought everything everywhere.
  void settle() {
    network.heal();
    network.behave(0, 0, 3);
    for (Broker broker : brokers) if (!(broker.verdict instanceof Verdict.Refuse)) broker.start();
    run(40_000);
  }

  private void run(long forMs) {
    long untilMs = timeline.nowMs() + forMs;
    while (timeline.step(untilMs)) {}
  }

  private static Address addressOf(int nodeId) {
    return new Address("broker-" + nodeId, 26502);
  }

  final class Broker {
    final int nodeId;
    private final int clusterSize;

    /// What its directory holds.
    DataClaim claim;

    /// The last one, `null` before the first.
    Verdict verdict;

    private boolean readmit;
    private Machine machine;
    private Gossip gossip;
    private long startedAtMs;

    private Broker(int nodeId, int clusterSize) {
      this.nodeId = nodeId;
      this.clusterSize = clusterSize;
    }

    private String name() {
      return "broker/" + nodeId;
    }

    void replaceDirectory(boolean readmit) {
      stop();
      this.readmit = readmit;
      claim = new DataClaim(RecoveryDirectory.newId(random), false, Map.of());
      verdict = null;
    }

    private void stop() {
      if (machine != null) machine.die();
      machine = null;
    }

    private void start() {
      if (machine != null) return;
      machine = new Machine(name(), timeline, 0);
      startedAtMs = timeline.nowMs();
      var self =
          new Member(name(), addressOf(nodeId), machine.nowMs(), MemberStatus.ALIVE, publication());
      var contactPoints = List.of(addressOf(0), addressOf(1));
      gossip =
          new Gossip(
              "cluster", self, contactPoints, GossipSettings.DEFAULT, random.split(), startedAtMs);
      tick();
    }

    private byte[] publication() {
      var profile =
          new BrokerProfile(
              nodeId,
              addressOf(nodeId),
              "1",
              clusterSize,
              clusterSize,
              REPLICATION_FACTOR,
              List.of());
      published.add(new Published(profile, claim));
      return ByteBuffer.allocate(Integer.BYTES).putInt(published.size() - 1).array();
    }

    private void tick() {
      machine.schedule(TICK_MS, this::tick);
      send(gossip.tick(timeline.nowMs()));
      listen();
    }

    private void send(List<GossipOutput> outputs) {
      for (GossipOutput output : outputs) {
        if (!(output instanceof GossipOutput.Send(Destination to, Envelope envelope))) continue;
        Address address =
            switch (to) {
              case Destination.ToAddress(Address at) -> at;
              case Destination.ToMember(_, Address at) -> at;
            };
        for (Broker other : brokers)
          if (other.machine != null && addressOf(other.nodeId).equals(address))
            network.send(machine, other.machine, () -> other.receive(envelope));
      }
    }

    private void receive(Envelope envelope) {
      send(gossip.receive(timeline.nowMs(), envelope));
    }

    private void listen() {
      var claims = new TreeMap<Integer, DataClaim>();
      var others = new ArrayList<BrokerProfile>();
      for (Member member : gossip.others()) {
        if (!member.status().isPresent()) continue;
        Published said = published.get(ByteBuffer.wrap(member.profile()).getInt());
        claims.put(said.profile().nodeId(), said.claim());
        others.add(said.profile());
      }
      if (!claim.admitted() && !(verdict instanceof Verdict.StandBy)) {
        var applicant =
            new Applicant(nodeId, claim.id(), clusterSize, REPLICATION_FACTOR, readmit, true);
        verdict = applicant.decide(claims, others, null, timeline.nowMs() - startedAtMs);
      }
      Map<Integer, UUID> seen = forgets ? Map.of() : claim.seenAfter(nodeId, claims);
      var next = new DataClaim(claim.id(), verdict instanceof Verdict.TakePart, seen);
      if (verdict instanceof Verdict.Refuse) {
        stop();
      } else if (!next.equals(claim)) {
        claim = next;
        send(gossip.publish(timeline.nowMs(), publication()));
      }
    }
  }
}
