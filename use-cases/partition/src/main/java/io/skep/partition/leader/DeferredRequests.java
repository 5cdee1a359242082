package io.skep.partition.leader;

import io.skep.domain.engine.Answer;
import io.skep.partition.log.Pending;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/// Requests that wait for a later turn, by their number: for a deployment to be distributed, or for
/// the result of an instance. They end with the lead.
///
/// An instance may take days, and whoever waited for it have given up long before. So those that
/// nobody waits for any more are looked for when there are many.
public final class DeferredRequests implements LeaderDuty {
  /// Then no more results are awaited.
  public static final int FULL = 10_000;

  /// How often those that nobody waits for are looked for at most.
  private static final long LOOK_NANOS = 1_000_000_000;

  /// How often the time of those that wait for a result is checked: one alarm serves them all.
  private static final long CHECK_MS = 100;

  private final int partitionId;
  private final Scheduler scheduler;
  private final AtomicBoolean isCheckDue = new AtomicBoolean();
  private final Clock clock;
  private final IntSupplier leader;
  private final Map<Long, Waiting> waiting = new ConcurrentHashMap<>();
  private long lookedNanos;

  /// Without the command, which may be large.
  ///
  /// @param arrivedNanos when the request came
  /// @param instanceKey whose result it waits for; 0 if none, or if its creation is not committed
  public record Waiting(Reply.Listener listener, long arrivedNanos, long instanceKey) {
    public void answer(Answer answer) {
      listener.onReply(new Reply.Answered(answer));
    }

    /// Clients see their request time out, as they always have, only at once.
    public void abandon() {
      refuse(
          Reply.Reason.TIMEOUT,
          "Expected the process instance to complete, but it was canceled",
          -1);
    }

    private boolean isOverdue() {
      return instanceKey != 0 && listener.leftMs() <= Reply.RESULT_GRACE_MS;
    }

    private void timeOut() {
      refuse(
          Reply.Reason.TIMEOUT,
          "Expected process instance %d to end within the request's timeout, but it has not ended. It is still running: look it up by its key"
              .formatted(instanceKey),
          -1);
    }

    private void refuse(Reply.Reason reason, String message, int leader) {
      listener.onReply(new Reply.Refused(reason, message, leader));
    }
  }

  /// Begins without requests.
  ///
  /// @param leader the broker that leads now, -1 if none is known
  public DeferredRequests(int partitionId, Clock clock, Scheduler scheduler, IntSupplier leader) {
    this.scheduler = scheduler;
    this.leader = leader;
    this.partitionId = partitionId;
    this.clock = clock;
    this.lookedNanos = clock.nanoTime() - LOOK_NANOS;
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  /// Whether so many wait that no more should.
  public boolean isFull() {
    if (waiting.size() < FULL) return false;
    forgetTheVain();
    return waiting.size() >= FULL;
  }

  private synchronized void forgetTheVain() {
    long now = clock.nanoTime();
    if (now - lookedNanos < LOOK_NANOS) return;
    lookedNanos = now;
    waiting.values().removeIf(each -> !each.listener().isWaiting());
  }

  public void add(long request, Pending pending) {
    Waiting replaced =
        waiting.put(request, new Waiting(pending.listener(), pending.arrivedNanos(), 0));
    // A gateway has sent its command again. If the attempts have overtaken each other, the gateway
    // still waits for this one, and repeats it.
    if (replaced != null) fail(replaced);
  }

  /// Says which instance a request waits for, so that it is told the key if its time runs out. Does
  /// nothing if the request does not wait any more.
  ///
  /// @param instanceKey of an instance whose creation is committed
  public void awaits(long request, long instanceKey) {
    Waiting one = waiting.get(request);
    if (one == null || one.listener().leftMs() == Long.MAX_VALUE) return;
    if (waiting.replace(request, one, new Waiting(one.listener(), one.arrivedNanos(), instanceKey)))
      checkSoon();
  }

  private void checkSoon() {
    if (isCheckDue.compareAndSet(false, true)) scheduler.schedule(CHECK_MS, this::timeOutOverdue);
  }

  private void timeOutOverdue() {
    isCheckDue.set(false);
    waiting.forEach(
        (request, one) -> {
          if (one.isOverdue() && waiting.remove(request, one)) one.timeOut();
          else if (one.instanceKey() != 0) checkSoon();
        });
  }

  /// Takes out a request that is about to be answered.
  ///
  /// @return `null` if it does not wait here
  public Waiting remove(long request) {
    return waiting.remove(request);
  }

  /// Refuses all requests.
  @Override
  public void stop() {
    for (Long request : waiting.keySet()) {
      Waiting one = waiting.remove(request);
      if (one != null) fail(one);
    }
  }

  /// Refuses a request that does not wait here any more: the lead was lost.
  public void fail(Waiting request) {
    request.refuse(
        Reply.Reason.INTERRUPTED,
        "Expected partition %d to keep its leader until the response was sent, but the leader changed"
            .formatted(partitionId),
        leader.getAsInt());
  }
}
