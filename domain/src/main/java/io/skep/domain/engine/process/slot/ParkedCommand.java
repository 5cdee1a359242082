package io.skep.domain.engine.process.slot;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// A command for a frozen slot. It waits in the sender's mailbox [Homes#PARKED], and never runs in
/// this form.
public record ParkedCommand(int slot, Command command) implements Command {
  private static final CommandKind KIND = CommandKind.step();

  @Override
  public CommandKind kind() {
    return KIND;
  }
}
