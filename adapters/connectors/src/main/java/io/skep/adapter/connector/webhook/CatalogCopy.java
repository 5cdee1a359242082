package io.skep.adapter.connector.webhook;

import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.protocol.PartitionQuery.FetchInbound;
import io.skep.domain.protocol.QueryResult.InboundFetched;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/// This gateway's copy of the deployed webhooks. Each request waits for a round that began after
/// it, in which partition 1 confirms the copy or sends a new one. So no request is served by a copy
/// that lacks an acknowledged deployment, and nothing is asked while no request comes.
///
/// One round is under way at a time, and serves all that have come since the last one began.
final class CatalogCopy {
  /// The pause between two rounds for which only unknown contexts wait.
  static final long PAUSE_MS = 25;

  static final int MOST_WAITING = 10_000;

  /// Long enough for an election.
  private static final long TIMEOUT_MS = 10_000;

  /// How often a round asks again after a leader was lost, or the pages have changed under it.
  private static final int MOST_REPEATS = 5;

  private final CommandGateway commands;
  private final Scheduler scheduler;
  private final Executor workers;
  private final BiFunction<Long, List<InboundVersion>, Catalog> index;
  private volatile Catalog last = Catalog.UNKNOWN;

  // Guarded by this.
  private List<CompletableFuture<Current>> waiting = new ArrayList<>();
  private boolean isUrgent;
  private boolean isAsking;
  private boolean isPaused;

  /// @param distributing keys of deployments that have not reached all partitions yet
  record Current(Catalog catalog, List<Long> distributing) {}

  /// @param index makes a catalog of a fingerprint and its versions; runs on one of the workers
  CatalogCopy(
      CommandGateway commands,
      Scheduler scheduler,
      Executor workers,
      BiFunction<Long, List<InboundVersion>, Catalog> index) {
    this.commands = commands;
    this.scheduler = scheduler;
    this.workers = workers;
    this.index = index;
  }

  /// What the last round has found.
  Catalog last() {
    return last;
  }

  /// The catalog with everything that was acknowledged before this call.
  ///
  /// @param isUrgent whether a round begins without a pause
  /// @return completes on any thread, also an event loop; fails with a [io.skep.http.Problem]
  CompletableFuture<Current> current(boolean isUrgent) {
    var current = new CompletableFuture<Current>();
    synchronized (this) {
      if (waiting.size() >= MOST_WAITING)
        return CompletableFuture.failedFuture(Replies.tooMany(MOST_WAITING));
      waiting.add(current);
      this.isUrgent |= isUrgent;
    }
    begin();
    return current;
  }

  private void begin() {
    Round round;
    synchronized (this) {
      if (isAsking || waiting.isEmpty() || (isPaused && !isUrgent)) return;
      round = new Round(waiting, !isUrgent);
      waiting = new ArrayList<>();
      isAsking = true;
      isUrgent = false;
    }
    round.ask();
  }

  private void endPause() {
    synchronized (this) {
      isPaused = false;
    }
    begin();
  }

  private final class Round {
    private final List<CompletableFuture<Current>> served;
    private final List<InboundVersion> versions = new ArrayList<>();
    private final boolean isPausedAfter;
    private long fingerprint;
    private int repeats;

    Round(List<CompletableFuture<Current>> served, boolean isPausedAfter) {
      this.served = served;
      this.isPausedAfter = isPausedAfter;
    }

    void ask() {
      long afterKey = versions.isEmpty() ? 0 : versions.getLast().key();
      commands.send(new FetchInbound(last.fingerprint(), afterKey), TIMEOUT_MS, this::take);
    }

    private void take(Reply reply) {
      if (reply instanceof Reply.Answered(InboundFetched page)) take(page);
      else if (Replies.isInterrupted(reply) && repeats++ < MOST_REPEATS) ask();
      else fail(Replies.ofQuery());
    }

    private void take(InboundFetched page) {
      if (page.fingerprint() == last.fingerprint()) {
        succeed(page);
      } else if (!versions.isEmpty() && page.fingerprint() != fingerprint) {
        versions.clear();
        if (repeats++ < MOST_REPEATS) ask();
        else fail(Replies.unavailable("they change faster than they can be read"));
      } else {
        fingerprint = page.fingerprint();
        versions.addAll(page.versions());
        if (page.isMore()) ask();
        else workers.execute(() -> renew(page));
      }
    }

    private void renew(InboundFetched lastPage) {
      try {
        last = index.apply(fingerprint, versions);
      } catch (RuntimeException e) {
        fail(e);
        return;
      }
      succeed(lastPage);
    }

    private void succeed(InboundFetched page) {
      var current = new Current(last, page.distributing());
      served.forEach(each -> each.complete(current));
      end();
    }

    private void fail(RuntimeException failure) {
      served.forEach(each -> each.completeExceptionally(failure));
      end();
    }

    private void end() {
      boolean isPausing;
      boolean isAwaited;
      synchronized (CatalogCopy.this) {
        isAsking = false;
        isPausing = isPausedAfter && !isPaused;
        isPaused |= isPausing;
        isAwaited = !waiting.isEmpty();
      }
      if (isPausing) scheduler.schedule(PAUSE_MS, CatalogCopy.this::endPause);
      // Not on this thread: a broker in the same process answers within the call.
      if (isAwaited) workers.execute(CatalogCopy.this::begin);
    }
  }
}
