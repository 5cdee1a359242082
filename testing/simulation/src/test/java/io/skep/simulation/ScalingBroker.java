package io.skep.simulation;

import dagger.BindsInstance;
import dagger.Component;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.engine.Command;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.gateway.commands.LeaderCallsModule;
import io.skep.partition.BrokerUseCasesModule;
import io.skep.port.in.DiskSettings;
import io.skep.port.in.Node;
import io.skep.port.in.PartitionCommands;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.admin.ClusterPlan;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.port.out.Clock;
import io.skep.port.out.DataDisk;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.Layouts;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.NoHistory;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionLogs;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Replica;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryFeed;
import io.skep.simulation.ScalingDirectory.LogName;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// A broker that follows layouts, from its start to its crash. It keeps no history.
final class ScalingBroker implements Surroundings.Server {
  final Member member;
  final SimulatedClient client;
  final ClusterPlan plan;

  /// The open logs.
  final Map<LogName, ScalingLog> logs = new HashMap<>();

  private final Machine machine;
  private final ScalingDirectory directory;
  private final ScalingCluster cluster;
  private final BlockingTasks tasks;
  private final PartitionCommands partitions;

  @Singleton
  @Component(
      modules = {BrokerUseCasesModule.class, LeaderCallsModule.class},
      dependencies = Ports.class)
  interface Broker {
    Node node();

    PartitionCommands partitions();

    ClusterPlan plan();

    @Component.Factory
    interface Factory {
      Broker create(
          Ports ports, @BindsInstance PartitionSettings settings, @BindsInstance DiskSettings disk);
    }
  }

  /// What it has in place of all adapters.
  record Ports(
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      BrokerClient brokers,
      PartitionLogs logs,
      LogCodec codec,
      ProcessReader reader,
      Set<RecordSink> records,
      HistoryFeed feed,
      OperatorLog log,
      PartitionMetrics metrics,
      DataDisk disk,
      HeapMemory heap) {
    public DirectoryCopy directory() {
      return DirectoryCopy.NONE;
    }
  }

  ScalingBroker(
      Machine machine, Member member, ScalingDirectory directory, ScalingCluster cluster) {
    this.machine = machine;
    this.member = member;
    this.directory = directory;
    this.cluster = cluster;
    client = new SimulatedClient(machine, cluster);
    tasks = new BlockingTasks(machine);
    var ports =
        new Ports(
            machine,
            tasks,
            member,
            client,
            new Storage(),
            cluster.codec,
            ScalingModels.READER,
            Set.of(cluster.records),
            new NoHistory(),
            new Operator(),
            NoMetrics.create(),
            new RoomyDisk(),
            new BrokerProcess.LargeHeap());
    Broker broker =
        DaggerScalingBroker_Broker.factory()
            .create(ports, cluster.settingsOf(nodeId()), BrokerProcess.DISK);
    partitions = cluster.withPlantedBugs(broker.partitions());
    plan = broker.plan();
    broker.node().start();
  }

  void crash() {
    machine.die();
    tasks.kill();
    directory.disks.values().forEach(disk -> disk.crash(cluster.random()));
  }

  @Override
  public int nodeId() {
    return directory.nodeId;
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public void submit(
      int partitionId, PartitionRequest command, JobsAvailable session, Reply.Listener listener) {
    byte[] encoded = command instanceof Command logged ? cluster.codec.encode(logged) : new byte[0];
    partitions.submit(partitionId, command, encoded, session, listener);
  }

  @Override
  public void sessionClosed(JobsAvailable session) {
    partitions.sessionClosed(session);
  }

  void receive(LogName name, RaftMessage message) {
    ScalingLog log = logs.get(name);
    if (log != null) log.raft.receive(message);
  }

  private final class Storage implements PartitionLogs, Layouts, RaftMember.LogObserver {
    @Override
    public PartitionLog open(Replicas partition, Replica replica) {
      int id = partition.partitionId();
      var name = LogName.in(directory.layout, id);
      Disk disk = directory.disks.computeIfAbsent(id, _ -> newDisk(partition));
      Machine part = machine.part();
      var raft =
          new RaftMember(
              nodeId(),
              partition.nodeIds(),
              part,
              cluster.random().split(),
              disk,
              replica,
              (to, message) -> cluster.send(ScalingBroker.this, to, name, message),
              this,
              Set.of());
      cluster.voters.putIfAbsent(name, partition.nodeIds());
      var log =
          new ScalingLog(
              nodeId(),
              part,
              raft,
              directory.layout.holders(id).size() == 1,
              voters -> cluster.voters.put(name, voters),
              () -> {
                logs.remove(name);
                disk.crash(cluster.random());
              },
              cluster.bugs.contains(ScalingBug.MEMBERS_NOT_CHANGED));
      logs.put(name, log);
      return log;
    }

    private Disk newDisk(Replicas partition) {
      var disk = new Disk();
      disk.isJoining = !partition.nodeIds().contains(nodeId());
      return disk;
    }

    @Override
    public Optional<Layouts> layouts() {
      return Optional.of(this);
    }

    @Override
    public ClusterLayout await(ClusterLayout configured) {
      if (directory.layout.version() > ClusterLayout.FIRST_VERSION)
        member.publish(directory.layout);
      return directory.layout;
    }

    @Override
    public void keep(ClusterLayout layout) {
      cluster.kept(layout);
      directory.keep(layout);
    }

    @Override
    public Set<Integer> dropped() {
      return new TreeSet<>(directory.dropped.keySet());
    }

    @Override
    public void delete(int partitionId) {
      LogName name = directory.dropped.remove(partitionId);
      if (name.isIn(directory.layout) && cluster.voters.get(name).contains(nodeId()))
        throw new AssertionError(
            "broker %d deletes its replica of partition %d, which has a vote"
                .formatted(nodeId(), partitionId));
    }

    @Override
    public void report(LayoutProgress progress) {
      member.report(progress);
    }

    @Override
    public Map<Integer, LayoutProgress> progress() {
      return member.progress();
    }

    @Override
    public void snapshot(long index, Image state) {}

    @Override
    public void happened(Tally.What what) {
      cluster.tally().count(what);
    }
  }

  private static final class RoomyDisk implements DataDisk {
    @Override
    public String directory() {
      return "/data";
    }

    @Override
    public long freeBytes() {
      return 1_000;
    }
  }

  /// No fault of this simulation justifies an error in the log.
  private final class Operator implements OperatorLog {
    @Override
    public void info(String message) {
      cluster.note("broker " + nodeId() + ": " + message);
    }

    @Override
    public void warn(String message) {
      info(message);
    }

    @Override
    public void error(String message, Throwable cause) {
      throw new AssertionError("broker " + nodeId() + " complains: " + message, cause);
    }
  }
}
