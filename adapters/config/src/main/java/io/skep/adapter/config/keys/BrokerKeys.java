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
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.StepLimits;
import io.skep.port.in.CommandPlace;
import io.skep.port.in.PartitionSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// What a broker is told besides where to listen.
public final class BrokerKeys {
  private static final String BROKER = "zeebe.broker.";

  public static final Key<Boolean> GATEWAY_ENABLE =
      Key.of(
          BROKER + "gateway.enable", bool(), "true", "Whether the broker runs an embedded gateway");

  public static final Key<Path> DIRECTORY =
      Key.of(
              BROKER + "data.directory",
              path(),
              "data",
              "Directory in which the broker stores its persistent data")
          .alias("camunda.data.primary-storage.directory", "");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> IN_MEMORY =
      Key.of(
          "skep.broker.data.inMemory",
          bool(),
          "false",
          "Whether the broker keeps its data in memory only and loses it when it stops. For"
              + " tests; clusterSize must be 1");

  public static final Key<Integer> LOG_SEGMENT_SIZE =
      Key.of(
              BROKER + "data.logSegmentSize",
              size(1 << 20, 1 << 30),
              "16MB",
              "Size of one segment file of a partition's log. Must be larger than maxMessageSize")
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
          "Log growth that triggers a snapshot before snapshotPeriod has elapsed. The log"
              + " must also have grown by the size of the last snapshot on disk. A restart replays"
              + " at most about this much of the log, and the log uses about three times as much"
              + " disk space");

  /// Not a key of Zeebe's.
  public static final Key<Integer> LOG_ENTRIES_KEPT =
      Key.of(
          "skep.broker.data.logEntriesKept",
          number(0, 100_000_000),
          String.valueOf(InternalApiSettings.ENTRIES_KEPT),
          "Number of entries that a replicated log retains after a snapshot covers them. A"
              + " replica that is further behind receives a snapshot, and fetches the history and"
              + " records");

  /// Not a key of Zeebe's.
  public static final Key<Long> TRANSFER_LIMIT =
      Key.optional(
          "skep.broker.data.maxTransferPerSecond",
          diskSize(1 << 20),
          "no limit",
          "Bytes per second that the broker uses to send snapshots and copies of the history to"
              + " other brokers, for all its partitions together. Log replication and heartbeats"
              + " are not limited");

  /// Not a key of Zeebe's.
  public static final Key<Integer> SCALING_STEPS =
      Key.of(
          "skep.broker.scaling.maxSteps",
          number(1, 256),
          String.valueOf(StepLimits.DEFAULT.total()),
          "Number of partitions whose replicas a scaling change moves at the same time. 1 runs"
              + " one step at a time. Use the same value on all brokers");

  /// Not a key of Zeebe's.
  public static final Key<Integer> SCALING_STEPS_PER_BROKER =
      Key.of(
          "skep.broker.scaling.maxStepsPerBroker",
          number(1, 256),
          String.valueOf(StepLimits.DEFAULT.perBroker()),
          "Number of partitions for which one broker sends or receives a new replica at the same"
              + " time during a scaling change. Use the same value on all brokers");

  public static final Key<Boolean> DISK_WATCHED =
      Key.of(
              BROKER + "data.disk.enableMonitoring",
              bool(),
              "true",
              "Whether the broker monitors free space on the disk of data.directory")
          .alias("camunda.data.primary-storage.disk.monitoring-enabled", "");
  public static final Key<Duration> DISK_INTERVAL =
      Key.of(
              BROKER + "data.disk.monitoringInterval",
              duration(Duration.ofMillis(10)),
              "1s",
              "How often the broker checks free disk space")
          .alias("camunda.data.primary-storage.disk.monitoring-interval", "");
  public static final Key<Long> DISK_PROCESSING =
      Key.of(
              BROKER + "data.disk.freeSpace.processing",
              diskSize(1),
              "2GB",
              "Free disk space below which commands are rejected with RESOURCE_EXHAUSTED, and"
                  + " timers and messages between partitions are paused. Processing resumes when free"
                  + " space is 5% above this value")
          .alias("camunda.data.primary-storage.disk.free-space.processing", "");
  public static final Key<Long> DISK_REPLICATION =
      Key.of(
              BROKER + "data.disk.freeSpace.replication",
              diskSize(0),
              "1GB",
              "Free disk space below which a follower stops replicating from the leader. It"
                  + " catches up when free space is 5% above this value. Must be less than"
                  + " freeSpace.processing")
          .alias("camunda.data.primary-storage.disk.free-space.replication", "");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> READMIT =
      Key.of(
          "skep.broker.data.readmit",
          bool(),
          "false",
          "Whether a broker that lost its data can rejoin the cluster with an empty"
              + " directory. Set it for one start only, while all other brokers are running");

  public static final Key<Boolean> UNIQUE_BUSINESS_IDS =
      Key.of(
          "camunda.process-instance-creation.business-id-uniqueness-enabled",
          bool(),
          "false",
          "Whether a [business ID](bpmn.md#business-ids) must be unique among the running"
              + " root instances of a process. Set the same value on all brokers: the whole cluster"
              + " uses the value of the leader of partition 1");

  public static final Key<Boolean> CANDIDATE_GROUP_NAMES =
      Key.of(
          "zeebe.broker.experimental.engine.caches.candidateGroupNameResolution",
          bool(),
          "true",
          "Whether models can give the [candidate groups](../secure/access.md#candidate-groups) of"
              + " user tasks by name. Set the same value on all brokers: the whole cluster uses the"
              + " value of the leader of partition 1");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> SAFE_MODE =
      Key.of(
          "skep.broker.safeMode",
          bool(),
          "false",
          "Whether each partition that this broker leads enters [safe mode](../operate/crash-loops.md#safe-mode),"
              + " in which no process starts or advances. Remove the setting and restart before you end safe mode");

  /// Not a key of Zeebe's.
  public static final Key<Boolean> ACCEPT_CHANGED_OUTCOMES =
      Key.of(
          "skep.broker.data.acceptChangedOutcomes",
          bool(),
          "false",
          "Whether a partition continues, and accepts the new outcome, when replaying a"
              + " command gives a different outcome than the original run, for example after a JVM"
              + " change. Set it for one start only");

  /// Not a key of Zeebe's.
  public static final Key<List<CommandPlace>> SKIP_COMMANDS =
      Key.optional(
          "skep.broker.data.skipCommands",
          new ValueType<>(
              "list of commands",
              "values like 1:4711:2:9f3c01ab from a broker's log or `skep cluster list-log`, separated by commas",
              text ->
                  ValueType.texts().parser().apply(text).stream().map(CommandPlace::parse).toList(),
              places -> String.join(",", places.stream().map(CommandPlace::toString).toList())),
          "no command is skipped",
          "Commands in the log that are not run, each given by partition, index, number and checksum. Use it only for"
              + " [a command that stops every replica](../operate/crash-loops.md#a-command-stops-every-replica),"
              + " and set the same value on all brokers");

  /// Not a key of Zeebe's.
  public static final Key<Integer> RESIDENT_INSTANCES =
      Key.of(
          "skep.broker.state.residentInstances",
          number(0, 100_000_000),
          String.valueOf(PartitionSettings.RESIDENT_LIMIT),
          "Maximum number of idle process instances, buffered messages and message"
              + " subscriptions that a partition keeps in memory. It keeps an eighth of this number"
              + " while few of them are used again. The others are read from disk on demand. 20,000"
              + " small instances use about 40 MB");

  public static final Key<Integer> NODE_ID =
      Key.of(
              BROKER + "cluster.nodeId",
              number(0, 8191),
              "0",
              "Unique ID of this broker, from 0 to clusterSize minus 1. With a zone, its index in that zone")
          .alias("camunda.cluster.node-id", "");
  public static final Key<Integer> PARTITIONS_COUNT =
      Key.of(
              BROKER + "cluster.partitionsCount",
              number(1, Routing.MAX_PARTITIONS),
              "1",
              "Number of partitions. Must be the same on all brokers")
          .alias("camunda.cluster.partition-count", "");
  public static final Key<Integer> REPLICATION_FACTOR =
      Key.of(
              BROKER + "cluster.replicationFactor",
              number(1, 8192),
              "1",
              "Number of replicas of each partition, at most clusterSize")
          .alias("camunda.cluster.replication-factor", "");
  public static final Key<Integer> CLUSTER_SIZE =
      Key.of(BROKER + "cluster.clusterSize", number(1, 8192), "1", "Number of brokers")
          .alias("camunda.cluster.size", "");
  public static final Key<String> CLUSTER_NAME =
      Key.of(
              BROKER + "cluster.clusterName",
              name(),
              "zeebe-cluster",
              "Name of the cluster. Must be the same on all nodes")
          .alias("camunda.cluster.name", "");
  public static final Key<List<Address>> INITIAL_CONTACT_POINTS =
      Key.of(
              BROKER + "cluster.initialContactPoints",
              addresses(),
              "",
              "Internal API addresses of brokers through which this broker discovers the cluster. The list can include this broker")
          .alias("camunda.cluster.initial-contact-points", "");
  public static final Key<Duration> ELECTION_TIMEOUT =
      Key.of(
              BROKER + "cluster.electionTimeout",
              duration(Duration.ofMillis(50)),
              "300ms",
              "A follower starts an election if it does not hear from the leader for between one"
                  + " and two times this timeout. The leader sends heartbeats at half this interval."
                  + " A longer timeout also slows [failure detection](cluster-behavior.md#failure-detection)")
          .alias("camunda.cluster.raft.election-timeout", "");

  public static final Key<Boolean> PRIORITY_ELECTION =
      Key.of(
              BROKER + "cluster.raft.enablePriorityElection",
              bool(),
              "true",
              "Whether this broker automatically transfers leadership to replicas with a higher"
                  + " priority. If false, it remains leader until it stops or receives POST"
                  + " /actuator/rebalance")
          .alias("camunda.cluster.raft.priority-election-enabled", "");

  public static final Key<Boolean> BACKPRESSURE_ENABLED =
      Key.of(
          BROKER + "backpressure.enabled",
          bool(),
          "true",
          "Whether commands are rejected when too many are in flight");
  public static final Key<String> BACKPRESSURE_ALGORITHM =
      Key.of(
          BROKER + "backpressure.algorithm",
          choice("aimd", "fixed"),
          "aimd",
          "Whether the limit on in-flight commands adapts to latency or is fixed");
  public static final Key<Duration> AIMD_LATENCY =
      Key.of(
          BROKER + "backpressure.aimd.requestTimeout",
          duration(Duration.ofMillis(1)),
          "200ms",
          "Target latency for algorithm aimd. The limit decreases when commands take longer,"
              + " and increases when they are faster and the load requires it");
  public static final Key<Integer> AIMD_INITIAL_LIMIT =
      Key.of(
          BROKER + "backpressure.aimd.initialLimit",
          number(1, 1_000_000),
          "1000",
          "Initial limit on in-flight commands per partition, for algorithm aimd. The limit"
              + " increases by a tenth of this value at most ten times per second, and immediately"
              + " to the number of commands that the partition processes within requestTimeout. The"
              + " value is clamped to the range from minLimit to maxLimit");
  public static final Key<Integer> AIMD_MIN_LIMIT =
      Key.of(
          BROKER + "backpressure.aimd.minLimit",
          number(1, 1_000_000),
          "20",
          "Minimum limit for algorithm aimd. Commands are written to disk in batches, so a"
              + " lower limit barely reduces latency. If it exceeds maxLimit, maxLimit applies."
              + " Below 250, the limit falls only while two thirds of it are used");
  public static final Key<Integer> AIMD_MAX_LIMIT =
      Key.of(
          BROKER + "backpressure.aimd.maxLimit",
          number(1, 1_000_000),
          "10000",
          "Maximum limit for algorithm aimd");
  public static final Key<Double> AIMD_BACKOFF_RATIO =
      Key.of(
          BROKER + "backpressure.aimd.backoffRatio",
          ratio(),
          "0.9",
          "Factor by which the limit is multiplied when it decreases, for algorithm aimd");
  public static final Key<Integer> BACKPRESSURE_FIXED_LIMIT =
      Key.of(
          BROKER + "backpressure.fixed.limit",
          number(1, 1_000_000),
          "20",
          "Limit on in-flight commands per partition, for algorithm fixed");

  public static final List<Key<?>> ALL =
      List.of(
          GATEWAY_ENABLE,
          DIRECTORY,
          IN_MEMORY,
          LOG_SEGMENT_SIZE,
          SNAPSHOT_PERIOD,
          LOG_BETWEEN_SNAPSHOTS,
          LOG_ENTRIES_KEPT,
          TRANSFER_LIMIT,
          SCALING_STEPS,
          SCALING_STEPS_PER_BROKER,
          DISK_WATCHED,
          DISK_INTERVAL,
          DISK_PROCESSING,
          DISK_REPLICATION,
          SAFE_MODE,
          READMIT,
          ACCEPT_CHANGED_OUTCOMES,
          SKIP_COMMANDS,
          UNIQUE_BUSINESS_IDS,
          CANDIDATE_GROUP_NAMES,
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
