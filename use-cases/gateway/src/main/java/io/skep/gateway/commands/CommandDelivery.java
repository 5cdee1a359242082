package io.skep.gateway.commands;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.envelope.CommandNumbers;
import io.skep.domain.engine.admin.recovery.Recoveries;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.time.Backoff;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;

/// One command on its way to a partition. Tries again what was certainly not run, while the time
/// lasts. A numbered command is also sent again if its outcome is unknown, to the same partition.
///
/// It is in one place at a time, on its way to a broker or waiting, so that it needs no lock.
final class CommandDelivery {
  private static final Backoff BACKOFF = new Backoff(5, 200);

  /// How often a leader that was just learned of is asked at once. Two brokers that take each other
  /// for the leader would be asked for ever.
  private static final int MOST_AT_ONCE = 3;

  private final LeaderCallsUseCase leaders;
  private final Membership membership;
  private final TopologyWatch watch;
  private final Clock clock;
  private final PartitionRequest command;

  private final long timeoutMs;
  private final long startNanos;
  private final Reply.Listener listener;

  private PartitionChoice choice;

  /// The choice before the first redirection, `null` if the command is not following one.
  private PartitionChoice unredirected;

  private int redirections;
  private Runnable onRedirection = () -> {};
  private int retries;

  /// `null` if the command is sent without a number.
  private CommandNumbering numbering;

  /// The command as it was last sent, and where to; `null` if it has no unused number.
  private Command numbered;

  private int numberedFor;

  /// Set once the numbered command may have run. From then on the client gets this refusal in place
  /// of any that says that the command was not run.
  private Refused interruption;

  /// What was known when a broker was last asked.
  private Topology asked;

  /// Why it is still on its way.
  private Refused hindrance =
      new Refused(Reason.UNREACHABLE, "Expected to reach a broker, but none is known yet", -1);

  /// The partition that had too much to do, if one had since all were last tried.
  private Refused busy;

  CommandDelivery(
      LeaderCallsUseCase leaders,
      Membership membership,
      TopologyWatch watch,
      Clock clock,
      PartitionRequest command,
      PartitionChoice choice,
      long timeoutMs,
      Reply.Listener listener) {
    this.leaders = leaders;
    this.membership = membership;
    this.watch = watch;
    this.clock = clock;

    this.command = command;
    this.choice = choice;
    this.timeoutMs = timeoutMs;
    this.startNanos = clock.nanoTime();
    this.listener = listener;
  }

  /// Has somebody learn that a partition has sent the command to another.
  CommandDelivery telling(Runnable ofRedirection) {
    onRedirection = ofRedirection;
    return this;
  }

  /// Has the command numbered, so that it can be sent again after a leader change.
  CommandDelivery numberedBy(CommandNumbering gateway) {
    numbering = gateway;
    return this;
  }

  void attempt() {
    Topology topology = membership.topology();
    long leftMs = leftMs();
    if (leftMs < 1 || (interruption != null && timeoutMs - leftMs > CommandNumbers.RETRY_MS)) {
      refuse(hindrance);
      return;
    }
    if (leaders.isGivenUp()) {
      refuse(
          new Refused(
              Reason.UNREACHABLE,
              "Expected the gateway to be running, but it is shutting down",
              -1));
      return;
    }
    if (topology.partitionCount() == 0) {
      watch.await(topology, leftMs, this::attempt);
      return;
    }
    int partitionId = choice.next(topology);
    if (partitionId == PartitionChoice.NONE) {
      roundIsOver(topology, leftMs);
      return;
    }
    if (!new Routing(topology.partitionCount()).exists(partitionId)) {
      if (startOver()) {
        // The partition is new to this gateway, or it has been removed.
        hindrance = noSuchPartition(partitionId);
        backOff(leftMs);
        return;
      }
      refuse(noSuchPartition(partitionId));
      return;
    }
    if (topology.leaderOf(partitionId) == null) {
      waitForLeader(topology, leftMs, "partition " + partitionId);
      return;
    }
    asked = topology;
    long waitMs = awaitsResult() ? Math.max(leftMs, leftMs + Reply.RESULT_GRACE_MS) : leftMs;
    PartitionRequest sent = withNumber(partitionId, topology);
    if (interruption != null) numbering.noteRepeat(partitionId, clock.nanoTime());
    leaders.send(topology, partitionId, sent, waitMs, reply -> onReply(partitionId, reply));
  }

  private static Refused noSuchPartition(int partitionId) {
    return new Refused(
        Reason.NO_SUCH_PARTITION,
        "Expected to execute command on partition %d, but either it does not exist, or the gateway is not yet aware of it"
            .formatted(partitionId),
        -1);
  }

  /// Forgets a redirection that may be outdated, unless the command may have run at its target.
  ///
  /// @return whether there was one
  private boolean startOver() {
    if (unredirected == null || interruption != null) return false;
    choice = unredirected;
    unredirected = null;
    return true;
  }

  private PartitionRequest withNumber(int partitionId, Topology topology) {
    if (numbering != null && (numbered == null || numberedFor != partitionId)) {
      numbered = numbering.number(command, partitionId, topology);
      numberedFor = partitionId;
    }
    return numbered == null ? command : numbered;
  }

  private void refuse(Refused refused) {
    boolean isMisleading = interruption != null && refused.reason().isCertainlyNotRun();
    listener.onReply(isMisleading ? interruption : refused);
  }

  private boolean awaitsResult() {
    return command instanceof Command own
        && own.itself() instanceof CreateProcessInstance create
        && create.result() != null;
  }

  private long leftMs() {
    return timeoutMs - (clock.nanoTime() - startNanos) / 1_000_000;
  }

  private void onReply(int partitionId, Reply reply) {
    switch (reply) {
      case Answered(Answer.Redirected(int home)) -> redirect(partitionId, home);
      case Answered(Answer.NumberRefused _) -> numberRefused();
      case Answered answered -> listener.onReply(answered);
      case Refused refused -> {
        switch (refused.reason()) {
          case NOT_LEADER -> {
            if (refused.leader() >= 0) membership.correct(partitionId, refused.leader());
            hindrance = refused;
            // A partition that is being removed refuses new work like this.
            if (refused.leader() < 0 && startOver()) backOff(leftMs());
            else tryElsewhereOrLater();
          }
          case UNREACHABLE -> {
            hindrance = refused;
            tryElsewhereOrLater();
          }
          case RESOURCE_EXHAUSTED -> {
            busy = refused;
            hindrance = refused;
            if (interruption != null) backOff(leftMs());
            else if (choice.canMoveOn()) attempt();
            else if (numbering != null && numbering.isInBurst(partitionId, clock.nanoTime()))
              backOff(leftMs());
            else listener.onReply(refused);
          }
          // The same bytes would be as malformed elsewhere.
          case MALFORMED -> refuse(explained(refused));
          case INTERRUPTED -> interrupted(partitionId, refused);
          // Nobody knows whether it was run.
          case TIMEOUT, ANSWER_TOO_LARGE, INTERNAL -> listener.onReply(refused);
        }
      }
    }
  }

  private void interrupted(int partitionId, Refused refused) {
    if (numbered == null) {
      listener.onReply(refused);
      return;
    }
    if (refused.leader() >= 0) membership.correct(partitionId, refused.leader());
    interruption = refused;
    choice = new PartitionChoice.Only(partitionId);
    backOff(leftMs());
  }

  private void numberRefused() {
    if (interruption != null) {
      listener.onReply(interruption);
      return;
    }
    // No earlier attempt can have run, so the number is too old or is not supported yet.
    numbering = null;
    numbered = null;
    attempt();
  }

  /// An older broker speaks of records and their fields, which mean nothing to a client.
  private Refused explained(Refused malformed) {
    if (membership.commonLogicVersion(Engine.LOGIC_VERSION) >= Engine.LOGIC_VERSION)
      return malformed;
    return new Refused(
        Reason.MALFORMED,
        "Expected all brokers to run this version of Skep before this call, but an older one cannot read it: upgrade them, then try again. Cause: "
            + malformed.message(),
        -1);
  }

  private void redirect(int partitionId, int home) {
    if (isCreation()) onRedirection.run();
    // The number is used up, and the command has done nothing.
    numbered = null;
    interruption = null;
    if (unredirected == null) unredirected = choice;
    choice = new PartitionChoice.Only(home);
    if (home != partitionId && ++redirections <= MOST_AT_ONCE) {
      attempt();
      return;
    }
    String cause =
        isForWork()
            ? "Expected to continue the process instance, but it is waiting for another partition to report buffered messages, or its process is busy with costly expressions: try again"
            : "Expected to reach the partition of the correlation key or business id, but its slot is moving, or uniqueness was just enabled and not all partitions have reported their instances yet: try again";
    if (command instanceof Command own && Recoveries.canDelay(own.itself()))
      cause =
          "Expected to change a definition or setting, but the partitions are still reconciling after a forced recovery: try again";
    hindrance = new Refused(Reason.UNREACHABLE, cause, -1);
    backOff(leftMs());
  }

  private boolean isCreation() {
    return command instanceof Command own && own.itself() instanceof CreateProcessInstance;
  }

  private boolean isForWork() {
    return command instanceof Command own
        && (own.itself() instanceof JobCommand || own.itself() instanceof UserTaskCommand);
  }

  private void tryElsewhereOrLater() {
    if (choice.canMoveOn()) attempt();
    else backOff(leftMs());
  }

  private void roundIsOver(Topology topology, long leftMs) {
    if (busy != null) {
      listener.onReply(
          new Refused(
              Reason.RESOURCE_EXHAUSTED,
              "Expected to run the command on one of %d partitions, but every partition with a leader rejected it, please try again later. Last error: %s"
                  .formatted(topology.partitionCount(), busy.message()),
              -1));
      return;
    }
    boolean anyLeader = false;
    for (int p = 1; p <= topology.partitionCount(); p++) {
      anyLeader |= topology.leaderOf(p) != null;
    }
    if (anyLeader) backOff(leftMs);
    else waitForLeader(topology, leftMs, "any partition");
  }

  private void waitForLeader(Topology seen, long leftMs, String where) {
    hindrance =
        new Refused(
            Reason.NOT_LEADER,
            "Expected to run the command on %s, but no leader was known within %d ms"
                .formatted(where, timeoutMs),
            -1);
    watch.await(seen, leftMs, this::attempt);
  }

  /// Tries again a little later; at once if more has become known since a broker was asked.
  private void backOff(long leftMs) {
    long fullMs = BACKOFF.afterPauses(retries);
    long backoffMs = Math.clamp(leftMs, 0, fullMs);
    retries++;
    watch.await(retries <= MOST_AT_ONCE ? asked : membership.topology(), backoffMs, this::attempt);
  }
}
