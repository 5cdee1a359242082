package io.skep.adapter.tracing;

import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.domain.time.Backoff;
import io.skep.port.out.CallSpan;
import io.skep.port.out.SpanSink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps spans until the receiver has them, and sends them on a thread of its own. Spans that find
/// no room are dropped and counted, so no partition ever waits.
final class SpanQueue implements SpanSink {
  private static final Logger LOG = LoggerFactory.getLogger(SpanQueue.class);
  private static final Backoff BACKOFF = new Backoff(100, 5_000);
  private static final Duration STOP_GRACE = Duration.ofSeconds(3);

  /// @param spans how many may wait, those on their way included
  /// @param bytes how much heap they may take, about
  /// @param batch how many go into one request
  /// @param delay how long fewer than that wait for more
  record Limits(int spans, long bytes, int batch, Duration delay) {}

  /// @param isPassing whether the same request may succeed later
  /// @param feedback if it counts rejected spans, the receiver has accepted the others
  record Failure(String reason, boolean isPassing, Feedback feedback) {
    Failure(String reason, boolean isPassing) {
      this(reason, isPassing, Feedback.NONE);
    }
  }

  /// Where spans go.
  interface Target {
    /// Waits for the answer.
    ///
    /// @return `null` if the spans were taken
    @Nullable Failure send(List<QueuedSpan> spans) throws InterruptedException;

    void close();
  }

  private final Sampling sampling;
  private final Limits limits;
  private final Target target;
  private final Thread sender;

  // All guarded by this.
  private final ArrayDeque<QueuedSpan> waiting = new ArrayDeque<>();
  private long bytes;
  private long sent;
  private long dropped;
  private String failure = "";
  private boolean isOverflowing;
  private boolean isStopping;

  private SpanQueue(Sampling sampling, Limits limits, Target target) {
    this.sampling = sampling;
    this.limits = limits;
    this.target = target;
    sender = Thread.ofPlatform().name("skep-spans").daemon().unstarted(this::run);
  }

  static SpanQueue start(Sampling sampling, Limits limits, Target target) {
    var queue = new SpanQueue(sampling, limits, target);
    queue.sender.start();
    return queue;
  }

  @Override
  public Sampling sampling() {
    return sampling;
  }

  @Override
  public synchronized void accept(List<EndedSpan> spans) {
    for (EndedSpan span : spans) add(new QueuedSpan.OfElement(span));
  }

  @Override
  public synchronized void accept(CallSpan span) {
    add(new QueuedSpan.OfCall(span));
  }

  private void add(QueuedSpan span) {
    long size = span.bytes();
    if (waiting.size() < limits.spans() && bytes + size <= limits.bytes()) {
      waiting.add(span);
      bytes += size;
      if (waiting.size() == 1 || waiting.size() == limits.batch()) notifyAll();
    } else {
      dropped++;
      isOverflowing = true;
    }
  }

  private boolean isBatchFull() {
    return waiting.size() >= limits.batch();
  }

  @Override
  public synchronized Report report() {
    String reason = failure.isEmpty() && isOverflowing ? "it accepts them too slowly" : failure;
    String problem =
        reason.isEmpty()
            ? ""
            : "Expected the OTLP receiver to accept spans, but %s; %d are queued, %d were dropped"
                .formatted(reason, waiting.size(), dropped);
    return new Report(sent, dropped, waiting.size(), problem);
  }

  private void run() {
    long pauseMs = BACKOFF.firstMs();
    try {
      for (List<QueuedSpan> batch = next(); !batch.isEmpty(); batch = next()) {
        Failure failed = send(batch);
        if (failed == null || !failed.isPassing()) {
          settle(batch.size(), failed);
          pauseMs = BACKOFF.firstMs();
        } else {
          Duration asked = failed.feedback().pause();
          if (!pause(asked == null ? pauseMs : Math.max(pauseMs, asked.toMillis()))) return;
          pauseMs = BACKOFF.after(pauseMs);
        }
      }
    } catch (InterruptedException _) {
      // The stop's grace is over.
    }
  }

  private @Nullable Failure send(List<QueuedSpan> batch) throws InterruptedException {
    Failure failed;
    try {
      failed = target.send(batch);
    } catch (RuntimeException bug) {
      LOG.debug("A request to export spans failed", bug);
      failed = new Failure("a request failed with " + bug.getClass().getSimpleName(), false);
    }
    String reason = failed == null ? "" : failed.reason();
    if (note(reason)) {
      if (failed == null) LOG.info("The OTLP receiver accepts spans again");
      else {
        String message = failed.feedback().message();
        String detail = message.isEmpty() ? "" : ": " + message;
        LOG.warn("Could not send spans to the OTLP receiver: {}{}", reason, detail);
      }
    }
    return failed;
  }

  /// @return whether that is news
  private synchronized boolean note(String reason) {
    boolean isNews = reason.isEmpty() != failure.isEmpty();
    failure = reason;
    return isNews;
  }

  /// The oldest spans, which stay in the queue; none if it is stopped and empty.
  private synchronized List<QueuedSpan> next() throws InterruptedException {
    while (waiting.isEmpty() && !isStopping) wait();
    long endNanos = System.nanoTime() + (failure.isEmpty() ? limits.delay().toNanos() : 0);
    for (long left; !isBatchFull() && !isStopping && (left = endNanos - System.nanoTime()) > 0; )
      TimeUnit.NANOSECONDS.timedWait(this, left);
    return waiting.stream().limit(limits.batch()).toList();
  }

  private synchronized void settle(int count, @Nullable Failure refusal) {
    for (int i = 0; i < count; i++) bytes -= waiting.remove().bytes();
    long rejected = refusal == null ? 0 : refusal.feedback().rejected();
    long lost = refusal != null && rejected == 0 ? count : Math.min(rejected, count);
    sent += count - lost;
    dropped += lost;
    if (waiting.size() <= limits.spans() / 2 && bytes <= limits.bytes() / 2) isOverflowing = false;
  }

  /// Waits before the next try. A stop ends the wait, for one last try.
  ///
  /// @return whether there is another try
  private synchronized boolean pause(long ms) throws InterruptedException {
    if (isStopping) return false;
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    for (long left; !isStopping && (left = endNanos - System.nanoTime()) > 0; )
      TimeUnit.NANOSECONDS.timedWait(this, left);
    return true;
  }

  @Override
  public void stop() {
    synchronized (this) {
      isStopping = true;
      notifyAll();
    }
    try {
      if (!sender.join(STOP_GRACE)) sender.interrupt();
    } catch (InterruptedException _) {
      sender.interrupt();
      Thread.currentThread().interrupt();
    }
    target.close();
    int left = report().queued();
    if (left > 0) LOG.warn("{} spans were not sent before the shutdown", left);
  }
}
