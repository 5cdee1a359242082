package io.skep.domain.engine.admin.history;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.instance.note.Notes;

/// Changes the notes of an ended process instance. The engine has forgotten the instance, so a
/// gateway describes it from the history, and only the history changes. The answer has the note's
/// key.
public sealed interface EndedNoteCommand extends Command {
  EndedInstance instance();

  /// An ended instance, as the history describes it.
  ///
  /// @param partitionId of the partition whose history has the instance
  record EndedInstance(long key, int partitionId, String tenantId, String bpmnProcessId) {}

  /// Adds a note.
  ///
  /// @param author counts only if the sender has no name
  record AddEndedNote(EndedInstance instance, String text, String author)
      implements EndedNoteCommand {
    private static final CommandKind KIND = audited("note added");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a note.
  ///
  /// @param noteKey the gateway has found it among the notes of the instance
  record DeleteEndedNote(EndedInstance instance, long noteKey) implements EndedNoteCommand {
    private static final CommandKind KIND = audited("note deleted");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  private static CommandKind audited(String description) {
    return CommandKind.<EndedNoteCommand>to(
            null, null, c -> new Destination.Fixed(c.instance().partitionId()))
        .permission(CommandPermits.UPDATE_INSTANCE, c -> c.instance().bpmnProcessId())
        .audited(
            c ->
                Act.on(Subject.PROCESS_INSTANCE, Verb.UPDATE, c.instance().key())
                    .described(description),
            c -> new Context.OfSetting(c.instance().tenantId(), c.instance().bpmnProcessId()))
        .runsWhileSuspended()
        .sizeNotCounted()
        .byPeople();
  }

  /// Appends the event that the history acts on.
  static void process(EndedNoteCommand command, Turn turn) {
    EndedInstance instance = command.instance();
    if (!turn.sender().sees(instance.tenantId())) {
      turn.reject(Notes.noInstance(instance.key()));
      return;
    }
    HistoryEvent.EndedNoteChanged event =
        switch (command) {
          case AddEndedNote(_, String text, String author) -> {
            Note note = Notes.create(Note.Kind.INSTANCE, null, text, author, turn);
            yield new HistoryEvent.EndedNoteChanged(note.key(), instance, note);
          }
          case DeleteEndedNote(_, long noteKey) ->
              new HistoryEvent.EndedNoteChanged(noteKey, instance, null);
        };
    turn.append(event);
    turn.answer(new Answer.Done(event.key()));
  }
}
