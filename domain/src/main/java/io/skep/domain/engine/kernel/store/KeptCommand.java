package io.skep.domain.engine.kernel.store;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;

/// Commands as a part of the state: follow-ups that were left, and messages for other partitions.
public final class KeptCommand {
  /// What format 5 wrote has another byte here.
  public static final int BY_NAME = 0;

  private KeptCommand() {}

  public static void write(Command command, StateWriter out) {
    Command.FORM.write(command, out.writeByte(BY_NAME));
  }

  /// Reads a stored command.
  ///
  /// @throws CorruptStateException if this version does not know the command
  public static Command read(StateReader in) {
    int first = in.readByte();
    if (first == BY_NAME) return Command.FORM.read(in);
    throw new CorruptStateException("Expected a command by name, but its kind is " + first);
  }
}
