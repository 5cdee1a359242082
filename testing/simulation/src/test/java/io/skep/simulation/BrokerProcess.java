package io.skep.simulation;

import dagger.BindsInstance;
import dagger.Component;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.engine.Command;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryState;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.gateway.commands.LeaderCallsModule;
import io.skep.partition.BrokerUseCasesModule;
import io.skep.port.in.DiskSettings;
import io.skep.port.in.Node;
import io.skep.port.in.PartitionCommands;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.port.out.Clock;
import io.skep.port.out.DataDisk;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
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
import io.skep.port.out.history.HistoryRetention;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// A broker from its start to its crash.
final class BrokerProcess implements Surroundings.Server {
  static final DiskSettings DISK = new DiskSettings(true, Duration.ofMillis(200), 100, 50);
  private static final long SEARCH_MS = 700;
  private static final byte[] ANY_SEARCH = QueryForm.write(Search.one(Entity.PROCESS_INSTANCE, 1L));

  final int nodeId;
  final Machine machine;
  final Member member;
  final SimulatedClient client;
  private final Cluster cluster;
  private final HistoryStore store;
  private final RecordStreams records;
  private final Map<Integer, RaftMember> logs = new TreeMap<>();
  private final PartitionCommands partitions;

  @Singleton
  @Component(
      modules = {BrokerUseCasesModule.class, LeaderCallsModule.class},
      dependencies = Ports.class)
  interface Broker {
    Node node();

    PartitionCommands partitions();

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
      io.skep.port.out.history.History history,
      HistoryRetention retention,
      OperatorLog log,
      PartitionMetrics metrics,
      DataDisk disk,
      HeapMemory heap) {
    public DirectoryCopy directory() {
      return DirectoryCopy.NONE;
    }
  }

  BrokerProcess(int nodeId, Machine machine, Member member, Cluster cluster) {
    this.nodeId = nodeId;
    this.machine = machine;
    this.member = member;
    this.cluster = cluster;
    this.client = new SimulatedClient(machine, cluster);
    store = new HistoryStore(this, cluster);
    records = new RecordStreams(this, cluster);
    var ports =
        new Ports(
            cluster.clockJumps().clockOf(machine),
            Plants.scheduler(machine, cluster),
            member,
            client,
            this::open,
            Plants.codec(cluster),
            Plants.reader(nodeId, cluster),
            Set.of(records),
            store,
            store,
            cluster.clockJumps(),
            new Operator(),
            new EngineTime(),
            new WatchedDisk(),
            new Heap());
    Broker broker =
        DaggerBrokerProcess_Broker.factory().create(ports, cluster.partitionSettings(nodeId), DISK);
    this.partitions = Plants.receiver(broker.partitions(), cluster.bugs(), cluster.codec());
    broker.node().start();
    machine.schedule(SEARCH_MS, this::search);
  }

  /// Whether a replica answers is for the partition to decide. [HistoryStore] checks what with.
  private void search() {
    machine.schedule(SEARCH_MS, this::search);
    int partitionId = 1 + cluster.random().nextInt(cluster.partitionCount());
    submit(partitionId, new QueryHistory(partitionId, ANY_SEARCH), (_, _) -> {}, _ -> {});
  }

  /// Whether a replica's history follows the log, has written all, and can still be written.
  boolean hasHistoryAtRest(int partitionId) {
    var status = new HistoryStatus[1];
    submit(
        partitionId,
        new ReadHistoryStatus(partitionId, true),
        (_, _) -> {},
        reply -> status[0] = (HistoryStatus) ((Reply.Answered) reply).response());
    return status[0].state() == HistoryState.READY && store.secure(partitionId, 0);
  }

  private PartitionLog open(Replicas partition, Replica replica) {
    int partitionId = partition.partitionId();
    var log =
        new RaftMember(
            nodeId,
            partition.nodeIds(),
            machine,
            cluster.random().split(),
            cluster.disk(nodeId, partitionId),
            replica,
            (to, message) -> cluster.send(this, to, partitionId, message),
            new Observer(partitionId),
            cluster.bugs());
    logs.put(partitionId, log);
    return log;
  }

  @Override
  public int nodeId() {
    return nodeId;
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public void submit(
      int partitionId, PartitionRequest command, JobsAvailable session, Reply.Listener listener) {
    partitions.submit(
        partitionId,
        command,
        command instanceof Command logged ? cluster.codec().encode(logged) : new byte[0],
        session,
        listener);
  }

  @Override
  public void sessionClosed(JobsAvailable session) {
    partitions.sessionClosed(session);
  }

  RaftMember log(int partitionId) {
    return logs.get(partitionId);
  }

  private final class Observer implements RaftMember.LogObserver {
    private final int partitionId;

    Observer(int partitionId) {
      this.partitionId = partitionId;
    }

    @Override
    public void snapshot(long index, Image state) {
      cluster.history().snapshot(partitionId, index, state);
      cluster.historyModel().logCut(nodeId, partitionId, records.persisted(partitionId));
    }

    @Override
    public void happened(Tally.What what) {
      cluster.tally().count(what);
    }
  }

  private final class WatchedDisk implements DataDisk {
    @Override
    public String directory() {
      return "/broker-" + nodeId;
    }

    @Override
    public long freeBytes() {
      if (!cluster.isDiskFull(nodeId)) return 1_000;
      cluster.tally().count(Tally.What.FULL_DISKS_SEEN);
      return 70;
    }
  }

  /// Only a leader reports elements, so only its engine takes time.
  private final class EngineTime implements NoMetrics {
    @Override
    public void element(int partitionId, String action, String type) {
      machine.work(cluster.elementNanos());
    }
  }

  private final class Heap extends LargeHeap {
    @Override
    public long usedBytes() {
      return (long) (maxBytes() * cluster.usedHeap());
    }
  }

  static class LargeHeap implements HeapMemory {
    @Override
    public long maxBytes() {
      return 1L << 30;
    }

    @Override
    public long usedBytes() {
      return 0;
    }
  }

  /// What operators should look into must not happen, whatever else does.
  private final class Operator implements OperatorLog {
    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {}

    @Override
    public void error(String message, Throwable cause) {
      throw new AssertionError("broker " + nodeId + " complains: " + message, cause);
    }
  }
}
