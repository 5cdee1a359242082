package io.skep.partition.history;

import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.partition.history.HistoryPeers.Fetched;
import io.skep.partition.history.HistoryPeers.Receiver;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Fetches one copy of another broker's history, one piece at a time, and requests a failed piece
/// again.
///
/// The first piece is never requested twice. A broker of an earlier release creates the copy again
/// for each such request, so a delayed request could replace the copy in the middle of a download.
final class HistoryDownload {
  /// How often to check that the source is still there while its response is awaited.
  private static final long LOOK_MS = 2_000;

  private static final long RETRY_MS = 1_000;
  private static final long LEAST_PATIENCE_MS = 5_000;

  /// A source that responds but keeps refusing has probably lost the copy.
  private static final int MOST_REFUSALS = 3;

  /// One copy on one broker.
  interface Source {
    int nodeId();

    /// Whether the broker is in the topology.
    boolean isPresent();

    /// Requests the piece at an offset in bytes.
    ///
    /// @return a new future, which never fails
    CompletableFuture<Reply> request(long offset);
  }

  private final CompletableFuture<Fetched> done = new CompletableFuture<>();
  private final Source source;
  private final Receiver receiver;
  private final BooleanSupplier isWanted;
  private final Clock clock;
  private final Scheduler scheduler;
  private final long startedNanos;
  private volatile CompletableFuture<Reply> pending = new CompletableFuture<>();

  /// The failures of one piece.
  ///
  /// @param untilNanos when to give up
  private record Failures(long untilNanos, int refusals) {}

  HistoryDownload(
      Source source,
      Receiver receiver,
      BooleanSupplier isWanted,
      Clock clock,
      Scheduler scheduler) {
    this.source = source;
    this.receiver = receiver;
    this.isWanted = isWanted;
    this.clock = clock;
    this.scheduler = scheduler;
    startedNanos = clock.nanoTime();
  }

  /// To be called once.
  ///
  /// @return fails with [HistoryException]
  CompletionStage<Fetched> start() {
    request(0, null);
    watch();
    return done;
  }

  /// A broker that hangs keeps its connections open, but drops out of the topology.
  private void watch() {
    if (done.isDone()) return;
    if (!isWanted.getAsBoolean()) {
      fail("it is no longer needed");
      return;
    }
    // This also discards the response if it still arrives.
    if (!source.isPresent()) pending.complete(HistoryPeers.UNREACHABLE);
    scheduler.schedule(LOOK_MS, this::watch);
  }

  private void request(long offset, @Nullable Failures failures) {
    if (done.isDone()) return;
    CompletableFuture<Reply> reply = source.request(offset);
    pending = reply;
    var _ = reply.thenAccept(each -> take(offset, failures, each));
  }

  private void take(long offset, @Nullable Failures failures, Reply reply) {
    if (done.isDone()) return;
    switch (reply) {
      case Reply.Answered(HistoryRead(byte[] piece)) -> {
        if (offset == 0 && piece.length == 0) done.complete(Fetched.NOTHING);
        else store(offset, piece);
      }
      case Reply.Refused refused when offset > 0 -> retry(offset, failures, refused);
      case Reply.Refused refused -> fail(refused.message());
      case Reply.Answered(Rejection rejection) -> fail(rejection.message());
      case Reply.Answered(var other) -> fail("the response is " + other);
    }
  }

  private void retry(long offset, @Nullable Failures before, Reply.Refused refused) {
    long now = clock.nanoTime();
    long until = before == null ? now + patienceNanos(now) : before.untilNanos;
    int refusals = (before == null ? 0 : before.refusals) + (isOutage(refused) ? 0 : 1);
    if (now - until >= 0 || refusals > MOST_REFUSALS) fail(refused.message());
    else scheduler.schedule(RETRY_MS, () -> request(offset, new Failures(until, refusals)));
  }

  /// Waiting is worthwhile for as long as it would take to fetch the same bytes from another
  /// replica.
  private long patienceNanos(long now) {
    return Math.clamp(
        now - startedNanos,
        TimeUnit.MILLISECONDS.toNanos(LEAST_PATIENCE_MS),
        HistoryFeed.COPY_PATIENCE.toNanos());
  }

  private static boolean isOutage(Reply.Refused refused) {
    return switch (refused.reason()) {
      case UNREACHABLE, INTERRUPTED, TIMEOUT -> true;
      default -> false;
    };
  }

  private void store(long offset, byte[] piece) {
    var _ =
        receiver
            .receive(offset, piece)
            .whenComplete(
                (_, failure) -> {
                  if (failure != null) done.completeExceptionally(failure);
                  else if (piece.length == 0) done.complete(Fetched.INSTALLED);
                  else request(offset + piece.length, null);
                });
  }

  private void fail(String reason) {
    done.completeExceptionally(
        HistoryException.unavailable(
            "Expected a copy from broker %d, but: %s".formatted(source.nodeId(), reason), null));
  }
}
