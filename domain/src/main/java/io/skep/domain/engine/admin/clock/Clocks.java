package io.skep.domain.engine.admin.clock;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockCommand.ReadClock;
import io.skep.domain.engine.admin.clock.ClockEvent.ClockMoved;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.timer.StartTimers;
import java.util.List;

/// Handles the commands that control the engine's clock. Anything that becomes due through a change
/// is triggered in later turns.
public final class Clocks {
  /// The engine's clock. The gateway itself sends a change to each partition.
  public static final ClusterSetting<ClockSetting> SETTING =
      ClusterSetting.of(
              "clock",
              ClockSetting.MACHINE,
              (clock, out) -> out.writeBoolean(clock.isPinned()).writeLong(clock.ms()),
              in -> new ClockSetting(in.readBoolean(), in.readLong()))
          .keptByPurge(clock -> clock)
          .sentAs(clock -> List.of(new MoveClock(clock)))
          .recoveredBy(
              SettingRecovery.from(Source.FIRST_PARTITION, Clocks::move)
                  .after(Replayed.UNRECOVERED_CLOCK));

  private Clocks() {}

  public static void process(ClockCommand command, Turn turn) {
    switch (command) {
      case ReadClock _ -> {}
      // The engine has set the time before the turn began.
      case ClockCommand.ResetTime _ -> {
        Quotas.timeWasReset(turn);
        StartTimers.timeWasReset(turn);
      }
      case MoveClock(ClockSetting setting) -> move(setting, turn);
    }
    ClockSetting setting = turn.state().clock();
    turn.answer(new Answer.ClockRead(setting, setting.at(turn.machineMs())));
  }

  private static void move(ClockSetting setting, Turn turn) {
    if (!setting.equals(turn.state().clock())) turn.append(new ClockMoved(-1, setting));
  }
}
