package io.skep.domain.engine.process.queue;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a partition's leaders hold back. It is in the log, so it outlasts a restart and an
/// election.
///
/// @param isSafeMode whether all processes are paused on this partition
/// @param safeModeEndedAtMs when an operator last ended safe mode, epoch milliseconds; 0 if never.
///   Each end increases it, whatever the clock says
public record Holds(List<Hold> processes, boolean isSafeMode, long safeModeEndedAtMs) {
  public static final Holds NONE = new Holds(List.of(), false, 0);
  private static final RecordForm<Holds> FORM = RecordForm.of(Holds.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<Holds> SETTING =
      ClusterSetting.of("holds", NONE, FORM::write, FORM::read);

  /// The holds of a partition.
  public static Holds of(State state) {
    return state.settings().get(SETTING);
  }

  /// `null` if the process is not held.
  public @Nullable Hold find(ProcessName process) {
    for (Hold hold : processes) if (hold.process().equals(process)) return hold;
    return null;
  }
}
