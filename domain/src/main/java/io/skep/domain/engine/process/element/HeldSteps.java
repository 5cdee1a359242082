package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.store.KeptCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Steps that a process instance takes once it may go on. Immutable; each addition shares what was
/// there before.
///
/// @param last the newest, `null` if there is none
/// @param before those that came earlier, `null` if there is none
public record HeldSteps(Command last, HeldSteps before) {
  /// Of an instance that is suspended and has not been kept from anything yet.
  static final HeldSteps NONE = new HeldSteps(null, null);

  HeldSteps and(Command next) {
    return new HeldSteps(next, this);
  }

  /// In the order in which they came.
  public List<Command> commands() {
    var commands = new ArrayList<Command>();
    for (HeldSteps at = this; at.last != null; at = at.before) commands.add(at.last);
    Collections.reverse(commands);
    return commands;
  }

  byte[] toBytes() {
    List<Command> commands = commands();
    var out = new StateWriter().writeInt(commands.size());
    for (Command command : commands) KeptCommand.write(command, out);
    return out.toBytes();
  }

  static HeldSteps of(byte[] bytes) {
    var in = new StateReader(bytes);
    HeldSteps steps = NONE;
    for (int left = in.readCount(); left > 0; left--) steps = steps.and(KeptCommand.read(in));
    return steps;
  }
}
