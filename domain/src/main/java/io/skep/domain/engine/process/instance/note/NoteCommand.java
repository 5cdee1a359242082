package io.skep.domain.engine.process.instance.note;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.usertask.TaskPermissions;

/// Adds and deletes the notes of a running process instance. The answer has the note's key. The
/// author of a note is the command's sender, or its `author` if the sender has no name.
public sealed interface NoteCommand extends Command {

  record AddInstanceNote(long processInstanceKey, String text, String author)
      implements NoteCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, AddInstanceNote::processInstanceKey)
            .permissionOnInstance(CommandPermits.UPDATE_INSTANCE)
            .audited(
                c -> auditEntry(Subject.PROCESS_INSTANCE, c.processInstanceKey(), "note added"))
            .runsWhileSuspended()
            .size(Adds.OTHER_STATE, _ -> 0)
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Adds a note to an unresolved incident.
  record AddIncidentNote(long incidentKey, String text, String author) implements NoteCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, AddIncidentNote::incidentKey)
            .permissionOnPart(CommandPermits.UPDATE_INSTANCE, PartKind.INCIDENT)
            .audited(c -> auditEntry(Subject.INCIDENT, c.incidentKey(), "note added"))
            .runsWhileSuspended()
            .size(Adds.OTHER_STATE, _ -> 0)
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Adds a note to an open user task, or to the job of a job-based one.
  record AddTaskNote(long userTaskKey, String text, String author) implements NoteCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, AddTaskNote::userTaskKey)
            .permission(
                TaskAction.COMPLETE.permits(),
                (gate, c) -> TaskPermissions.checkWork(gate, c.userTaskKey()))
            .audited(c -> auditEntry(Subject.USER_TASK, c.userTaskKey(), "note added"))
            .runsWhileSuspended()
            .size(Adds.OTHER_STATE, _ -> 0)
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes any note of an instance, including those of its incidents and tasks.
  record DeleteInstanceNote(long processInstanceKey, long noteKey) implements NoteCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, DeleteInstanceNote::processInstanceKey)
            .permissionOnInstance(CommandPermits.UPDATE_INSTANCE)
            .audited(
                c -> auditEntry(Subject.PROCESS_INSTANCE, c.processInstanceKey(), "note deleted"))
            .runsWhileSuspended()
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a note of an open task. A sender with a name can delete only their own notes.
  record DeleteTaskNote(long userTaskKey, long noteKey) implements NoteCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, DeleteTaskNote::userTaskKey)
            .permission(
                TaskAction.COMPLETE.permits(),
                (gate, c) -> TaskPermissions.checkWork(gate, c.userTaskKey()))
            .audited(c -> auditEntry(Subject.USER_TASK, c.userTaskKey(), "note deleted"))
            .runsWhileSuspended()
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  private static Act auditEntry(Subject subject, long key, String description) {
    return Act.on(subject, Verb.UPDATE, key).described(description);
  }
}
