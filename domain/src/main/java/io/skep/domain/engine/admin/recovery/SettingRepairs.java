package io.skep.domain.engine.admin.recovery;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariableDeletion;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableTable;
import io.skep.domain.engine.admin.setting.SettingCommand;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.businessid.UniquenessSwitch;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeProcessPause;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeTable;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.slot.SlotMove;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.engine.process.usertask.GroupNames;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;

/// Gives all partitions the newest cluster settings that any of them has.
final class SettingRepairs {
  /// Those that partition 1 distributes and cannot derive from its own state.
  private static final List<ClusterSetting<?>> REPORTED =
      List.of(
          UniquenessSwitch.SETTING,
          JobTypeTable.SETTING,
          GlobalListenerTable.SETTING,
          ClusterVariableTable.SETTING,
          SlotTable.SETTING);

  private SettingRepairs() {}

  /// The values that a partition reports if it is ahead of partition 1.
  static List<SettingValue> reported(State state) {
    return REPORTED.stream().map(setting -> SettingValue.in(state, setting)).toList();
  }

  /// The values that partition 1 distributes.
  ///
  /// @param ahead those of the partition that is furthest ahead of it; empty if none is
  static List<SettingValue> chosen(List<SettingValue> ahead, State state) {
    var values = new ArrayList<>(ahead.isEmpty() ? reported(state) : ahead);
    values.add(SettingValue.in(state, GroupNames.SETTING));
    return values;
  }

  static void adopt(SettingValue value, Turn turn) {
    if (value.is(ClusterVariableTable.SETTING))
      adoptVariables(value.as(ClusterVariableTable.SETTING), turn);
    else if (value.is(JobTypeTable.SETTING)) adoptJobTypes(value.as(JobTypeTable.SETTING), turn);
    else if (value.is(UniquenessSwitch.SETTING))
      UniquenessSwitch.SETTING
          .ownMessages()
          .apply(value.as(UniquenessSwitch.SETTING))
          .forEach(turn::then);
    else if (value.is(SlotTable.SETTING)) adoptSlots(value.as(SlotTable.SETTING), turn);
    else turn.then(new SettingCommand.DistributeSetting(value.id(), value.value()));
  }

  private static void adoptVariables(List<ClusterVariable> wanted, Turn turn) {
    var own = new LinkedHashMap<Long, ClusterVariable>();
    for (ClusterVariable each : turn.state().clusterVariables().all()) own.put(each.key(), each);
    var changed = new ArrayList<ClusterVariable>();
    for (ClusterVariable each : wanted) {
      ClusterVariable known = own.remove(each.key());
      if (known == null
          || !Arrays.equals(known.value(), each.value())
          || !Arrays.equals(known.metadata().text(), each.metadata().text())) changed.add(each);
    }
    // First, because a variable may have been created again under the same name.
    for (ClusterVariable each : own.values())
      turn.then(new DistributeClusterVariableDeletion(each));
    for (ClusterVariable each : changed) turn.then(new DistributeClusterVariable(each));
  }

  private static void adoptJobTypes(JobTypeTable.Content wanted, Turn turn) {
    JobTypeTable own = turn.state().jobTypes();
    for (JobTypeSetting each : own.all())
      if (!wanted.settings().containsKey(each.queue()))
        turn.then(new DistributeJobType(JobTypeSetting.none(each.tenantId(), each.type())));
    for (JobTypeSetting each : wanted.settings().values())
      if (!each.equals(own.get(each.queue()))) turn.then(new DistributeJobType(each));
    for (PausedProcess each : own.pausedProcesses())
      if (!wanted.paused().containsValue(each)) turn.then(new DistributeProcessPause(each, false));
    for (PausedProcess each : wanted.paused().values())
      if (!own.isPaused(each.bpmnProcessId(), each.tenantId()))
        turn.then(new DistributeProcessPause(each, true));
  }

  /// All partitions repeat the current phase of a move, because their reports may be lost.
  private static void adoptSlots(SlotTable wanted, Turn turn) {
    SlotMove move = wanted.move();
    SlotTable table =
        move == null
            ? wanted
            : wanted.with(
                new SlotMove(
                    move.target(), move.phase(), move.movedUpTo(), move.roundUpTo(), List.of()));
    turn.append(new SettingChanged<>(-1, SlotTable.SETTING, table));
  }
}
