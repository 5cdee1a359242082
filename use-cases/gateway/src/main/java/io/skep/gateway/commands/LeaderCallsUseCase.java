package io.skep.gateway.commands;

import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.Topology.Leadership;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.LeaderCalls;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.BrokerClient.Dispatch;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Sends requests to partition leaders, and fails a pending request soon after its leader is
/// replaced or gone. That leader may have hung, and the request would otherwise wait for its whole
/// timeout.
@Singleton
final class LeaderCallsUseCase implements LeaderCalls {
  /// How long a leader may still answer after its loss is known. A leader that hands over refuses
  /// its waiting commands, which can then be sent elsewhere; a command abandoned here usually
  /// cannot.
  static final long GRACE_MS = 250;

  private final BrokerClient brokers;
  private final Membership membership;
  private final Scheduler scheduler;
  private final AtomicLong numbers = new AtomicLong();

  /// Keyed by number, so that the order is the same in each run of a simulation.
  private final ConcurrentMap<Long, Call> calls = new ConcurrentHashMap<>();

  private volatile boolean givenUp;

  @Inject
  LeaderCallsUseCase(BrokerClient brokers, Membership membership, Scheduler scheduler) {
    this.brokers = brokers;
    this.membership = membership;
    this.scheduler = scheduler;
    membership.onChange(this::changed);
    membership.topology().brokers().forEach(brokers::prepare);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // each change makes a new object
  public void send(
      Topology seen,
      int partitionId,
      PartitionRequest command,
      long timeoutMs,
      Reply.Listener listener) {
    var call = new Call(partitionId, seen.leadershipOf(partitionId), listener);
    calls.put(call.number, call);
    call.sent(brokers.send(call.leadership.leader(), partitionId, command, timeoutMs, call));
    Topology now = membership.topology();
    // The topology may have changed after the caller read it, but before this call was registered.
    if (now != seen && call.isLost(now)) giveUpLater(List.of(call));
    if (givenUp) call.giveUp();
  }

  /// Fails all pending and future calls, because the process is shutting down.
  void giveUpAll() {
    givenUp = true;
    calls.values().forEach(Call::giveUp);
  }

  boolean isGivenUp() {
    return givenUp;
  }

  private void changed(Topology topology) {
    // Connect early: it takes 100 ms on a busy machine, which would delay calls to a new leader.
    topology.brokers().forEach(brokers::prepare);
    var lost = calls.values().stream().filter(call -> call.isLost(topology)).toList();
    if (!lost.isEmpty()) giveUpLater(lost);
  }

  private void giveUpLater(List<Call> lost) {
    scheduler.schedule(GRACE_MS, () -> lost.forEach(Call::giveUpIfLost));
  }

  /// The number of calls that wait for an answer.
  int waiting() {
    return calls.size();
  }

  /// A pending call. It ends with the answer or with the loss of its leader, whichever comes first.
  private final class Call implements Reply.Listener {
    private final long number = numbers.getAndIncrement();
    private final int partitionId;
    private final Leadership leadership;
    private final Reply.Listener listener;
    private final AtomicBoolean ended = new AtomicBoolean();

    /// `null` until the broker client has accepted the call.
    private volatile Dispatch dispatch;

    private Call(int partitionId, Leadership leadership, Reply.Listener listener) {
      this.partitionId = partitionId;
      this.leadership = leadership;
      this.listener = listener;
    }

    void sent(Dispatch taken) {
      dispatch = taken;
      // It was given up meanwhile.
      if (ended.get()) taken.abandon();
    }

    boolean isLost(Topology topology) {
      return topology.hasLost(partitionId, leadership);
    }

    @Override
    public void onReply(Reply reply) {
      if (end()) listener.onReply(reply);
    }

    private boolean end() {
      if (!ended.compareAndSet(false, true)) return false;
      calls.remove(number);
      return true;
    }

    void giveUpIfLost() {
      if (isLost(membership.topology()) && end()) {
        listener.onReply(
            interruption(
                "it is no longer the leader and the command was not sent",
                "it became unreachable or the leader changed: the command may or may not have been run"));
      }
    }

    void giveUp() {
      if (!end()) return;
      listener.onReply(
          interruption(
              "this gateway is shutting down and the command was not sent",
              "this gateway is shutting down: the command may or may not have been run"));
    }

    /// @param unsent the reason to report if the command was not sent yet
    /// @param sent the reason to report if the command was sent
    private Refused interruption(String unsent, String sent) {
      Dispatch taken = dispatch;
      int nodeId = leadership.leader().nodeId();
      return taken != null && taken.abandon()
          ? new Refused(
              Reason.UNREACHABLE,
              "Expected broker %d to accept a command for partition %d, but %s"
                  .formatted(nodeId, partitionId, unsent),
              -1)
          : new Refused(
              Reason.INTERRUPTED,
              "Expected broker %d to respond for partition %d, but %s"
                  .formatted(nodeId, partitionId, sent),
              -1);
    }
  }
}
