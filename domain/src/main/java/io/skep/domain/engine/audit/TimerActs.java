package io.skep.domain.engine.audit;

import io.skep.domain.engine.State;
import io.skep.domain.engine.deployment.ProcessDefinition;
import io.skep.domain.engine.timer.StartTimer;
import io.skep.domain.engine.timer.Timer;
import io.skep.domain.engine.timer.TimerChange;
import io.skep.domain.engine.timer.TimerCommand;
import io.skep.domain.engine.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.timer.TimerCommand.ResumeStartTimers;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Says what is done to timers. The audit log has no term for them, so an entry is about the
/// timer's instance or, for a start timer, its process.
final class TimerActs {
  private TimerActs() {}

  /// `null` for a timer that is not there, and for what time brings about.
  static @Nullable Act of(TimerCommand command, State state) {
    return switch (command) {
      case FireTimer(long key) -> onTimer(key, "triggered", state);
      case RescheduleTimer(long key, TimerChange change) when change != null ->
          onTimer(key, describe(change), state);
      default -> Acts.of(command);
    };
  }

  /// Whose start timers a command is about; `null` if it is about the timer of an instance.
  static @Nullable Context ofStartTimers(TimerCommand command, State state) {
    return switch (command) {
      case FireTimer(long key) -> of(state.startTimers().get(key));
      case RescheduleTimer(long key, _) -> of(state.startTimers().get(key));
      case PauseStartTimers(String id, String tenantId, _) -> new Context.OfSetting(tenantId, id);
      case ResumeStartTimers(String id, String tenantId, _) -> new Context.OfSetting(tenantId, id);
      default -> null;
    };
  }

  private static @Nullable Context of(@Nullable StartTimer timer) {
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
