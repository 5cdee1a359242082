package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.GossipOutput.Destination;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.StepLimits;
import io.skep.port.in.LimitSettings;
import io.skep.port.in.PartitionCommands;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.TransferLimit;
import io.skep.simulation.ScalingDirectory.LogName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The processes, network and disks of a cluster whose brokers and partitions change.
final class ScalingCluster implements Surroundings, AutoCloseable {
  static final int GATEWAYS = 2;
  private static final boolean IS_VERBOSE = Boolean.getBoolean("verbose");

  final ObjectCodec codec = new ObjectCodec();
  final ScalingRecords records = new ScalingRecords();
  final Set<ScalingBug> bugs;
  final Map<Integer, ScalingBroker> brokers = new TreeMap<>();
  final Map<Integer, GatewayProcess> gateways = new TreeMap<>();

  /// The voters of each log after its last committed change.
  final Map<LogName, List<Integer>> voters = new HashMap<>();

  /// The most steps that have run at once.
  int mostRunning;

  private final Timeline timeline = new Timeline();
  private final Tally tally = new Tally();
  private final Member.Profiles profiles = new Member.Profiles();
  private final Map<Integer, ScalingDirectory> directories = new TreeMap<>();
  private final Map<String, Listener> listeners = new HashMap<>();
  private final TreeMap<Long, ClusterLayout> layouts = new TreeMap<>();
  private final SplittableRandom random;
  private final Network network;
  private final ClusterLayout first;
  private final PartitionDistribution distribution;
  private final StepLimits limits;

  /// A running member, which is found by its id or by the host of its address.
  private record Listener(Member member, Machine machine) {}

  ScalingCluster(
      ScalingSize size, StepLimits limits, SplittableRandom random, Set<ScalingBug> bugs) {
    this.limits = limits;
    this.random = random;
    this.bugs = bugs;
    network = new Network(timeline, random.split());
    distribution =
        PartitionDistribution.roundRobin(size.brokers().size(), size.partitions(), size.replicas());
    first = ClusterLayout.first(size.brokers().size(), distribution);
    layouts.put(first.version(), first);
    first.brokers().forEach(this::startBroker);
    for (int number = 0; number < GATEWAYS; number++) startGateway(number);
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public SplittableRandom random() {
    return random;
  }

  @Override
  public Tally tally() {
    return tally;
  }

  @Override
  public ScalingBroker broker(int nodeId) {
    return brokers.get(nodeId);
  }

  /// Prints an event if `-Dverbose=true` is set.
  void note(String event) {
    if (IS_VERBOSE) System.out.println(timeline.nowMs() + " " + event);
  }

  /// The newest layout that a broker has stored.
  ClusterLayout layout() {
    return layouts.lastEntry().getValue();
  }

  /// A broker stores a layout.
  void kept(ClusterLayout layout) {
    assertEquals(layouts.computeIfAbsent(layout.version(), _ -> layout), layout);
    int running = layout.runningSteps().size();
    assertTrue(running <= limits.total(), () -> running + " steps run at once");
    mostRunning = Math.max(mostRunning, running);
  }

  PartitionSettings settingsOf(int nodeId) {
    return new PartitionSettings(
        nodeId,
        Math.max(first.brokers().size(), nodeId + 1),
        first.partitionCount(),
        first.replicationFactor(),
        distribution,
        LimitSettings.fixed(1_000),
        // Whatever a checkpoint has stored leaves memory.
        0,
        false,
        List.of(),
        Duration.ofSeconds(1),
        List.of(),
        true,
        true,
        TransferLimit.NONE,
        limits,
        false);
  }

  PartitionCommands withPlantedBugs(PartitionCommands partitions) {
    boolean ignoresNumbers = bugs.contains(ScalingBug.COMMAND_NUMBERS_IGNORED);
    return Plants.receiver(
        partitions, ignoresNumbers ? Set.of(Bug.COMMAND_NUMBERS_IGNORED) : Set.of(), codec);
  }

  // ---- processes

  /// A broker with a new directory begins with the layout that its admission would wait for.
  void startBroker(int nodeId) {
    if (brokers.containsKey(nodeId)) return;
    note("broker " + nodeId + " starts");
    ScalingDirectory directory =
        directories.computeIfAbsent(nodeId, _ -> new ScalingDirectory(nodeId, layout()));
    Machine machine = machine("broker-" + nodeId);
    var profile =
        new BrokerProfile(
            nodeId,
            new Address(machine.name, 26501),
            "1.0",
            first.brokers().size(),
            first.partitionCount(),
            first.replicationFactor(),
            List.of());
    Member member = member(machine.name, addressOf(nodeId), profile, machine);
    brokers.put(nodeId, new ScalingBroker(machine, member, directory, this));
  }

  void startGateway(int number) {
    if (gateways.containsKey(number)) return;
    Machine machine = machine("gateway-" + number);
    Member member = member(machine.name + "/" + timeline.nowMs(), null, null, machine);
    gateways.put(number, new GatewayProcess(number, machine, member, member, this));
  }

  private static Address addressOf(int nodeId) {
    return new Address("broker-" + nodeId, 26502);
  }

  private Machine machine(String name) {
    return new Machine(name, timeline, random.nextInt(-500, 500));
  }

  private Member member(String id, Address address, BrokerProfile profile, Machine machine) {
    var contacts = layout().brokers().stream().map(ScalingCluster::addressOf).toList();
    var member =
        new Member(
            id,
            address,
            profile,
            contacts,
            machine,
            random.split(),
            profiles,
            this::send,
            Set.of());

    listeners.put(id, new Listener(member, machine));
    return member;
  }

  void crashBroker(int nodeId) {
    ScalingBroker broker = brokers.remove(nodeId);
    if (broker == null) return;
    note("broker " + nodeId + " stops");
    broker.crash();
    listeners.remove(broker.member.id);
    brokers.values().forEach(other -> other.client.lost(nodeId));
    gateways.values().forEach(gateway -> gateway.client.lost(nodeId));
  }

  void crashGateway(int number) {
    GatewayProcess gateway = gateways.remove(number);
    if (gateway == null) return;
    gateway.machine.die();
    listeners.remove(gateway.member.id);
  }

  /// Ends the threads of all brokers.
  @Override
  public void close() {
    List.copyOf(brokers.keySet()).forEach(this::crashBroker);
  }

  // ---- between processes

  void send(ScalingBroker from, int to, LogName log, RaftMessage message) {
    ScalingBroker receiver = brokers.get(to);
    if (receiver == null) return;
    network.send(from.machine(), receiver.machine(), () -> receiver.receive(log, message));
  }

  private void send(Member from, Destination to, Envelope envelope) {
    Listener sender = listeners.get(from.id);
    Listener receiver =
        switch (to) {
          case Destination.ToAddress(Address address) -> listeners.get(address.host());
          case Destination.ToMember(String id, _) -> listeners.get(id);
        };
    if (sender == null || receiver == null) return;
    network.send(sender.machine(), receiver.machine(), () -> receiver.member().receive(envelope));
  }
}
