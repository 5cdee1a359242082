package io.skep.domain.engine.operation.dryrun;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.operation.modification.ModificationCommand;
import java.util.List;

/// A command that reports what a migration or a modification would do. The engine runs the change
/// and rolls the turn back, so the answer is an [io.skep.domain.engine.Answer.ChangeTried], or the
/// rejection that the change itself would get. State, keys and records stay unchanged.
///
/// @param change a [ModificationCommand]
public record DryRun(Command change) implements Command {
  private static final CommandKind KIND =
      CommandKind.toKey(null, null, DryRun::processInstanceKey)
          // The engine checks the change itself.
          .permissionFrom(
              c -> c.isPossible() ? c.change().rules().permits(c.change()) : List.of(), null)
          .notAudited()
          .runsWhileSuspended()
          .variables((c, f) -> new DryRun(f.apply(c.change)))
          .sizeNotCounted();

  @Override
  public CommandKind kind() {
    return KIND;
  }

  /// The instance that would be changed; 0 if the change is of another kind.
  public long processInstanceKey() {
    return change instanceof ModificationCommand c ? c.processInstanceKey() : 0;
  }

  /// Whether this kind of change supports dry runs. Not every turn can be rolled back.
  public boolean isPossible() {
    return change instanceof ModificationCommand;
  }
}
