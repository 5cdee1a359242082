package io.skep.domain.engine.admin.setting;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.kernel.setting.ClusterSetting;

/// Commands that change cluster settings.
public sealed interface SettingCommand extends Command {

  /// Carries a value from partition 1 to another partition.
  ///
  /// @param id see [ClusterSetting#id]
  /// @param value in the setting's stored form
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record DistributeSetting(String id, byte[] value) implements SettingCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.CLUSTER_SETTINGS);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
