package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.protocol.PartitionQuery.ReadReleases;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.ReleasesRead;
import io.skep.domain.protocol.QueryResult.RolloutsRead;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Answers the requests for the status of rollouts and releases, on partition 1.
///
/// Other partitions start the candidate until a stop by the guard reaches them. An answer with a
/// stop therefore waits for them, as the answer to a rollback does, but only until the stop is
/// [Distributions#MAX_WAIT_MS] old. After that, it has a warning instead.
final class RolloutReads {
  private static final long RETRY_MS = 50;
  private static final String UNCONFIRMED =
      "A partition has not confirmed the latest change of the rollouts. Until it does, it may still start instances of the stopped version.";

  private final RequestHandlers handlers;
  private final Clock clock;
  private final Scheduler scheduler;

  /// @param clock the one from which the leader stamps log entries
  RolloutReads(RequestHandlers handlers, Clock clock, Scheduler scheduler) {
    this.handlers = handlers;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  void readRollouts(ReadRollouts query, Reply.Listener listener) {
    new Request((state, request) -> rollouts(query, state, request), listener).attempt();
  }

  void readReleases(ReadReleases query, Reply.Listener listener) {
    new Request((state, request) -> releases(query, state, request), listener).attempt();
  }

  private static RolloutsRead rollouts(ReadRollouts query, State state, Request request) {
    List<ReleaseStatus> found =
        query.bpmnProcessId().isEmpty()
            ? ReleaseStatus.all(query.tenantIds(), state)
            : ReleaseStatus.of(query.bpmnProcessId(), query.tenantIds().getFirst(), state);
    var shown = new ArrayList<ReleaseStatus>();
    for (ReleaseStatus status : found) {
      boolean isUnconfirmed = request.noteUnconfirmedStop(status.rollout(), state);
      shown.add(isUnconfirmed ? status.withWarning(UNCONFIRMED) : status);
    }
    return new RolloutsRead(shown);
  }

  private static ReleasesRead releases(ReadReleases query, State state, Request request) {
    boolean isList = query.deploymentKey() < 0;
    List<DeploymentStatus> found =
        isList
            ? DeploymentStatus.all(query.tenantIds(), state)
            : DeploymentStatus.of(query.deploymentKey(), state);
    var shown = new ArrayList<DeploymentStatus>();
    for (DeploymentStatus status : found) {
      boolean isUnconfirmed = request.noteUnconfirmedStop(status.rollout(), state);
      shown.add(isUnconfirmed && !isList ? status.withWarning(UNCONFIRMED) : status);
    }
    return new ReleasesRead(shown, isList ? Rollouts.of(state).policies() : List.of());
  }

  /// Reads the state again and again while its answer has to wait.
  private final class Request {
    private final BiFunction<State, Request, PartitionResponse> read;
    private final Reply.Listener listener;

    /// Further stops must not extend the wait beyond the gateway's timeout.
    private final long deadlineNanos = clock.nanoTime() + Distributions.MAX_WAIT_MS * 1_000_000;

    private volatile boolean waits;

    Request(BiFunction<State, Request, PartitionResponse> read, Reply.Listener listener) {
      this.read = read;
      this.listener = listener;
    }

    void attempt() {
      waits = false;
      handlers.readConfirmed(
          state -> read.apply(state, this),
          reply -> {
            if (waits && clock.nanoTime() - deadlineNanos < 0)
              scheduler.schedule(RETRY_MS, this::attempt);
            else listener.onReply(reply);
          });
    }

    /// Returns whether the guard has stopped a rollout and a partition may not know that. If the
    /// stop is recent, this attempt's answer is dropped.
    boolean noteUnconfirmedStop(@Nullable Rollout rollout, State state) {
      Rollout.GuardStop stop = rollout == null ? null : rollout.stop();
      if (stop == null || !ClusterSettings.isUnderWay(Rollouts.SETTING, state)) return false;
      if (clock.nowMs() - stop.atMs() < Distributions.MAX_WAIT_MS) waits = true;
      return true;
    }
  }
}
