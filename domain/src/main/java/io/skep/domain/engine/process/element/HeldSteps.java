package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.store.KeptCommand;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.variable.PendingResults;
import io.skep.domain.engine.process.variable.VariableTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The steps that a process instance executes when it is allowed to continue. An immutable linked
/// list, newest first, so that adding a step copies nothing.
///
/// @param last the newest step, `null` if there is none
/// @param before the earlier steps, `null` if there are none
/// @param storesValuesOnce whether the steps are stored with [PendingResults]. It is set when a
///   step is added, so that the bytes do not depend on the time of a checkpoint
/// @param eventBytes an estimate of the events among the steps, with their variables
public record HeldSteps(Command last, HeldSteps before, boolean storesValuesOnce, long eventBytes) {
  private static final int BYTES_PER_EVENT = 200;

  /// The empty list, for a suspended instance with no held step yet.
  static final HeldSteps NONE = new HeldSteps(null, null, false, 0);

  HeldSteps and(Command next, boolean storesValuesOnce) {
    long bytes =
        next instanceof EnterEvent event
            ? BYTES_PER_EVENT + VariableTable.bytesOf(event.variables())
            : 0;
    return new HeldSteps(next, this, storesValuesOnce, eventBytes + bytes);
  }

  /// The steps, oldest first.
  public List<Command> commands() {
    var commands = new ArrayList<Command>();
    for (HeldSteps at = this; at.last != null; at = at.before) commands.add(at.last);
    Collections.reverse(commands);
    return commands;
  }

  byte[] toBytes() {
    var out = new StateWriter();
    PendingResults.writeAll(commands(), storesValuesOnce, out);
    return out.toBytes();
  }

  static HeldSteps of(byte[] bytes) {
    return read(new StateReader(bytes));
  }

  /// Reads what [PendingResults#writeAll] has written.
  public static HeldSteps read(StateReader in) {
    HeldSteps steps = NONE;
    var results = new PendingResults();
    for (int left = in.readCount(); left > 0; left--) {
      int kind = in.readByte();
      if (kind == PendingResults.KIND) steps = steps.and(results.read(in), true);
      else steps = steps.and(KeptCommand.read(kind, in), steps.storesValuesOnce);
    }
    return steps;
  }
}
