package io.skep.domain.engine.admin.recovery;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.admin.setting.SettingCommand;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.process.deployment.Withholding;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Repairs each cluster setting as its [SettingRecovery] declares.
final class SettingRepairs {
  private SettingRepairs() {}

  /// The values that a partition reports if it is ahead of partition 1.
  static List<SettingValue> reported(Turn turn) {
    return ownValues(Source.NEWEST, turn);
  }

  /// The values that partition 1 distributes.
  ///
  /// @param ahead those of the partition that is furthest ahead of it; empty if none is
  static List<SettingValue> chosen(List<SettingValue> ahead, Turn turn) {
    var values = new ArrayList<>(ahead.isEmpty() ? reported(turn) : ahead);
    values.addAll(ownValues(Source.FIRST_PARTITION, turn));
    return values;
  }

  private static List<SettingValue> ownValues(Source source, Turn turn) {
    return ClusterSettings.ALL.stream()
        .filter(setting -> setting.recovery().source() == source)
        .filter(setting -> isRepaired(setting, turn))
        .map(setting -> SettingValue.in(turn.state(), setting))
        .toList();
  }

  private static boolean isRepaired(ClusterSetting<?> setting, Turn turn) {
    Replayed earlier = setting.recovery().omittedBy();
    return (setting.logicVersions() == null || setting.logicVersions().test(turn.logicVersion()))
        && (earlier == null || !turn.replays(earlier));
  }

  static void adopt(SettingValue value, Turn turn) {
    adopt(ClusterSettings.byId(value.id()), value, turn);
  }

  private static <T> void adopt(ClusterSetting<T> setting, SettingValue value, Turn turn) {
    BiConsumer<T, Turn> adoption = setting.recovery().adoption();
    if (adoption != null) adoption.accept(value.as(setting), turn);
    else turn.then(new SettingCommand.DistributeSetting(value.id(), value.value()));
  }

  /// Has partition 1 withhold those of its lost versions that another partition withholds. The
  /// partitions report in any order, so none of their values replaces its own yet.
  static void withholdLost(SettingValue reported, long keysUpTo, Turn turn) {
    Rollouts own = Rollouts.of(turn.state());
    Rollouts next = Withholding.withLost(own, reported.as(Rollouts.SETTING), keysUpTo);
    if (!next.equals(own)) adopt(SettingValue.of(Rollouts.SETTING, next), turn);
  }

  /// Whether a command is about a setting whose value a recovery may still replace.
  static boolean concerns(Command command) {
    for (ClusterSetting<?> setting : ClusterSettings.ALL) {
      Class<? extends Command> changes = setting.recovery().changes();
      if (changes != null && changes.isInstance(command)) return true;
    }
    return command instanceof SettingCommand;
  }
}
