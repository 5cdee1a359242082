package io.skep.domain.engine.process.deployment;

import io.skep.domain.cluster.Routing;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.process.deployment.DeploymentCommand.RaiseUpgradeOrigin;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rules that last ran in a cluster before its versions stored their own. The versions of
/// releases up to 0.5 keep running by them.
///
/// An idle partition may never have run the newest of these releases. So each partition reports
/// what it has run, and partition 1 distributes the highest value.
///
/// @param rules `null` if the cluster has never run a release before 0.6
@NullMarked
public record UpgradeOrigin(@Nullable ModelRules rules) {
  private static final RecordForm<UpgradeOrigin> FORM = RecordForm.of(UpgradeOrigin.class);

  public static final ClusterSetting<UpgradeOrigin> SETTING =
      ClusterSetting.of("upgrade-origin", new UpgradeOrigin(null), FORM::write, FORM::read)
          .after(Replayed.RULES_BY_ENTRY)
          .keptByPurge(origin -> origin)
          .recoveredBy(SettingRecovery.from(Source.NEWEST));

  public static UpgradeOrigin of(State state) {
    return state.settings().get(SETTING);
  }

  /// The rules of a version.
  ///
  /// @param stored those that it has stored; `null` if it has none
  public ModelRules rulesOf(@Nullable ModelRules stored) {
    if (stored != null) return stored;
    return rules == null ? ModelRules.RELEASE_0_5 : rules;
  }

  /// The rules of a version in a log entry. Before versions kept their rules, the entry decided.
  ///
  /// @param stored those that the version has stored; `null` if it has none
  public static ModelRules rulesOf(@Nullable ModelRules stored, State state, int logicVersion) {
    return Replayed.RULES_BY_ENTRY.isIn(logicVersion)
        ? ModelRules.ofLogic(logicVersion)
        : of(state).rulesOf(stored);
  }

  /// The command that records which rules a partition has run so far; `null` if it has run no
  /// command yet, or has recorded them.
  ///
  /// @param logicVersion the highest of its log entries; 0 if there is none
  public static @Nullable RaiseUpgradeOrigin report(int logicVersion) {
    return logicVersion == 0 || !Replayed.RULES_BY_ENTRY.isIn(logicVersion)
        ? null
        : new RaiseUpgradeOrigin(ModelRules.ofLogic(logicVersion));
  }

  static void raise(RaiseUpgradeOrigin command, Turn turn) {
    ModelRules known = of(turn.state()).rules;
    if (known != null && known.compareTo(command.origin()) >= 0) return;
    turn.append(new SettingChanged<>(-1, SETTING, new UpgradeOrigin(command.origin())));
    if (turn.state().partitionId() == Routing.DEPLOYMENT_PARTITION)
      Mail.broadcast(List.of(command), turn);
    else Mail.send(Routing.DEPLOYMENT_PARTITION, command, turn);
  }
}
