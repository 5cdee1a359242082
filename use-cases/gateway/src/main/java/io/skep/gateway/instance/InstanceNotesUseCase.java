package io.skep.gateway.instance;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.history.EndedNoteCommand.AddEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.DeleteEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.EndedInstance;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteInstanceNote;
import io.skep.domain.engine.process.instance.note.Notes;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.note.NoteFields;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.InstanceNotes;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/// Sends a change to the running instance first. If there is none, only the history knows the
/// instance, so this checks what the engine cannot: tenant, number of notes, and the effect.
final class InstanceNotesUseCase implements InstanceNotes {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway commands;
  private final Queries queries;
  private final Membership membership;

  @Inject
  InstanceNotesUseCase(CommandGateway commands, Queries queries, Membership membership) {
    this.commands = commands;
    this.queries = queries;
    this.membership = membership;
  }

  @Override
  public CompletionStage<Reply> add(
      AddInstanceNote note, TenantScope scope, UnaryOperator<Command> asCaller) {
    long key = note.processInstanceKey();
    return change(
        asCaller.apply(note),
        key,
        scope,
        (instance, noteKeys) ->
            noteKeys.size() >= Notes.MAX_NOTES
                ? reply(Notes.tooMany(key))
                : confirmed(
                    asCaller.apply(new AddEndedNote(instance, note.text(), note.author())),
                    key,
                    scope,
                    true));
  }

  @Override
  public CompletionStage<Reply> delete(
      DeleteInstanceNote note, TenantScope scope, UnaryOperator<Command> asCaller) {
    long key = note.processInstanceKey();
    return change(
        asCaller.apply(note),
        key,
        scope,
        (instance, noteKeys) ->
            noteKeys.contains(note.noteKey())
                ? confirmed(
                    asCaller.apply(new DeleteEndedNote(instance, note.noteKey())),
                    key,
                    scope,
                    false)
                : reply(Notes.unknown(note.noteKey(), "process instance", key)));
  }

  /// @param ifEnded gets the instance and the keys of its notes
  private CompletionStage<Reply> change(
      Command ifRunning,
      long key,
      TenantScope scope,
      BiFunction<EndedInstance, List<Long>, CompletionStage<Reply>> ifEnded) {
    return commands
        .ask(ifRunning, CONFIGURED_TIMEOUT)
        .thenCompose(
            reply -> {
              if (!(reply instanceof Reply.Answered(Rejection rejection))
                  || rejection.reason() != Rejection.Reason.NOT_FOUND) return completedStage(reply);
              Condition hasEnded =
                  Condition.all(
                      ProcessInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key),
                      ProcessInstanceFields.END_DATE.exists(true));
              return queries
                  .all(
                      PermissionBypass.toFindTarget(scope),
                      Entity.PROCESS_INSTANCE,
                      hasEnded,
                      false)
                  .thenCompose(
                      found ->
                          found.isEmpty()
                              ? completedStage(reply)
                              : changeEnded(found.getFirst(), scope, ifEnded));
            });
  }

  private CompletionStage<Reply> changeEnded(
      Hit found,
      TenantScope scope,
      BiFunction<EndedInstance, List<Long>, CompletionStage<Reply>> change) {
    var instance =
        new EndedInstance(
            found.id(),
            membership.topology().historyOf(found.id()),
            requireNonNull(ProcessInstanceFields.TENANT_ID.of(found)),
            requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_ID.of(found)));
    if (!scope.grants().reach(CommandPermits.UPDATE_INSTANCE).has(instance.bpmnProcessId()))
      throw new ReadForbiddenException(
          List.of(CommandPermits.UPDATE_INSTANCE),
          "process instance with key '%d'".formatted(instance.key()));

    return noteKeys(instance.key(), scope).thenCompose(keys -> change.apply(instance, keys));
  }

  /// The history ignores the command if the instance has left the broker's files.
  private CompletionStage<Reply> confirmed(
      Command command, long instanceKey, TenantScope scope, boolean isAddition) {
    return commands
        .ask(command, CONFIGURED_TIMEOUT)
        .thenCompose(
            reply ->
                reply instanceof Reply.Answered(Answer.Done done)
                    ? noteKeys(instanceKey, scope)
                        .thenApply(
                            keys ->
                                keys.contains(done.key()) == isAddition ? reply : gone(instanceKey))
                        .exceptionally(_ -> unconfirmed())
                    : completedStage(reply));
  }

  private CompletionStage<List<Long>> noteKeys(long instanceKey, TenantScope scope) {
    Condition ofInstance = NoteFields.PROCESS_INSTANCE_KEY.equalTo(instanceKey);
    return queries
        .all(PermissionBypass.toFindTarget(scope), Entity.NOTE, ofInstance, false)
        .thenApply(notes -> notes.stream().map(Hit::id).toList());
  }

  private static Reply gone(long instanceKey) {
    return new Reply.Answered(
        new Rejection(
            Rejection.Reason.INVALID_STATE,
            "Process instance '%d' has been archived to PostgreSQL or removed, so its notes were not changed."
                .formatted(instanceKey)));
  }

  /// Not a refusal after which clients repeat the request by themselves.
  private static Reply unconfirmed() {
    return new Reply.Refused(
        Reply.Reason.TIMEOUT,
        "The change was sent, but the notes could not be read afterwards. List them before you repeat it.",
        -1);
  }

  private static CompletionStage<Reply> reply(Rejection rejection) {
    return completedStage(new Reply.Answered(rejection));
  }
}
