package io.skep.port.in;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteInstanceNote;
import io.skep.port.out.Reply;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/// Changes the notes of a process instance, whether it runs or has ended.
///
/// The stages complete with the reply to the command: the note's key, or why nothing was changed.
/// They fail like those of [io.skep.port.in.query.Queries] if an ended instance cannot be read.
public interface InstanceNotes {

  /// Adds a note to a running or ended instance.
  ///
  /// @param asCaller adds the caller's name, tenants and permissions to a command
  CompletionStage<Reply> add(
      AddInstanceNote note, TenantScope scope, UnaryOperator<Command> asCaller);

  /// Deletes a note.
  ///
  /// @param asCaller as for [#add]
  CompletionStage<Reply> delete(
      DeleteInstanceNote note, TenantScope scope, UnaryOperator<Command> asCaller);
}
