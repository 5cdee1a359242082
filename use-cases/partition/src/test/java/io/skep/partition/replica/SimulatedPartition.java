package io.skep.partition.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.store.Presence;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.partition.log.Asker;
import io.skep.partition.log.SimulatedLog;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.CheckpointStore;
import io.skep.port.out.CheckpointStore.Image;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One partition on several brokers over a [SimulatedLog], in one thread.
public final class SimulatedPartition {
  public static final String TENANT = "<default>";
  private static final long WORKER_TIMEOUT_MS = 60_000;

  public final SimulatedLog log = new SimulatedLog();

  /// Whom replicas ask for a history; to be set before they start.
  public List<Integer> holders = List.of();

  private final BrokerWorld world;
  private final int partitionId;
  private final Map<Integer, Held> held = new TreeMap<>();
  private long term;

  /// What a broker holds of the partition.
  private record Held(
      PartitionReplica replica,
      CheckpointStore store,
      SimulatedLog.Member member,
      MortalScheduler scheduler) {}

  public SimulatedPartition(BrokerWorld world, int partitionId, int... nodeIds) {
    this.world = world;
    this.partitionId = partitionId;
    for (int nodeId : nodeIds) start(nodeId, null, 0);
  }

  /// One broker that leads.
  public static SimulatedPartition alone(BrokerWorld world) {
    var partition = new SimulatedPartition(world, 1, 0);
    partition.elect(0);
    return partition;
  }

  /// Starts a broker's replica.
  ///
  /// @param snapshot what it finds on its disk, `null` for nothing
  /// @param appliedIndex of the snapshot
  public void start(int nodeId, Image snapshot, long appliedIndex) {
    var scheduler = new MortalScheduler(world.time);
    var replica =
        new PartitionReplica(world.origin(partitionId), world.environment(nodeId, scheduler), null);
    replica.history().follow(holders);
    var store = snapshot == null ? new CheckpointStore() : CheckpointStore.of(snapshot);
    if (snapshot != null) restore(replica, store);
    SimulatedLog.Member member = log.join(nodeId, replica, appliedIndex);
    replica.opened(member);
    held.put(nodeId, new Held(replica, store, member, scheduler));
  }

  private static void restore(PartitionReplica replica, CheckpointStore store) {
    try {
      replica.restore(store.stored());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The broker dies.
  ///
  /// @param kept how many of the entries it had under way will be committed nevertheless
  public void crash(int nodeId, int kept) {
    Held gone = held.remove(nodeId);
    boolean led = log.leader() == gone.member;
    gone.scheduler.die();
    gone.member.crash(kept);
    if (led) world.membership.lead(partitionId, -1);
  }

  boolean isUp(int nodeId) {
    return held.containsKey(nodeId);
  }

  public void elect(int nodeId) {
    elect(nodeId, 0);
  }

  public void elect(int nodeId, int kept) {
    log.elect(held.get(nodeId).member, kept);
    world.membership.lead(partitionId, nodeId, ++term);
  }

  public void stepDown() {
    log.stepDown();
    world.membership.lead(partitionId, -1);
  }

  public PartitionReplica replica(int nodeId) {
    return held.get(nodeId).replica;
  }

  public SimulatedLog.Member member(int nodeId) {
    return held.get(nodeId).member;
  }

  /// What the broker's checkpoints store, as of now.
  public Image snapshot(int nodeId) {
    Held broker = held.get(nodeId);
    return broker.store.store(broker.replica);
  }

  /// What a broker remembers.
  public State state(int nodeId) {
    State state =
        CheckpointStore.of(snapshot(nodeId))
            .restore(new Engine(partitionId, 1, world.resources, false), world.resources)
            .state();
    Presence.bringAllBack(state.aggregates());
    return state;
  }

  /// Every broker has the same state once it has applied everything.
  public void assertReplicasAgree() {
    log.settle();
    byte[] first = null;
    for (int nodeId : held.keySet()) {
      byte[] state = snapshot(nodeId).bytes();
      if (first == null) first = state;
      assertArrayEquals(first, state, "state of broker " + nodeId);
    }
  }

  // Asking for something.

  public Asker submit(int nodeId, PartitionRequest command, JobsAvailable session) {
    var asker = new Asker();
    submit(nodeId, command, session, asker);
    return asker;
  }

  public void submit(
      int nodeId, PartitionRequest command, JobsAvailable session, Reply.Listener listener) {
    held.get(nodeId)
        .replica
        .submit(
            command,
            command instanceof Command logged ? world.codec.encode(logged) : new byte[0],
            session,
            listener);
  }

  /// Asks the leader.
  public Asker submit(PartitionRequest command) {
    return submit(log.leader().nodeId(), command, null);
  }

  /// Asks the leader and lets the log do its work.
  public Answer run(PartitionRequest command) {
    Asker asker = submit(command);
    log.settle();
    return asker.answer();
  }

  public DeployResources deployment(ModelBuilder model) {
    ProcessModel built = model.build();
    return new DeployResources(
        List.of(world.resources.file(built.bpmnProcessId() + ".bpmn", built)), TENANT);
  }

  public void deploy(ModelBuilder model) {
    assertInstanceOf(Answer.ResourcesDeployed.class, run(deployment(model)));
  }

  /// The process `order` with a job of the type `work`.
  public static ModelBuilder oneTask() {
    return oneTask("order", "work");
  }

  public static ModelBuilder oneTask(String processId, String jobType) {
    return ModelBuilder.process(processId).start("start").task(jobType).end("end");
  }

  public static CreateProcessInstance create(String processId) {
    return new CreateProcessInstance(processId, -1, -1, JsonObject.empty(), null, TENANT);
  }

  public static CreateProcessInstance createAwaiting(String processId) {
    return new CreateProcessInstance(
        processId, -1, -1, JsonObject.empty(), new ResultRequest(List.of()), TENANT);
  }

  public static ActivateJobs activate(String type) {
    return new ActivateJobs(
        type, "worker", WORKER_TIMEOUT_MS, 10, List.of(), List.of(TENANT), 1_000_000);
  }

  public static CompleteJob complete(ActivatedJob job) {
    return new CompleteJob(job.key(), JsonObject.empty());
  }

  /// Asks the leader for jobs without waiting for any.
  public List<ActivatedJob> jobs(String type) {
    return assertInstanceOf(Answer.JobsActivated.class, run(activate(type))).jobs();
  }
}
