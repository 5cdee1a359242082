package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.HistoryInvariants;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.StateInvariants;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.kernel.store.Presence;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.port.out.CheckpointStore;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.simulation.Tally.What;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What has happened in each partition, as the first replica told it that ran it. The others must
/// tell the same, whatever became of the first.
final class History {
  private final int partitionCount;
  private final Models models;
  private final Tally tally;
  private final List<Partition> partitions = new ArrayList<>();

  /// Which other partitions have each deployment.
  private final Map<Long, Set<Integer>> distributed = new HashMap<>();

  private final Set<String> correlations = new LinkedHashSet<>();

  /// By identity: a command stays the same object on its way from the client to the log.
  private final Set<CreateProcessInstance> creations =
      Collections.newSetFromMap(new IdentityHashMap<>());

  private final MailHistory mail;
  private final Living living;
  private final Waits waits;

  private static final class Partition {
    final List<Record> records = new ArrayList<>();
    final HistoryInvariants invariants;
    final Map<Long, byte[]> states = new HashMap<>();
    final Set<Long> created = new LinkedHashSet<>();
    final Set<Long> running = new LinkedHashSet<>();
    final Set<Long> published = new LinkedHashSet<>();
    final Set<Long> completedJobs = new LinkedHashSet<>();

    /// Until when the worker has it to which each job was handed last.
    final Map<Long, Long> deadlines = new HashMap<>();

    /// The latest token of each job that was leased.
    private final Map<Long, String> leases = new HashMap<>();

    /// Jobs that the worker has got to which they were handed last.
    final Set<Long> delivered = new LinkedHashSet<>();

    /// Activations that an earlier worker ended by failing the job before they reached their own
    /// worker. The next activation has the same deadline if it follows in the same millisecond.
    final List<Activation> overtaken = new ArrayList<>();

    Partition(int partitionId) {
      invariants = new HistoryInvariants(partitionId);
    }
  }

  History(int partitionCount, Models models, Tally tally) {
    this.partitionCount = partitionCount;
    this.models = models;
    this.tally = tally;
    this.living = new Living(tally);
    this.waits = new Waits(tally);
    this.mail = new MailHistory(tally);
    for (int p = 1; p <= partitionCount; p++) partitions.add(new Partition(p));
  }

  private Partition of(int partitionId) {
    return partitions.get(partitionId - 1);
  }

  /// A replica has run something.
  void accept(int nodeId, int partitionId, List<Record> records) {
    Partition partition = of(partitionId);
    for (Record record : records) {
      int at = (int) record.position() - 1;
      if (at < partition.records.size()) {
        assertEquals(
            Shape.of(partition.records.get(at)),
            Shape.of(record),
            () ->
                "partition %d: broker %d ran something else at %d"
                    .formatted(partitionId, nodeId, record.position()));
      } else {
        assertEquals(partition.records.size(), at, "a gap in partition " + partitionId);
        partition.records.add(record);
        first(partitionId, partition, record);
      }
    }
  }

  /// All of a record that can be compared quickly. Snapshots are compared in full.
  private record Shape(
      Class<?> type,
      long key,
      long timestampMs,
      long sourcePosition,
      Rejection rejection,
      long dueAtMs) {
    static Shape of(Record record) {
      return new Shape(
          record.content().getClass(),
          record.key(),
          record.timestampMs(),
          record.sourcePosition(),
          record.rejection(),
          Waits.dueAtMs(record));
    }
  }

  private void first(int partitionId, Partition partition, Record record) {
    partition.invariants.check(List.of(record));
    mail.check(partitionId, record);
    if (record.content() instanceof CreateProcessInstance create)
      assertTrue(creations.add(create), () -> "a creation was run twice: " + create);
    if (!(record.content() instanceof Event event)) return;
    partition.invariants.check(event, record.timestampMs());
    living.follow(event);
    waits.follow(partitionId, record, partition.records);
    switch (event) {
      case JobEvent job -> check(partition, job);
      case ElementEvent.ElementActivating(Place place, _, _) when isRoot(place) -> {
        partition.created.add(place.key());
        partition.running.add(place.key());
      }
      case ElementEvent.ElementCompleted(Place place) when isRoot(place) ->
          partition.running.remove(place.key());
      case ElementEvent.ElementTerminated(Place place) when isRoot(place) ->
          partition.running.remove(place.key());
      case DeploymentEvent.DistributionAcknowledged(long key, int other) -> {
        distributed.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(other);
      }
      case MessageEvent.MessagePublished(long key, _) -> partition.published.add(key);
      case MessageEvent.InstanceStarted started -> {
        tally.count(What.MESSAGES_THAT_STARTED);
        correlated(started.messageKey(), started.subscription().bpmnProcessId());
      }
      case ProcessSubscriptionEvent.MessageCorrelated correlated -> {
        tally.count(What.MESSAGES_CORRELATED);
        correlated(correlated.messageKey(), correlated.place().definition().bpmnProcessId());
      }
      case TimerEvent.TimerTriggered _ -> tally.count(What.TIMERS_FIRED);
      case ElementEvent.RolloutMarksChanged(_, var marks)
          when marks.stream().anyMatch(mark -> mark.isCandidate() && mark.reached().isEmpty()) ->
          tally.count(What.INSTANCES_OF_CANDIDATES);
      default -> {}
    }
  }

  /// A message reaches one instance of each process at most, whatever the partitions.
  private void correlated(long messageKey, String bpmnProcessId) {
    assertTrue(
        correlations.add(messageKey + " " + bpmnProcessId),
        () -> "message %d came to '%s' twice".formatted(messageKey, bpmnProcessId));
  }

  private static boolean isRoot(Place place) {
    return place.element().type() == ElementType.PROCESS;
  }

  private void check(Partition partition, JobEvent event) {
    switch (event) {
      case JobEvent.JobActivated(var job, _, long deadlineMs) -> {
        partition.deadlines.put(job.key(), deadlineMs);
        partition.delivered.remove(job.key());
        if (job.isLeased()) tally.count(What.JOBS_LEASED);
        String before =
            job.isLeased()
                ? partition.leases.put(job.key(), job.leaseToken())
                : partition.leases.get(job.key());
        assertTrue(
            before == null || job.isLeased() && !before.equals(job.leaseToken()),
            () -> "leased job %d was handed out without a new lease".formatted(job.key()));
      }
      case JobEvent.JobFailed(var job, _, _, _) when !partition.delivered.contains(job.key()) -> {
        Long deadlineMs = partition.deadlines.get(job.key());
        if (deadlineMs != null) partition.overtaken.add(new Activation(job.key(), deadlineMs));
      }
      case JobEvent.JobPriorityUpdated _ -> tally.count(What.PRIORITIES_UPDATED);
      case JobEvent.JobTimeoutUpdated(var job, long deadlineMs) ->
          partition.deadlines.put(job.key(), deadlineMs);
      case JobEvent.JobYielded(var job) -> {
        tally.count(What.JOBS_GIVEN_BACK);
        assertTrue(
            !partition.delivered.contains(job.key()),
            () -> "job %d was taken from a worker that has it".formatted(job.key()));
      }
      case JobEvent.JobTimedOut _ -> tally.count(What.JOBS_TIMED_OUT);
      case JobEvent.JobCompleted(var job, _) -> partition.completedJobs.add(job.key());
      default -> {}
    }
  }

  /// A replica has come to a state.
  void snapshot(int partitionId, long index, Image state) {
    byte[] bytes = state.bytes();
    byte[] first = of(partitionId).states.putIfAbsent(index, bytes);
    if (first == null) StateInvariants.check(state(partitionId, state), true);
    else {
      tally.count(What.SNAPSHOTS_COMPARED);
      assertArrayEquals(
          first, bytes, () -> "partition %d: states differ at %d".formatted(partitionId, index));
    }
  }

  /// All of a state in memory.
  State state(int partitionId, Image image) {
    State state =
        CheckpointStore.of(image)
            .restore(new Engine(partitionId, partitionCount, models, false), models)
            .state();
    Presence.bringAllBack(state.aggregates());
    return state;
  }

  // ---- what clients were told

  void instanceAcknowledged(long key) {
    assertTrue(
        of(Routing.ofKey(key)).created.contains(key),
        () -> "instance %d was acknowledged and is not there".formatted(key));
  }

  /// Whether every partition has a deployment. It may be acknowledged before, if one cannot be
  /// reached for long.
  boolean isEverywhere(long deploymentKey) {
    return distributed.getOrDefault(deploymentKey, Set.of()).size() == partitionCount - 1;
  }

  void publicationAcknowledged(long messageKey) {
    assertTrue(
        of(Routing.ofKey(messageKey)).published.contains(messageKey),
        () -> "message %d was acknowledged and is not there".formatted(messageKey));
  }

  void completionAcknowledged(long jobKey, String leaseToken) {
    String latest = of(Routing.ofKey(jobKey)).leases.get(jobKey);
    assertTrue(
        latest == null || latest.equals(leaseToken),
        () -> "job %d was completed without its latest lease".formatted(jobKey));
    assertTrue(
        of(Routing.ofKey(jobKey)).completedJobs.contains(jobKey),
        () -> "the completion of job %d was acknowledged and is not there".formatted(jobKey));
  }

  private record Activation(long jobKey, long deadlineMs) {}

  /// A worker has got a job.
  void delivered(long jobKey, long deadlineMs) {
    Partition partition = of(Routing.ofKey(jobKey));
    if (partition.overtaken.remove(new Activation(jobKey, deadlineMs))) return;
    // It may come so late that somebody else has it by now.
    if (partition.deadlines.get(jobKey) != deadlineMs) return;
    assertTrue(
        partition.delivered.add(jobKey),
        () -> "job %d reached two workers at once".formatted(jobKey));
  }

  // ---- what is still to come

  /// Instances that have not ended, by partition.
  List<Set<Long>> running() {
    return partitions.stream().map(partition -> Set.copyOf(partition.running)).toList();
  }

  boolean isAllAtRest() {
    for (Partition partition : partitions) if (!partition.running.isEmpty()) return false;
    return mail.isAllDelivered();
  }

  MailHistory mail() {
    return mail;
  }

  Waits waits() {
    return waits;
  }

  Living living() {
    return living;
  }

  /// All of a partition, the first at position 1.
  List<Record> records(int partitionId) {
    return of(partitionId).records;
  }

  /// How much has happened.
  long records() {
    return partitions.stream().mapToLong(partition -> partition.records.size()).sum();
  }
}
