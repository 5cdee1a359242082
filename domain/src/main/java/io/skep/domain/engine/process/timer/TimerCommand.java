package io.skep.domain.engine.process.timer;

import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.element.PartKind;
import java.util.List;
import java.util.function.Function;

/// What time brings about, and what operators do to timers.
public sealed interface TimerCommand extends Command {

  /// Does everything that is due at the time of the turn: timers, job time-outs, back-offs.
  record TriggerDue() implements TimerCommand, OfEngine {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A timer's time has come. Never comes from outside.
  record TriggerTimer(long timerKey) implements TimerCommand {
    private static final CommandKind KIND = CommandKind.step("TIMER", "TRIGGER");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The time has come to start a process. Never comes from outside.
  record TriggerStart(long startTimerKey) implements TimerCommand {
    private static final CommandKind KIND =
        CommandKind.step("TIMER", "TRIGGER").naming("startTimerKey", "timerKey");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has a timer fire now, also a start timer. Answered with the key of the process instance.
  record FireTimer(long timerKey) implements TimerCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("TIMER", "TRIGGER", FireTimer::timerKey)
            .permission(
                List.of(CommandPermits.MODIFY_INSTANCE),
                (gate, c) -> TimerControls.checkPermissions(gate, c.timerKey()))
            .auditedFromState(
                (c, state) -> TimerActs.fired(c.timerKey(), state),
                _ -> null,
                (c, state) -> TimerActs.contextOf(c.timerKey(), state))
            .refusedWhileSuspended(PartKind.TIMER)
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Replaces a timer by one with another date. Answered with the key of that.
  record RescheduleTimer(long timerKey, TimerChange change) implements TimerCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("TIMER", "RESCHEDULE", RescheduleTimer::timerKey)
            .permission(
                List.of(CommandPermits.MODIFY_INSTANCE),
                (gate, c) -> TimerControls.checkPermissions(gate, c.timerKey()))
            .auditedFromState(
                TimerActs::rescheduled,
                _ -> null,
                (c, state) -> TimerActs.contextOf(c.timerKey(), state))
            .runsWhileSuspended()
            .sizeNotCounted()
            .naming("dueAtMs", "dueDate")
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Keeps the start timers of a process from firing, also those of later versions.
  ///
  /// @param evenIfNotDeployed whether the process may be one that is yet to be deployed
  record PauseStartTimers(String bpmnProcessId, String tenantId, boolean evenIfNotDeployed)
      implements TimerCommand {
    private static final CommandKind KIND =
        ofStartTimers(Verb.SUSPEND, PauseStartTimers::bpmnProcessId, PauseStartTimers::tenantId);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Ends the pause of a process's start timers.
  ///
  /// @param catchUp whether a timer that has missed dates fires once for them; else they are
  ///   skipped
  record ResumeStartTimers(String bpmnProcessId, String tenantId, boolean catchUp)
      implements TimerCommand {
    private static final CommandKind KIND =
        ofStartTimers(Verb.RESUME, ResumeStartTimers::bpmnProcessId, ResumeStartTimers::tenantId);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  private static <C extends Command> CommandKind ofStartTimers(
      Verb verb, Function<C, String> processId, Function<C, String> tenantId) {
    return CommandKind.<C>to(
            "START_TIMERS", verb.name(), _ -> new Fixed(Routing.DEPLOYMENT_PARTITION))
        .permission(CommandPermits.SUSPEND_INSTANCE, processId)
        .audited(
            c -> Act.on(Subject.RESOURCE, verb, processId.apply(c)).described("start timers"),
            c -> new Context.OfSetting(tenantId.apply(c), processId.apply(c)))
        .runsWhileSuspended()
        .sizeNotCounted()
        .byPeople();
  }

  /// Something due met a fault in the engine and is tried again later. Never comes from outside.
  record PostponeDue(DueIndex.Due due) implements TimerCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
