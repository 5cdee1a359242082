package io.skep.domain.engine.process.queue;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.domain.problem.ProblemCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The processes that operators have paused. [Restraints] stops their steps and timers, and
/// [JobWaits] withholds their jobs.
///
/// @param byProcess the oldest pause first; never changed
public record Pauses(Map<ProcessName, Pause> byProcess) {
  /// How many processes may be paused at the same time.
  public static final int MAX_PROCESSES = 1_000;

  public static final Pauses NONE = new Pauses(Map.of());
  private static final RecordForm<Pause> FORM = RecordForm.of(Pause.class);

  public static final ClusterSetting<Pauses> SETTING =
      ClusterSetting.of("process-pauses", NONE, Pauses::write, Pauses::read)
          .after(Replayed.NO_PROCESS_PAUSES)
          .recoveredBy(SettingRecovery.from(Source.NEWEST))
          .followedBy(Pauses::announceResumedJobs);

  /// The pauses as a partition knows them.
  public static Pauses of(State state) {
    return state.settings().get(SETTING);
  }

  public boolean isEmpty() {
    return byProcess.isEmpty();
  }

  public boolean has(ProcessName process) {
    return byProcess.containsKey(process);
  }

  /// The oldest first.
  public List<Pause> all() {
    return List.copyOf(byProcess.values());
  }

  /// Adds a pause. A process that is already paused keeps its time.
  public Pauses with(Pause pause) {
    var next = new LinkedHashMap<>(byProcess);
    next.putIfAbsent(pause.process(), pause);
    return new Pauses(next);
  }

  /// Removes the pause of a process, if it has one.
  public Pauses without(ProcessName process) {
    var next = new LinkedHashMap<>(byProcess);
    next.remove(process);
    return new Pauses(next);
  }

  /// Rejects the turn's command if it would start a paused process, and returns whether it did.
  public static boolean refuseStart(ProcessDefinition definition, Turn turn) {
    return refuse("start", definition, turn);
  }

  /// Rejects the turn's command if a process is paused, and returns whether it did.
  ///
  /// @param action stands between "Expected to" and the process
  public static boolean refuse(String action, ProcessDefinition definition, Turn turn) {
    Pauses pauses = of(turn.state());
    if (pauses.isEmpty()) return false;
    var process = new ProcessName(definition.tenantId(), definition.bpmnProcessId());
    if (!pauses.has(process)) return false;
    turn.reject(
        new Rejection(
            Rejection.Reason.INVALID_STATE,
            "Expected to %s %s, but it is paused: try again after an operator has resumed it"
                .formatted(action, process.describe()),
            ProblemCode.PROCESS_PAUSED));
    return true;
  }

  private static void announceResumedJobs(Pauses before, Turn turn) {
    for (ProcessName process : before.byProcess.keySet())
      if (!of(turn.state()).has(process))
        JobWaits.announce(process.bpmnProcessId(), process.tenantId(), turn);
  }

  private void write(StateWriter out) {
    out.writeInt(byProcess.size());
    for (Pause pause : byProcess.values()) FORM.write(pause, out);
  }

  private static Pauses read(StateReader in) {
    var pauses = new LinkedHashMap<ProcessName, Pause>();
    for (int i = in.readCount(); i > 0; i--) {
      Pause pause = FORM.read(in);
      pauses.put(pause.process(), pause);
    }
    return new Pauses(pauses);
  }
}
