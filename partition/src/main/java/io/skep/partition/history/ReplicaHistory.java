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
import io.skep.partition.history.HistoryBacklog.Turn;
import io.skep.partition.history.HistorySources.Choice;
import io.skep.partition.history.HistorySources.FormerHistory;
import io.skep.partition.history.HistorySources.Peer;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryFeed.Backfill;
import io.skep.port.out.history.HistoryFeed.Stored;
import jakarta.inject.Provider;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Knows whether this replica's history is complete, and makes it so. See ADR 33.
///
/// Every change begins with [#inspect]. What the store lacks then comes, in this order, from the
/// [HistoryBacklog], from the log behind the last checkpoint, or from another replica. What none of
/// them has is recorded as a gap.
///
/// Called on any thread. Nothing here waits: see [RecoverySteps].
public final class ReplicaHistory {
  /// Memory for backlogs, which all partitions share.
  private static final long BACKLOG_BYTES = 16 << 20;

  /// Of a small heap they get less: a start fills them while the log is on the heap, too.
  private static final int PART_OF_HEAP = 16;

  /// After so many bytes of log entries the store is asked to write: the backlog keeps what came
  /// with their commands, which the store cannot tell from the events.
  private static final long WRITE_SOON_BYTES = 1 << 20;

  /// A backlog of so many turns is trimmed even if no further turn comes. Under load, the
  /// partitions of a broker get their instances in bursts, and each would keep its last one in
  /// memory.
  static final int TRIMMED_TURNS = 64;

  /// A little longer than the store takes to write a burst.
  private static final long TRIM_MS = 250;

  private static final long LONGEST_RETRY_MS = 5_000;
  private static final long LONGEST_WAIT_MS = 1_000;

  /// How often to look whether the state that is to be surveyed is committed.
  private static final long COMMIT_LOOK_MS = 20;

  /// How often a replica with gaps looks for one with fewer.
  private static final long COMPARE_MS = 15_000;

  private final int partitionId;
  private final long base;
  private final int self;
  private final Scheduler scheduler;
  private final HistoryFeed feed;
  private final EngineTurns turns;
  private final HistoryPeers peers;
  private final HistoryBacklog backlog;
  private final HistoryLogMessages notices;
  private final RecoverySteps steps;
  private final Runnable changed;

  /// `null` if the log cannot be run again.
  private final Runnable replay;

  private volatile HistoryState state;
  private volatile boolean isStarted;
  private boolean isClosed;
  private String problem = "";
  private Stored stored = Stored.NOTHING;

  /// Whether the store gets each turn as it comes.
  private boolean isFeeding;

  private boolean isTrimScheduled;

  /// Of the last turn that was committed.
  private long position;

  private long timeMs;

  /// Of the entries since the store was last asked to write.
  private long fedBytes;

  /// The log can tell again what is behind this position.
  private long checkpoint;

  /// Of the checkpoint that the partition has gone on from, as long as it has not been ready since.
  private @Nullable Start start;

  private FormerHistory former = FormerHistory.UNKNOWN;
  private int copies;

  private record Start(long position, @Nullable Backfill survey) {}

  /// @param heapBytes how large this broker's heap may grow
  /// @param changed called on the scheduler's thread when searches begin or cease to be refused
  /// @param replay closes and opens the partition soon, so that the log behind the last checkpoint
  ///   is run again; `null` if it keeps none
  public ReplicaHistory(
      PartitionOrigin origin,
      int self,
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<BrokerClient> brokers,
      HistoryFeed feed,
      OperatorLog operatorLog,
      EngineTurns turns,
      long heapBytes,
      Runnable changed,
      Runnable replay) {
    this.partitionId = origin.partitionId();
    this.base = origin.base();
    this.self = self;
    this.scheduler = scheduler;
    this.feed = feed;
    this.turns = turns;
    this.changed = changed;
    this.replay = replay;
    steps = new RecoverySteps(this, scheduler, this::fail);
    peers = new HistoryPeers(partitionId, self, clock, scheduler, membership, brokers);
    notices = new HistoryLogMessages(partitionId, clock, operatorLog);
    long backlogBytes = Math.min(BACKLOG_BYTES, heapBytes / PART_OF_HEAP);
    backlog = new HistoryBacklog(backlogBytes / Math.max(partitionId, origin.messagePartitions()));
    state = feed.isOpen() ? OPENING : DISABLED;
  }

  /// See [HistoryPeers#follow].
  public void follow(List<Integer> holders) {
    peers.follow(holders);
  }

  /// The partition begins with the first entry of its log, unless it was [#restored].
  public void open() {
    if (!isStarted) startAfter(base, null);
  }

  /// The partition goes on from a checkpoint: its own, or one that the leader has sent.
  public void restored() {
    Start now = surveyNow();
    startAfter(now.position, now);
  }

  private Start surveyNow() {
    return turns.read(engine -> new Start(engine.position(), turns.survey()));
  }

  private synchronized void startAfter(long after, @Nullable Start from) {
    if (state == DISABLED || isClosed || (isStarted && from == null)) return;
    isStarted = true;
    position = after;
    checkpoint = after;
    start = from;
    backlog.restartAfter(after);
    if (!state.isUnavailable()) become(OPENING, "");
    inspect();
  }

  /// Takes a turn that is committed.
  ///
  /// @return whether the caller should wait for the store
  synchronized boolean accept(Turn turn) {
    open();
    if (isClosed || turn.position() <= position) return false;
    position = turn.position();
    timeMs = turn.timeMs();
    if (!isFeeding) {
      backlog.add(turn);
      return state == OPENING && backlog.isFull() && !backlog.isCut();
    }
    feed.accept(partitionId, position, timeMs, turn.events());
    backlog.addAccepted(turn);
    if (!turn.events().isEmpty()) fedBytes += turn.entryBytes();
    if (fedBytes >= WRITE_SOON_BYTES) {
      fedBytes = 0;
      feed.writeSoon(partitionId, position);
    }
    trimBacklog();
    return true;
  }

  private void trimBacklog() {
    // A survey that fails begins anew, and needs none of them.
    backlog.dropUpTo(state == REBUILDING ? position : feed.writtenPosition(partitionId));
    if (isTrimScheduled || backlog.size() < TRIMMED_TURNS) return;
    isTrimScheduled = true;
    scheduler.schedule(TRIM_MS, this::trimLater);
  }

  /// How many turns are kept in memory for the store.
  synchronized int backlogSize() {
    return backlog.size();
  }

  private synchronized void trimLater() {
    isTrimScheduled = false;
    if (isFeeding && !isClosed) trimBacklog();
  }

  /// A checkpoint is about to be stored.
  ///
  /// @param isSecured whether the store has all that is before it
  synchronized void checkpointed(long at, boolean isSecured) {
    checkpoint = Math.max(checkpoint, at);
    if (isSecured) {
      // Without a further turn the last ones would stay, however large they are.
      if (isFeeding && state != REBUILDING) backlog.dropUpTo(feed.writtenPosition(partitionId));
      return;
    }
    notices.logCut(at);
    if (backlog.isCut()) backlog.restart();
  }

  // ---- finding out what is missing

  private void inspect() {
    abandon();
    steps.then(feed.inspect(partitionId), this::inspected);
  }

  private void inspected(Stored found) {
    stored = found;
    if (found.position() > 0 && former == FormerHistory.UNKNOWN) former = FormerHistory.LIKELY;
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

  private long storedPosition() {
    return Math.max(base, stored.position());
  }

  /// The lowest position of a store from which this replica can go on.
  private long needed() {
    long fromMemory = backlog.isCut() ? position : backlog.after();
    return replay == null ? fromMemory : Math.min(fromMemory, checkpoint);
  }

  private void goOn() {
    resume(backlog.after(), null);
    if (state == FAILING) steps.then(feed.whenSecured(partitionId, position), _ -> ready());
    else ready();
  }

  /// Has the store go on, and gives it the backlog.
  ///
  /// @param survey of the state at that position, if the store lacks what is before; else `null`
  private void resume(long after, @Nullable Backfill survey) {
    feed.resume(partitionId, after, steps.callback(this::fail));
    feed.offerSurvey(partitionId, turns.surveyFrom(stored.position()));
    if (survey != null) feed.startAfter(partitionId, after, survey);
    for (Turn turn : backlog.turns())
      if (turn.position() > after)
        feed.accept(partitionId, turn.position(), turn.timeMs(), turn.events());
    isFeeding = !backlog.isCut();
    // Turns without events are not in the backlog.
    if (isFeeding && position > Math.max(after, backlog.end()))
      feed.accept(partitionId, position, timeMs, List.of());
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
    notices.failed(cause);
    become(FAILING, cause.getMessage());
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
            : HistorySources.choose(self, status(), answers, former);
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

  /// @param isComplete whether the store can go on without the copy
  private void fetch(List<Integer> sources, boolean isComplete) {
    int source = sources.get(copies++ % sources.size());
    become(RECOVERING, "fetching a copy from broker " + source);
    notices.fetching(source, isComplete ? "it has gaps" : lack());
    // What comes from now on is more likely to be needed than what has come.
    if (backlog.isCut()) backlog.restart();
    BooleanSupplier current = steps.current();
    steps.then(
        peers.fetch(source, stored, (offset, piece) -> receive(current, offset, piece), current),
        fetched -> {
          if (fetched == HistoryPeers.Fetched.INSTALLED) {
            inspect();
            return;
          }
          former = FormerHistory.NONE;
          retry(LONGEST_WAIT_MS);
        },
        failure -> {
          become(INCOMPLETE, failure.getMessage());
          notices.waiting(problem);
          // Each try has the other broker make a copy.
          retry(4 * LONGEST_RETRY_MS);
        });
  }

  private synchronized CompletionStage<Void> receive(
      BooleanSupplier current, long offset, byte[] piece) {
    if (!current.getAsBoolean())
      return CompletableFuture.failedFuture(
          HistoryException.unavailable("the copy is no longer needed", null));
    former = FormerHistory.LIKELY;
    return feed.receive(partitionId, offset, piece);
  }

  /// A broker may have come, or been upgraded, whose history has what this one has given up.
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

  // ---- what nobody has

  /// The earlier the survey, the smaller the gap.
  private void giveUp() {
    if (hasLostSegments()) {
      become(RECOVERING, lack() + ", which no other replica can provide");
      steps.then(feed.abandonLostSegments(partitionId), _ -> inspect());
    } else if (start != null && !backlog.isCut() && backlog.after() == start.position) {
      rebuild(start);
    } else if (start == null && replay != null) {
      replay();
    } else {
      become(REBUILDING, lack());
      Consumer<Start> rebuild = steps.callback(this::rebuild);
      // The engine's lock is never taken with this one held.
      scheduler.schedule(0, () -> rebuild.accept(surveyNow()));
    }
  }

  private void rebuild(Start from) {
    // A partition of one replica applies ahead of its disk, and a crash can take that back.
    if (position < from.position) {
      steps.later(COMMIT_LOOK_MS, () -> rebuild(from));
      return;
    }
    if (backlog.isCut() && position > from.position) {
      retry(LONGEST_WAIT_MS);
      return;
    }
    if (backlog.isCut()) backlog.restart();
    become(
        REBUILDING,
        "no replica has the complete history; running instances are rebuilt from the state");
    resume(from.position, from.survey);
    // A survey is told once.
    start = new Start(-1, null);
    // The survey has left out what later turns end, so a copy is whole only behind those.
    steps.then(
        feed.whenSecured(partitionId, from.position),
        _ ->
            steps.then(
                feed.whenSecured(partitionId, requireNonNull(from.survey).position()),
                _ -> ready()));
  }

  // ---- what others ask

  public HistoryState state() {
    return state;
  }

  /// Of the last turn that was committed.
  synchronized long position() {
    return position;
  }

  /// Whether it answers searches.
  public boolean isReady() {
    return state == READY;
  }

  synchronized HistoryStatus status() {
    return state == READY
        ? new HistoryStatus(
            partitionId,
            state,
            Math.max(position, storedPosition()),
            needed(),
            feed.gaps(partitionId),
            "")
        : new HistoryStatus(partitionId, state, storedPosition(), needed(), stored.gaps(), problem);
  }

  /// See [HistoryFeed#copy].
  synchronized HistoryFeed.Copy copy() {
    if (state == READY) return feed.copy(partitionId);
    String reason = HistoryLogMessages.unavailable(status());
    return _ -> {
      throw new IOException(reason);
    };
  }

  public synchronized void close() {
    isClosed = true;
    abandon();
  }

  /// Stops feeding the store, and voids the callbacks that are under way.
  private void abandon() {
    steps.abandon();
    isFeeding = false;
  }

  @SuppressWarnings("NullAway") // a failure without a message is passed on as it is
  private void become(HistoryState next, @Nullable String reason) {
    boolean isChange = next.isUnavailable() != state.isUnavailable();
    state = next;
    problem = reason;
    // Last: the task reads the state on another thread, and what it publishes stays.
    if (isChange) scheduler.schedule(0, changed);
  }
}
