package io.skep.domain.engine.admin.setting;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.clock.Clocks;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableTable;
import io.skep.domain.engine.admin.setting.SettingCommand.DistributeSetting;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.businessid.UniquenessSwitch;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.job.type.JobTypeTable;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.engine.process.usertask.GroupNames;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerTable;
import java.util.List;
import java.util.function.BiConsumer;

/// Lists the cluster settings and distributes their values.
public final class ClusterSettings {
  /// All settings, in the order in which an added partition receives them. Existing logs depend on
  /// this order, so add new settings at the end.
  public static final List<ClusterSetting<?>> ALL =
      List.of(
          UniquenessSwitch.SETTING,
          JobTypeTable.SETTING,
          Clocks.SETTING,
          GlobalListenerTable.SETTING,
          ClusterVariableTable.SETTING,
          Sampling.SETTING,
          GroupNames.SETTING,
          SlotTable.SETTING,
          ClusterIdentity.SETTING,
          Rollouts.SETTING,
          UpgradeOrigin.SETTING,
          Pauses.SETTING);

  private ClusterSettings() {}

  public static void process(SettingCommand command, Turn turn) {
    switch (command) {
      case DistributeSetting(String id, byte[] value) -> receive(byId(id), value, turn);
      case SetProcessPaused(ProcessName process, boolean isPaused) ->
          PauseChanges.change(process, isPaused, turn);
    }
  }

  /// Changes a setting on partition 1, sends it to the other partitions, and answers once they have
  /// it. The calling command must declare that it needs the setting's feature.
  public static <T> void change(ClusterSetting<T> setting, T value, Answer answer, Turn turn) {
    long key = turn.nextKey();
    store(key, setting, value, turn);
    Distributions.begin(key, answer, messages(setting, value, turn), turn);
  }

  /// Like [#change], for a change that no client waits for.
  public static <T> void publish(ClusterSetting<T> setting, T value, Turn turn) {
    store(-1, setting, value, turn);
    Mail.broadcast(messages(setting, value, turn), turn);
  }

  /// Whether a partition has yet to acknowledge a [DistributeSetting] of this setting. Ask
  /// partition 1.
  public static boolean isUnderWay(ClusterSetting<?> setting, State state) {
    return state
        .mailboxes()
        .hasUnacknowledged(
            message -> message instanceof DistributeSetting sent && sent.id().equals(setting.id()));
  }

  /// Sends all settings to a partition that was added.
  public static void share(int partitionId, Turn turn) {
    for (ClusterSetting<?> setting : ALL) send(setting, partitionId, turn);
  }

  private static <T> void send(ClusterSetting<T> setting, int partitionId, Turn turn) {
    for (Command message : messages(setting, turn.state().settings().get(setting), turn))
      Mail.send(partitionId, message, turn);
  }

  /// The messages that carry a value to another partition, chosen by the turn's logic version.
  private static <T> List<Command> messages(ClusterSetting<T> setting, T value, Turn turn) {
    if (setting.logicVersions() == null || !setting.logicVersions().test(turn.logicVersion()))
      return setting.ownMessages().apply(value);
    var out = new StateWriter();
    setting.writer().accept(value, out);
    return List.of(new DistributeSetting(setting.id(), out.toBytes()));
  }

  private static <T> void receive(ClusterSetting<T> setting, byte[] value, Turn turn) {
    store(-1, setting, setting.reader().apply(new StateReader(value)), turn);
  }

  private static <T> void store(long key, ClusterSetting<T> setting, T value, Turn turn) {
    T before = turn.state().settings().get(setting);
    turn.append(new SettingChanged<>(key, setting, value));
    BiConsumer<T, Turn> follower = setting.follower();
    if (follower != null) follower.accept(before, turn);
  }

  /// The setting with an ID.
  ///
  /// @throws IllegalArgumentException if this version has none
  public static ClusterSetting<?> byId(String id) {
    for (ClusterSetting<?> setting : ALL) if (setting.id().equals(id)) return setting;
    throw new IllegalArgumentException(
        "Expected a cluster setting that this version knows, but it is '%s'".formatted(id));
  }
}
