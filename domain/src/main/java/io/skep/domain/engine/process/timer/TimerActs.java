package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Builds the audit entries for triggering and rescheduling timers. The audit log has no subject
/// for timers, so an entry refers to the timer's instance or, for a start timer, its process.
@NullMarked
final class TimerActs {
  private TimerActs() {}

  /// A timer is triggered early; `null` if it does not exist.
  static @Nullable Act fired(long key, State state) {
    return onTimer(key, "triggered", state);
  }

  /// A timer is moved; `null` if it does not exist or the command has no change.
  static @Nullable Act rescheduled(RescheduleTimer command, State state) {
    TimerChange change = command.change();
    return change == null ? null : onTimer(command.timerKey(), describe(change), state);
  }

  /// The process of a start timer; `null` for the timer of an instance.
  static @Nullable Context contextOf(long key, State state) {
    StartTimer timer = state.startTimers().get(key);
    if (timer == null) return null;
    return new Context.OfSetting(timer.definition().tenantId(), timer.definition().bpmnProcessId());
  }

  private static String describe(TimerChange change) {
    return change.dueAtMs() == 0
        ? "shifted by " + Duration.ofMillis(change.shiftMs())
        : "rescheduled to " + Instant.ofEpochMilli(change.dueAtMs());
  }

  private static @Nullable Act onTimer(long key, String done, State state) {
    StartTimer starter = state.startTimers().get(key);
    if (starter != null) {
      return Act.on(Subject.RESOURCE, Verb.UPDATE, starter.definition().bpmnProcessId())
          .described(describe(starter.definition(), starter.start(), done));
    }
    Timer timer = state.timers().get(key);
    if (timer == null) return null;
    return Act.on(Subject.PROCESS_INSTANCE, Verb.MODIFY, timer.elementInstanceKey())
        .described(describe(timer.place().definition(), timer.start(), done));
  }

  private static String describe(ProcessDefinition definition, Timer.Start start, String done) {
    return "timer %s %s".formatted(definition.model().element(start.element()).id(), done);
  }
}
