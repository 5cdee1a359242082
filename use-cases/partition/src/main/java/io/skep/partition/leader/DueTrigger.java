package io.skep.partition.leader;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.function.Supplier;

/// Proposes [TriggerDue] when something is due. State changes only by what comes back through the
/// log.
public final class DueTrigger implements LeaderDuty {
  /// Sooner than this nothing is looked at again if a trigger came to nothing.
  private static final long RETRY_MS = 100;

  /// The clock is looked at again after so long, whatever is due when: it may have been set, or the
  /// machine may have been suspended, which no alarm counts.
  private static final long LOOK_MS = 2_000;

  private final Clock clock;
  private final Scheduler scheduler;
  private final Supplier<Command> trigger;
  private final Proposer proposer;
  private Scheduler.Cancellable alarm;
  private long alarmAtMs = Long.MAX_VALUE;
  private long nextDueAtMs = Long.MAX_VALUE;
  private boolean proposed;
  private boolean stopped = true;

  /// Proposes a command of this broker itself.
  @FunctionalInterface
  public interface Proposer {
    void propose(Command command, Reply.Listener listener);
  }

  /// @param trigger gives the command to propose: [TriggerDue], or one that also orders processes
  public DueTrigger(
      Clock clock, Scheduler scheduler, Supplier<Command> trigger, Proposer proposer) {
    this.trigger = trigger;
    this.clock = clock;
    this.scheduler = scheduler;
    this.proposer = proposer;
  }

  @Override
  public void start(Engine engine) {
    reset();
    arm(engine.nextDueAtMs());
  }

  synchronized void reset() {
    stop();
    stopped = false;
    proposed = false;
  }

  @Override
  public synchronized void stop() {
    stopped = true;
    if (alarm != null) alarm.cancel();
    alarm = null;
    alarmAtMs = Long.MAX_VALUE;
  }

  /// @param dueAtMs when the next thing is due, epoch milliseconds
  public synchronized void arm(long dueAtMs) {
    nextDueAtMs = dueAtMs;
    if (!stopped && !proposed && dueAtMs < alarmAtMs) setAlarm(dueAtMs);
  }

  private void setAlarm(long atMs) {
    if (alarm != null) alarm.cancel();
    long nowMs = clock.nowMs();
    alarmAtMs = Math.clamp(atMs, nowMs, nowMs + LOOK_MS);
    alarm = scheduler.schedule(alarmAtMs - nowMs, this::ring);
  }

  private void ring() {
    synchronized (this) {
      alarm = null;
      alarmAtMs = Long.MAX_VALUE;
      if (stopped || proposed || nextDueAtMs == Long.MAX_VALUE) return;
      // What it was set for may have gone; then it was set for something else.
      if (nextDueAtMs > clock.nowMs()) {
        setAlarm(nextDueAtMs);
        return;
      }
      proposed = true;
    }
    proposer.propose(trigger.get(), this::triggered);
  }

  private synchronized void triggered(Reply reply) {
    proposed = false;
    if (stopped || nextDueAtMs == Long.MAX_VALUE) return;
    setAlarm(reply instanceof Reply.Answered ? nextDueAtMs : clock.nowMs() + RETRY_MS);
  }
}
