package io.skep.simulation;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobEvent.JobFailed;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.job.type.JobTypeEvent.JobTypeChanged;
import io.skep.domain.engine.process.timer.StartPauseChanged;
import io.skep.domain.engine.process.timer.StartTimerEvent;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCreated;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerTriggered;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.timer.TimerEvent.TimerCreated;
import io.skep.simulation.Tally.What;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/// Back-offs and timers, tracked by their records. A job waits as long as its policy says, a timer
/// fires early only by hand, and so does a start timer that is paused.
final class Waits {
  static final RetryPolicy OF_MODELS = RetryPolicy.parse("PT0.2S", "2", "PT1S", "0.5", List.of());
  private static final RetryPolicy OF_TYPE =
      RetryPolicy.parse("PT1.1S", "2", "PT2S", "0.5", List.of());

  private final Tally tally;
  private final Set<Long> timers = new TreeSet<>();

  /// Until when each job waits in its back-off.
  private final Map<Long, Long> backoffs = new TreeMap<>();

  /// How many back-offs policies have given each job.
  private final Map<Long, Integer> failures = new HashMap<>();

  /// The partitions that use [#OF_TYPE].
  private final Set<Integer> withPolicyOfType = new TreeSet<>();

  private boolean areStartsPaused;

  Waits(Tally tally) {
    this.tally = tally;
  }

  /// The time that a record has worked out, on which replicas have to agree; 0 if there is none.
  static long dueAtMs(Record record) {
    return switch (record.content()) {
      case JobFailed failed -> failed.againAtMs();
      case TimerCreated created -> created.start().dueAtMs();
      case StartTimerCreated created -> created.timer().start().dueAtMs();
      default -> 0;
    };
  }

  /// @param records of its partition, up to this event
  void follow(int partitionId, Record record, List<Record> records) {
    Object cause = records.get((int) record.sourcePosition() - 1).content();
    long nowMs = record.timestampMs();
    switch (record.content()) {
      case JobFailed failed when cause instanceof FailJob command ->
          check(failed, command, withPolicyOfType.contains(partitionId), nowMs);
      case JobEvent.JobRecurred recurred -> {
        long untilMs = backoffs.remove(recurred.key());
        assertTrue(untilMs <= nowMs || cause instanceof EndBackoff, "a back-off ended early");
      }
      case JobEvent.JobCanceled canceled -> backoffs.remove(canceled.key());
      case JobTypeChanged(_, var setting) when setting.type().equals(Models.JOB_TYPE) -> {
        if (setting.retryPolicy() == null) withPolicyOfType.remove(partitionId);
        else withPolicyOfType.add(partitionId);
      }
      case TimerCreated created -> created(created.key(), cause);
      case StartTimerCreated created -> created(created.key(), cause);
      case TimerEvent.TimerTriggered fired ->
          fired(fired.key(), fired.start().dueAtMs(), cause, nowMs);
      case StartTimerTriggered(var timer) -> {
        // Generated processes have start timers too, which are never paused.
        boolean isPaused =
            areStartsPaused && timer.definition().bpmnProcessId().equals(Models.TIMED);
        assertFalse(isPaused && !(cause instanceof FireTimer), "a paused timer has fired");
        fired(timer.key(), timer.start().dueAtMs(), cause, nowMs);
      }
      case TimerEvent.TimerCanceled canceled -> timers.remove(canceled.key());
      case StartTimerEvent.StartTimerCanceled canceled -> timers.remove(canceled.key());
      case StartPauseChanged changed -> {
        areStartsPaused = changed.isPaused();
        if (areStartsPaused) tally.count(What.START_TIMERS_PAUSED);
      }
      default -> {}
    }
  }

  private void check(JobFailed failed, FailJob command, boolean isByType, long nowMs) {
    if (failed.againAtMs() != 0) backoffs.put(failed.key(), failed.againAtMs());
    if (failed.retries() <= 0) failures.remove(failed.key());
    if (failed.retries() <= 0 || command.backoffMs() > 0) return;
    var model = failed.origin().place().definition().model();
    if (!isByType && model.retryPolicy(model.bpmnProcessId()) == null) {
      assertTrue(failed.againAtMs() == 0, "a back-off without a policy");
      return;
    }
    tally.count(What.BACKOFFS_BY_POLICY);
    int doublings = Math.min(10, failures.merge(failed.key(), 1, Integer::sum) - 1);
    long mostMs =
        isByType ? Math.min(2_000, 1_100 << doublings) : Math.min(1_000, 200 << doublings);
    long ms = failed.againAtMs() - nowMs;
    assertTrue(
        ms >= mostMs / 2 && ms <= mostMs,
        () -> "job %d waits %d ms, where its policy has %d".formatted(failed.key(), ms, mostMs));
  }

  private void created(long key, Object cause) {
    timers.add(key);
    if (cause instanceof RescheduleTimer) tally.count(What.TIMERS_RESCHEDULED);
  }

  private void fired(long key, long dueAtMs, Object cause, long nowMs) {
    assertTrue(timers.remove(key), () -> "timer %d has fired, but was not set".formatted(key));
    if (cause instanceof FireTimer) tally.count(What.TIMERS_FIRED_BY_HAND);
    else assertTrue(dueAtMs <= nowMs, () -> "timer %d has fired early".formatted(key));
  }

  boolean areStartsPaused() {
    return areStartsPaused;
  }

  /// Something that an operator may ask for now.
  Command change(SplittableRandom random) {
    int choice = random.nextInt(8);
    var shift = TimerChange.by(random.nextInt(-2_000, 2_000));
    if (choice < 5 && !timers.isEmpty()) {
      long key = one(timers, random);
      if (choice < 4) return choice < 2 ? new FireTimer(key) : new RescheduleTimer(key, shift);
      var work =
          random.nextBoolean()
              ? BatchWork.of(BatchType.TRIGGER_TIMER)
              : BatchWork.rescheduling(shift);
      return new CreateBatch(Routing.ofKey(key), 0, work, itemsBeside(key));
    }
    if (choice < 6 && !backoffs.isEmpty()) return new EndBackoff(one(backoffs.keySet(), random));
    return random.nextBoolean()
        ? new PauseStartTimers(Models.TIMED, TENANT, false)
        : new SetRetryPolicy(TENANT, Models.JOB_TYPE, random.nextInt(3) == 0 ? null : OF_TYPE);
  }

  static Command resumption(SplittableRandom random) {
    return new ResumeStartTimers(Models.TIMED, TENANT, random.nextBoolean());
  }

  private List<BatchItem> itemsBeside(long key) {
    return timers.stream()
        .filter(each -> Routing.ofKey(each) == Routing.ofKey(key))
        .map(each -> new BatchItem(each, each))
        .toList();
  }

  private static long one(Set<Long> keys, SplittableRandom random) {
    return List.copyOf(keys).get(random.nextInt(keys.size()));
  }
}
