package io.skep.partition.history;

import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/// Tracks the running queries of [HistoryQueries]. A query is cancelled when its gateway cancels it
/// or disconnects, or at its deadline.
final class RunningQueries {
  /// For gateways of earlier releases, which send no timeout.
  static final long DEFAULT_TIMEOUT_MS = 60_000;

  /// How often to look whether the gateway is still connected.
  static final long CHECK_MS = 1_000;

  private final Scheduler scheduler;
  private final Clock clock;
  private final Map<Long, Running> byId = new ConcurrentHashMap<>();

  RunningQueries(Scheduler scheduler, Clock clock) {
    this.scheduler = scheduler;
    this.clock = clock;
  }

  /// See [io.skep.domain.search.QueryMessage.Run] for the parameters.
  Running begin(long id, long timeoutMs, Reply.Listener listener) {
    var query = new Running(id, timeoutMs > 0 ? timeoutMs : DEFAULT_TIMEOUT_MS, listener);
    if (id != 0) byId.put(id, query);
    query.checkIn(query.cancellation.timeoutMs());
    return query;
  }

  /// Does nothing if the query has ended.
  void cancel(long id) {
    Running query = byId.get(id);
    if (query != null) query.cancel();
  }

  /// One query. Its listener gets one reply.
  final class Running {
    private final long id;
    private final Cancellation cancellation;
    private final Reply.Listener listener;
    private final long startNanos = clock.nanoTime();
    private final AtomicBoolean isEnded = new AtomicBoolean();
    private volatile Scheduler.Cancellable check = () -> {};

    private Running(long id, long timeoutMs, Reply.Listener listener) {
      this.id = id;
      this.cancellation = new Cancellation(timeoutMs);
      this.listener = listener;
    }

    Cancellation cancellation() {
      return cancellation;
    }

    void end(Reply reply) {
      if (!isEnded.compareAndSet(false, true)) return;
      byId.remove(id, this);
      check.cancel();
      listener.onReply(reply);
    }

    private void checkIn(long leftMs) {
      check = scheduler.schedule(Math.min(leftMs, CHECK_MS), this::check);
    }

    private void check() {
      if (isEnded.get()) return;
      long leftMs = cancellation.timeoutMs() - (clock.nanoTime() - startNanos) / 1_000_000;
      if (leftMs > 0 && listener.isWaiting()) checkIn(leftMs);
      else cancel();
    }

    private void cancel() {
      cancellation.cancel();
      HistoryException cancelled = HistoryException.cancelled();
      end(new Reply.Refused(cancelled.reason(), cancelled.getMessage(), -1));
    }
  }
}
