package io.skep.partition.history;

import static io.skep.domain.search.HistoryState.DISABLED;
import static io.skep.domain.search.HistoryState.FAILING;
import static io.skep.domain.search.HistoryState.INCOMPLETE;
import static io.skep.domain.search.HistoryState.OPENING;
import static io.skep.domain.search.HistoryState.READY;
import static io.skep.domain.search.HistoryState.REBUILDING;
import static io.skep.domain.search.HistoryState.RECOVERING;
import static java.util.Objects.requireNonNull;

import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryState;
import io.skep.partition.history.HistorySources.Choice;
import io.skep.partition.history.HistorySources.Peer;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryFeed.Backfill;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Determines what a replica's history store is missing, and completes it. See ADR 33.
///
/// Every attempt begins with [#inspect]. Missing data then comes, in this order of preference, from
/// the [HistoryBacklog], from the log after the last checkpoint, or from another replica. Data that
/// no source has is recorded as a gap, and running instances are rebuilt from a survey of the
/// engine's state (a [Backfill]).
///
/// Requires the lock of [ReplicaHistory]. Never blocks: see [RecoverySteps].
final class HistoryRecovery {
  private static final long LONGEST_RETRY_MS = 5_000;
  private static final long LONGEST_WAIT_MS = 1_000;

  /// How often to check whether the state for a rebuild is committed.
  private static final long COMMIT_LOOK_MS = 20;

  /// How often a replica with gaps looks for one with fewer.
  private static final long COMPARE_MS = 15_000;

  private final Object lock;
  private final int partitionId;
  private final long base;
  private final int self;
  private final Scheduler scheduler;
  private final HistoryFeed feed;
  private final EngineTurns turns;
  private final HistoryFeeder feeder;
  private final HistoryBacklog backlog;
  private final HistoryPeers peers;
  private final HistoryLogMessages notices;
  private final RecoverySteps steps;
  private final Runnable changed;

  /// Reopens the replica to replay its log; `null` if the log cannot be replayed.
  private final Runnable replay;

  private volatile HistoryState state;
  private String problem = "";
  private Stored stored = Stored.NOTHING;

  /// The turns after this position can be replayed from the log.
  private long checkpoint;

  /// The checkpoint from which the partition has started; `null` once the history has been ready.
  private @Nullable Start start;

  private int copies;

  /// A position of the partition, and a survey of its state there.
  record Start(long position, @Nullable Backfill survey) {
    /// Takes the engine's lock, so the caller must not hold that of [ReplicaHistory].
    static Start now(EngineTurns turns) {
      return turns.read(engine -> new Start(engine.position(), turns.survey()));
    }
  }

  /// See [ReplicaHistory] for `changed` and `replay`.
  HistoryRecovery(
      Object lock,
      PartitionOrigin origin,
      int self,
      Scheduler scheduler,
      HistoryFeed feed,
      EngineTurns turns,
      HistoryFeeder feeder,
      HistoryPeers peers,
      HistoryLogMessages notices,
      Runnable changed,
      Runnable replay) {
    this.lock = lock;
    this.partitionId = origin.partitionId();
    this.base = origin.base();
    this.self = self;
    this.scheduler = scheduler;
    this.feed = feed;
    this.turns = turns;
    this.feeder = feeder;
    this.backlog = feeder.backlog();
    this.peers = peers;
    this.notices = notices;
    this.changed = changed;
    this.replay = replay;
    steps = new RecoverySteps(lock, scheduler, this::fail);
    state = feed.isOpen() ? OPENING : DISABLED;
  }

  /// Needs no lock.
  HistoryState state() {
    return state;
  }

  HistoryStatus status() {
    return state == READY
        ? new HistoryStatus(
            partitionId,
            state,
            Math.max(feeder.position(), storedPosition()),
            needed(),
            feed.gaps(partitionId),
            "")
        : new HistoryStatus(partitionId, state, storedPosition(), needed(), stored.gaps(), problem);
  }

  /// Starts a recovery for a partition whose next turns follow this position.
  ///
  /// @param from `null` if the position is the beginning of the log
  void startAfter(long after, @Nullable Start from) {
    checkpoint = after;
    start = from;
    feeder.restartAfter(after);
    if (!state.isUnavailable()) become(OPENING, "");
    inspect();
  }

  /// See [ReplicaHistory#checkpointed].
  void checkpointed(long at, boolean isSecured) {
    checkpoint = Math.max(checkpoint, at);
    if (isSecured) {
      feeder.dropWritten();
      return;
    }
    notices.logCut(at);
    if (backlog.isCut()) backlog.restart();
  }

  /// Stops feeding the store, and cancels the pending callbacks.
  void abandon() {
    steps.abandon();
    feeder.stop();
  }

  @SuppressWarnings("NullAway") // a failure without a message is passed on as it is
  private void become(HistoryState next, @Nullable String reason) {
    boolean isChange = next.isUnavailable() != state.isUnavailable();
    state = next;
    problem = reason;
    // Schedule this last: the task reads the state on another thread, and publishes it only once.
    if (isChange) scheduler.schedule(0, changed);
  }

  // ---- finding out what is missing

  private void inspect() {
    abandon();
    steps.then(feed.inspect(partitionId), this::inspected);
  }

  private void inspected(Stored found) {
    stored = found;
    if (hasLostSegments()) {
      seek();
      return;
    }
    if (backlog.isCut()) {
      if (storedPosition() >= backlog.after() && storedPosition() < backlog.end()) {
        // Shows whether the store can be written, before the partition is disturbed by a replay.
        resume(backlog.after(), null);
        steps.then(feed.whenSecured(partitionId, backlog.end()), _ -> inspect());
        return;
      }
      backlog.restart();
    }
    if (storedPosition() >= backlog.after()) goOn();
    else if (replay != null && storedPosition() >= checkpoint) replay();
    else seek();
  }

  private boolean hasLostSegments() {
    return !stored.lostSegments().isEmpty();
  }

  /// An empty store is complete up to the base, but one that has lost its running items is not.
  private long storedPosition() {
    return earliestRebuild() > base ? 0 : Math.max(base, stored.position());
  }

  /// The lowest position that a store must have for this replica to complete it without help.
  private long needed() {
    long fromMemory = backlog.isCut() ? feeder.position() : backlog.after();
    return replay == null ? fromMemory : Math.min(fromMemory, checkpoint);
  }

  private void goOn() {
    resume(backlog.after(), null);
    if (state == FAILING)
      steps.then(feed.whenSecured(partitionId, feeder.position()), _ -> ready());
    else ready();
  }

  /// Resumes the store after a position, and passes the backlog to it.
  ///
  /// @param survey the state at that position if the store lacks the earlier turns; else `null`
  private void resume(long after, @Nullable Backfill survey) {
    feed.resume(partitionId, after, steps.callback(this::fail));
    feed.offerSurvey(partitionId, turns.surveyFrom(stored.position()));
    if (survey != null) feed.startAfter(partitionId, after, survey);
    feeder.start(after);
  }

  private void ready() {
    if (state != OPENING) notices.ready(feed.gaps(partitionId));
    steps.succeeded();
    start = null;
    become(READY, "");
    compareLater();
  }

  private void replay() {
    become(RECOVERING, "replaying the log from position " + checkpoint);
    notices.replaying(checkpoint);
    replay.run();
  }

  private void fail(Throwable cause) {
    if (cause instanceof HistoryException failure && failure.isBehind()) {
      notices.behind(cause);
      become(RECOVERING, cause.getMessage());
    } else {
      notices.failed(cause);
      become(FAILING, cause.getMessage());
    }
    retry(LONGEST_RETRY_MS);
  }

  private void retry(long longestMs) {
    abandon();
    steps.retry(longestMs, this::inspect);
  }

  // ---- other replicas

  private void seek() {
    steps.then(peers.ask(), this::choose);
  }

  private void choose(List<Peer> answers) {
    Choice choice =
        hasLostSegments()
            ? HistorySources.chooseForSegments(status(), answers)
            : HistorySources.choose(self, status(), answers);
    switch (choice) {
      case Choice.Fetch(List<Integer> sources) -> fetch(sources, false);
      case Choice.GiveUp _ -> giveUp();
      case Choice.Wait(String reason) -> {
        become(INCOMPLETE, lack() + ", and waits for " + reason);
        notices.waiting(problem);
        retry(LONGEST_WAIT_MS);
      }
    }
  }

  private String lack() {
    if (hasLostSegments())
      return "it has lost %d of its segments".formatted(stored.lostSegments().size());
    return "it is missing positions %d to %d".formatted(storedPosition() + 1, needed());
  }

  /// @param isComplete whether the store can follow the log without the copy
  private void fetch(List<Integer> sources, boolean isComplete) {
    int source = sources.get(copies++ % sources.size());
    become(RECOVERING, "fetching a copy from broker " + source);
    notices.fetching(source, isComplete ? "it has gaps" : lack());
    // Make room for new turns, which the copy is more likely to lack than the old ones.
    if (backlog.isCut()) backlog.restart();
    BooleanSupplier current = steps.current();
    steps.then(
        peers.fetch(source, stored, (offset, piece) -> receive(current, offset, piece), current),
        fetched -> {
          if (fetched == HistoryPeers.Fetched.INSTALLED) {
            inspect();
            return;
          }
          retry(LONGEST_WAIT_MS);
        },
        failure -> {
          become(INCOMPLETE, failure.getMessage());
          notices.waiting(problem);
          // Wait longer, because each attempt makes the other broker create a copy.
          retry(4 * LONGEST_RETRY_MS);
        });
  }

  private CompletionStage<Void> receive(BooleanSupplier current, long offset, byte[] piece) {
    synchronized (lock) {
      if (!current.getAsBoolean())
        return CompletableFuture.failedFuture(
            HistoryException.unavailable("the copy is no longer needed", null));
      return feed.receive(partitionId, offset, piece);
    }
  }

  /// Checks later whether a broker has joined whose history has fewer gaps.
  private void compareLater() {
    if (feed.gaps(partitionId).isEmpty()) return;
    steps.later(COMPARE_MS, () -> steps.then(peers.ask(), this::compare));
  }

  private void compare(List<Peer> answers) {
    List<Integer> better = HistorySources.better(status(), answers);
    if (better.isEmpty()) {
      compareLater();
      return;
    }
    become(RECOVERING, "another replica has a more complete history");
    abandon();
    steps.then(
        feed.inspect(partitionId),
        found -> {
          stored = found;
          fetch(better, true);
        });
  }

  // ---- what no replica has

  /// Accepts a gap, and rebuilds from the earliest available state, which keeps the gap smallest.
  private void giveUp() {
    long earliest = earliestRebuild();
    if (hasLostSegments()) {
      become(RECOVERING, lack() + ", which no other replica can provide");
      steps.then(feed.abandonLostSegments(partitionId), _ -> inspect());
    } else if (feeder.position() < earliest) {
      become(REBUILDING, "it waits for the log to reach position " + earliest);
      steps.later(COMMIT_LOOK_MS, this::giveUp);
    } else if (start != null
        && start.position >= earliest
        && !backlog.isCut()
        && backlog.after() == start.position) {
      rebuild(start);
    } else if (start == null && replay != null && checkpoint >= earliest) {
      replay();
    } else {
      become(REBUILDING, lack());
      Consumer<Start> rebuild = steps.callback(this::rebuild);
      // The engine's lock is never taken with this one held.
      scheduler.schedule(0, () -> rebuild.accept(Start.now(turns)));
    }
  }

  /// The lowest position from which the store can be rebuilt. One that has lost only its running
  /// items still has what ended up to the end of its gap, and earlier turns would add that again.
  private long earliestRebuild() {
    return stored.position() == 0 && !stored.gaps().isEmpty() ? stored.gaps().getLast().upTo() : 0;
  }

  private void rebuild(Start from) {
    // A single replica applies entries before it syncs them, and a crash can undo them.
    if (feeder.position() < from.position) {
      steps.later(COMMIT_LOOK_MS, () -> rebuild(from));
      return;
    }
    if (backlog.isCut() && feeder.position() > from.position) {
      retry(LONGEST_WAIT_MS);
      return;
    }
    if (backlog.isCut()) backlog.restart();
    become(
        REBUILDING,
        "no replica has the complete history; running instances are rebuilt from the state");
    resume(from.position, from.survey);
    // A survey can be used only once.
    start = new Start(-1, null);
    // The survey omits what later turns have ended, so the history is complete only after those.
    steps.then(
        feed.whenSecured(partitionId, from.position),
        _ ->
            steps.then(
                feed.whenSecured(partitionId, requireNonNull(from.survey).position()),
                _ -> ready()));
  }
}
