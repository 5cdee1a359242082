package io.skep.domain.engine.clock;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.clock.ClockCommand.ReadClock;
import io.skep.domain.engine.clock.ClockEvent.ClockMoved;
import io.skep.domain.engine.quota.Quotas;
import io.skep.domain.engine.timer.StartTimers;

/// Handles the commands that control the engine's clock. What is due by then happens in the turns
/// that follow.
public final class Clocks {
  private Clocks() {}

  public static void process(ClockCommand command, Turn turn) {
    switch (command) {
      case ReadClock _ -> {}
      // The engine has set the time before the turn began.
      case ClockCommand.ResetTime _ -> {
        Quotas.timeWasReset(turn);
        StartTimers.timeWasReset(turn);
      }
      case MoveClock(ClockSetting setting) -> {
        if (!setting.equals(turn.state().time().setting()))
          turn.append(new ClockMoved(-1, setting));
      }
    }
    ClockSetting setting = turn.state().time().setting();
    turn.answer(new Answer.ClockRead(setting, setting.at(turn.machineMs())));
  }
}
