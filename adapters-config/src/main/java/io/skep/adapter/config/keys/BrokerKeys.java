package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.addresses;
import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.choice;
import static io.skep.adapter.config.value.ValueType.diskSize;
import static io.skep.adapter.config.value.ValueType.duration;
import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.number;
import static io.skep.adapter.config.value.ValueType.path;
import static io.skep.adapter.config.value.ValueType.ratio;
import static io.skep.adapter.config.value.ValueType.size;

import io.skep.adapter.config.Key;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Routing;
import io.skep.port.in.PartitionSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// What a broker is told besides where to listen.
public final class BrokerKeys {
  private static final String BROKER = "zeebe.broker.";

  public static final Key<Boolean> GATEWAY_ENABLE =
      Key.of(BROKER + "gateway.enable", bool(), "true", "Whether the broker serves clients itself");

  public static final Key<Path> DIRECTORY =
      Key.of(BROKER + "data.directory", path(), "data", "Where the broker keeps all that lasts")
          .alias("camunda.data.primary-storage.directory", "");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> IN_MEMORY =
      Key.of(
          "skep.broker.data.inMemory",
          bool(),
          "false",
          "Whether the broker keeps its data in memory and loses them when it stops, for tests;"
              + " clusterSize is 1 then");

  public static final Key<Integer> LOG_SEGMENT_SIZE =
      Key.of(
              BROKER + "data.logSegmentSize",
              size(1 << 20, 1 << 30),
              "16MB",
              "Size of one file of a partition's log; larger than maxMessageSize")
          .alias("camunda.data.primary-storage.logstream.log-segment-size", "");
  public static final Key<Duration> SNAPSHOT_PERIOD =
      Key.of(
              BROKER + "data.snapshotPeriod",
              duration(Duration.ofMinutes(1)),
              "5m",
              "How often a partition that has changed takes a snapshot")
          .alias("camunda.data.snapshot-period", "");

  /// Not a key of Zeebe's.
  public static final Key<Long> LOG_BETWEEN_SNAPSHOTS =
      Key.of(
          "skep.broker.data.logBetweenSnapshots",
          diskSize(1 << 20),
          "128MB",
          "A partition takes a snapshot before snapshotPeriod is over if its log has grown by this since"
              + " the last one, and by as much as the last one took on disk. So a restart runs about so"
              + " much of the log again at most, and the log takes up about three times as much on disk");

  /// Not a key of Zeebe's.
  public static final Key<Integer> LOG_ENTRIES_KEPT =
      Key.of(
          "skep.broker.data.logEntriesKept",
          number(0, 100_000_000),
          String.valueOf(InternalApiSettings.ENTRIES_KEPT),
          "How many entries a replicated log keeps though a snapshot has them. A replica that is"
              + " further behind is sent a snapshot, and fetches history and records");

  public static final Key<Boolean> DISK_WATCHED =
      Key.of(
              BROKER + "data.disk.enableMonitoring",
              bool(),
              "true",
              "Whether the broker looks at how much is free on the disk of data.directory")
          .alias("camunda.data.primary-storage.disk.monitoring-enabled", "");
  public static final Key<Duration> DISK_INTERVAL =
      Key.of(
              BROKER + "data.disk.monitoringInterval",
              duration(Duration.ofMillis(10)),
              "1s",
              "How often it looks")
          .alias("camunda.data.primary-storage.disk.monitoring-interval", "");
  public static final Key<Long> DISK_PROCESSING =
      Key.of(
              BROKER + "data.disk.freeSpace.processing",
              diskSize(1),
              "2GB",
              "With less free, commands are refused with RESOURCE_EXHAUSTED, and timers and messages"
                  + " between partitions wait; all of it goes on when there is a twentieth more than"
                  + " this")
          .alias("camunda.data.primary-storage.disk.free-space.processing", "");
  public static final Key<Long> DISK_REPLICATION =
      Key.of(
              BROKER + "data.disk.freeSpace.replication",
              diskSize(0),
              "1GB",
              "With less free, a follower takes nothing more from the leader and catches up when there"
                  + " is a twentieth more than this; less than freeSpace.processing")
          .alias("camunda.data.primary-storage.disk.free-space.replication", "");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> READMIT =
      Key.of(
          "skep.broker.data.readmit",
          bool(),
          "false",
          "Whether a broker whose data were lost may come back with an empty directory; to be set for"
              + " one start, while all other brokers are up");

  public static final Key<Boolean> UNIQUE_BUSINESS_IDS =
      Key.of(
          "camunda.process-instance-creation.business-id-uniqueness-enabled",
          bool(),
          "false",
          "Whether only one running root instance of a process may have a"
              + " [business id](bpmn.md#business-ids); the same on all brokers. The whole cluster goes by"
              + " the broker that leads partition 1");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> ACCEPT_CHANGED_OUTCOMES =
      Key.of(
          "skep.broker.data.acceptChangedOutcomes",
          bool(),
          "false",
          "Whether a partition goes on where commands of its log do something else than when they were"
              + " written, as after a change of the JVM, and takes that for what happened; to be set for"
              + " one start");

  /// Not a key of Zeebe's.
  public static final Key<Integer> RESIDENT_INSTANCES =
      Key.of(
          "skep.broker.state.residentInstances",
          number(0, 100_000_000),
          String.valueOf(PartitionSettings.RESIDENT_LIMIT),
          "The most process instances, kept messages and subscriptions to messages that a partition"
              + " keeps in memory while they are not in use; an eighth of that while few are needed"
              + " again. The others are read from disk when they are needed. 20,000 small instances"
              + " take about 40 MB");

  public static final Key<Integer> NODE_ID =
      Key.of(
              BROKER + "cluster.nodeId",
              number(0, 8191),
              "0",
              "Number of this broker, from 0 and below clusterSize; no two brokers have the same")
          .alias("camunda.cluster.node-id", "");
  public static final Key<Integer> PARTITIONS_COUNT =
      Key.of(
              BROKER + "cluster.partitionsCount",
              number(1, Routing.MAX_PARTITIONS),
              "1",
              "Number of partitions, the same on all brokers")
          .alias("camunda.cluster.partition-count", "");
  public static final Key<Integer> REPLICATION_FACTOR =
      Key.of(
              BROKER + "cluster.replicationFactor",
              number(1, 8192),
              "1",
              "Number of brokers that hold each partition, clusterSize at most")
          .alias("camunda.cluster.replication-factor", "");
  public static final Key<Integer> CLUSTER_SIZE =
      Key.of(BROKER + "cluster.clusterSize", number(1, 8192), "1", "Number of brokers")
          .alias("camunda.cluster.size", "");
  public static final Key<String> CLUSTER_NAME =
      Key.of(
              BROKER + "cluster.clusterName",
              name(),
              "zeebe-cluster",
              "Name of the cluster, the same on all members")
          .alias("camunda.cluster.name", "");
  public static final Key<List<Address>> INITIAL_CONTACT_POINTS =
      Key.of(
              BROKER + "cluster.initialContactPoints",
              addresses(),
              "",
              "Internal APIs of some brokers, to find the others by; may hold this broker's own")
          .alias("camunda.cluster.initial-contact-points", "");
  public static final Key<Duration> ELECTION_TIMEOUT =
      Key.of(
              BROKER + "cluster.electionTimeout",
              duration(Duration.ofMillis(50)),
              "300ms",
              "Without a word from the leader for a time between this and its double, a follower stands"
                  + " for election; the leader sends a heartbeat each half of it")
          .alias("camunda.cluster.raft.election-timeout", "");

  public static final Key<Boolean> PRIORITY_ELECTION =
      Key.of(
              BROKER + "cluster.raft.enablePriorityElection",
              bool(),
              "true",
              "Whether this broker hands its leads to replicas of higher priority by itself. If not, it"
                  + " keeps them until it stops or is asked by POST /actuator/rebalance")
          .alias("camunda.cluster.raft.priority-election-enabled", "");

  public static final Key<Boolean> BACKPRESSURE_ENABLED =
      Key.of(
          BROKER + "backpressure.enabled",
          bool(),
          "true",
          "Whether commands are refused when too many are under way");
  public static final Key<String> BACKPRESSURE_ALGORITHM =
      Key.of(
          BROKER + "backpressure.algorithm",
          choice("aimd", "fixed"),
          "aimd",
          "Whether the limit follows what commands take, or stays where it is");
  public static final Key<Duration> AIMD_LATENCY =
      Key.of(
          BROKER + "backpressure.aimd.requestTimeout",
          duration(Duration.ofMillis(1)),
          "200ms",
          "With algorithm aimd, the limit falls when commands take longer than this, and rises when"
              + " they do not and it is needed");
  public static final Key<Integer> AIMD_INITIAL_LIMIT =
      Key.of(
          BROKER + "backpressure.aimd.initialLimit",
          number(1, 1_000_000),
          "1000",
          "How many commands may be under way on a partition at first, with algorithm aimd; the limit"
              + " rises by a tenth of this, ten times a second at most, and at once to what the partition"
              + " runs within requestTimeout. If it is not between minLimit and maxLimit, the nearer one"
              + " holds");
  public static final Key<Integer> AIMD_MIN_LIMIT =
      Key.of(
          BROKER + "backpressure.aimd.minLimit",
          number(1, 1_000_000),
          "20",
          "What the limit never falls below, with algorithm aimd. Commands share their way to the"
              + " disk, so that fewer of them are hardly faster there. If it is more than maxLimit, that one"
              + " holds");
  public static final Key<Integer> AIMD_MAX_LIMIT =
      Key.of(
          BROKER + "backpressure.aimd.maxLimit",
          number(1, 1_000_000),
          "10000",
          "What the limit never exceeds, with algorithm aimd");
  public static final Key<Double> AIMD_BACKOFF_RATIO =
      Key.of(
          BROKER + "backpressure.aimd.backoffRatio",
          ratio(),
          "0.9",
          "By what the limit is multiplied when it falls, with algorithm aimd");
  public static final Key<Integer> BACKPRESSURE_FIXED_LIMIT =
      Key.of(
          BROKER + "backpressure.fixed.limit",
          number(1, 1_000_000),
          "20",
          "How many commands may be under way on a partition, with algorithm fixed");

  public static final List<Key<?>> ALL =
      List.of(
          GATEWAY_ENABLE,
          DIRECTORY,
          IN_MEMORY,
          LOG_SEGMENT_SIZE,
          SNAPSHOT_PERIOD,
          LOG_BETWEEN_SNAPSHOTS,
          LOG_ENTRIES_KEPT,
          DISK_WATCHED,
          DISK_INTERVAL,
          DISK_PROCESSING,
          DISK_REPLICATION,
          READMIT,
          ACCEPT_CHANGED_OUTCOMES,
          UNIQUE_BUSINESS_IDS,
          RESIDENT_INSTANCES,
          NODE_ID,
          PARTITIONS_COUNT,
          REPLICATION_FACTOR,
          CLUSTER_SIZE,
          CLUSTER_NAME,
          INITIAL_CONTACT_POINTS,
          ELECTION_TIMEOUT,
          PRIORITY_ELECTION,
          BACKPRESSURE_ENABLED,
          BACKPRESSURE_ALGORITHM,
          AIMD_LATENCY,
          AIMD_INITIAL_LIMIT,
          AIMD_MIN_LIMIT,
          AIMD_MAX_LIMIT,
          AIMD_BACKOFF_RATIO,
          BACKPRESSURE_FIXED_LIMIT);

  private BrokerKeys() {}
}
