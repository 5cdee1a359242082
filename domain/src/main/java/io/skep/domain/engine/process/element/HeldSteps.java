package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.store.KeptCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The steps that a process instance executes when it is allowed to continue. An immutable linked
/// list, newest first, so that adding a step copies nothing.
///
/// @param last the newest step, `null` if there is none
/// @param before the earlier steps, `null` if there are none
public record HeldSteps(Command last, HeldSteps before) {
  /// The empty list, for a suspended instance with no held step yet.
  static final HeldSteps NONE = new HeldSteps(null, null);

  HeldSteps and(Command next) {
    return new HeldSteps(next, this);
  }

  /// The steps, oldest first.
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
