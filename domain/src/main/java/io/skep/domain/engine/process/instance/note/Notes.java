package io.skep.domain.engine.process.instance.note;

import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static io.skep.domain.engine.Rejection.Reason.NOT_FOUND;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.instance.note.Note.Kind;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddIncidentNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddTaskNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteTaskNote;
import io.skep.domain.engine.process.instance.note.NoteEvent.NoteAdded;
import io.skep.domain.engine.process.instance.note.NoteEvent.NoteDeleted;
import io.skep.domain.engine.process.usertask.UserTasks;
import org.jspecify.annotations.Nullable;

/// Handles the commands for notes. A process instance stores all notes of its incidents and tasks,
/// so they outlive those. When the instance ends, only the history keeps them.
public final class Notes {
  /// The most notes of a process instance, which is stored as one record. The reason for a
  /// cancellation is accepted beyond that. Changing it needs a logic version.
  public static final int MAX_NOTES = 100;

  private Notes() {}

  public static void process(NoteCommand command, Turn turn) {
    switch (command) {
      case AddInstanceNote(long key, String text, String author) -> {
        ElementInstance instance = instanceOrReject(key, turn);
        if (instance != null) add(instance, Kind.INSTANCE, null, text, author, turn);
      }
      case AddIncidentNote(long key, String text, String author) -> {
        Part incident = incidentOrReject(key, turn);
        if (incident != null)
          add(instanceOf(incident, turn), Kind.INCIDENT, incident, text, author, turn);
      }
      case AddTaskNote(long key, String text, String author) -> {
        Part task = taskOrReject(key, turn);
        if (task != null) add(instanceOf(task, turn), Kind.TASK, task, text, author, turn);
      }
      case DeleteInstanceNote(long key, long noteKey) -> deleteOfInstance(key, noteKey, turn);
      case DeleteTaskNote(long key, long noteKey) -> deleteOfTask(key, noteKey, turn);
    }
  }

  /// Records why the turn's sender cancels an instance.
  public static void addCancellationReason(ElementInstance instance, String reason, Turn turn) {
    append(instance, Kind.CANCELLATION, null, reason, "", turn);
  }

  private static void add(
      ElementInstance instance,
      Kind kind,
      @Nullable Part target,
      String text,
      String author,
      Turn turn) {
    if (instance.notes().size() >= MAX_NOTES) {
      turn.reject(tooMany(instance.key()));
      return;
    }
    turn.answer(new Answer.Done(append(instance, kind, target, text, author, turn)));
  }

  private static long append(
      ElementInstance instance,
      Kind kind,
      @Nullable Part target,
      String text,
      String author,
      Turn turn) {
    Note note = create(kind, target, text, author, turn);
    turn.append(new NoteAdded(instance.place(), note));
    return note.key();
  }

  /// A note by the turn's sender, with a new key.
  ///
  /// @param author counts only if the sender has no name
  public static Note create(
      Kind kind, @Nullable Part target, String text, String author, Turn turn) {
    String sender = turn.sender().username();
    return new Note(
        turn.nextKey(),
        kind,
        text,
        sender.isEmpty() ? author : sender,
        turn.machineMs(),
        target == null ? 0 : target.key(),
        target == null ? 0 : target.elementInstanceKey(),
        target == null ? "" : target.place().element().id());
  }

  private static void deleteOfInstance(long key, long noteKey, Turn turn) {
    ElementInstance instance = instanceOrReject(key, turn);
    if (instance == null) return;
    Note note = find(instance, noteKey);
    if (note == null) turn.reject(unknown(noteKey, "process instance", key));
    else delete(instance, note, turn);
  }

  private static void deleteOfTask(long key, long noteKey, Turn turn) {
    Part task = taskOrReject(key, turn);
    if (task == null) return;
    ElementInstance instance = instanceOf(task, turn);
    Note note = find(instance, noteKey);
    String sender = turn.sender().username();
    // A migration can give the task another key, but not another element instance.
    if (note == null
        || note.kind() != Kind.TASK
        || note.elementInstanceKey() != task.elementInstanceKey()) {
      turn.reject(unknown(noteKey, "task", key));
    } else if (!sender.isEmpty() && !sender.equals(note.author())) {
      turn.reject(
          INVALID_STATE,
          "Expected to delete a note that '%s' has written, but note '%d' has another author. An operator can delete it from the process instance"
              .formatted(sender, noteKey));
    } else {
      delete(instance, note, turn);
    }
  }

  private static void delete(ElementInstance instance, Note note, Turn turn) {
    turn.append(new NoteDeleted(instance.place(), note));
    turn.answer(new Answer.Done(note.key()));
  }

  private static @Nullable Note find(ElementInstance instance, long noteKey) {
    return instance.notes().stream().filter(note -> note.key() == noteKey).findFirst().orElse(null);
  }

  /// The rejection of a note beyond [#MAX_NOTES].
  public static Rejection tooMany(long instanceKey) {
    return new Rejection(
        INVALID_STATE,
        "Expected at most %d notes in process instance '%d', including those of its incidents and tasks, but there would be more. Delete a note first"
            .formatted(MAX_NOTES, instanceKey));
  }

  /// The rejection for an instance that does not exist, or belongs to another tenant.
  public static Rejection noInstance(long key) {
    return new Rejection(
        NOT_FOUND, "Expected a process instance with key '%d', but there is none".formatted(key));
  }

  /// The rejection for a note that its `owner`, such as a task, does not have.
  public static Rejection unknown(long noteKey, String owner, long ownerKey) {
    return new Rejection(
        NOT_FOUND,
        "Expected a note with key '%d' in %s '%d', but there is none"
            .formatted(noteKey, owner, ownerKey));
  }

  private static ElementInstance instanceOf(Part part, Turn turn) {
    return turn.state().elements().get(part.place().processInstanceKey());
  }

  private static @Nullable ElementInstance instanceOrReject(long key, Turn turn) {
    ElementInstance instance = turn.sender().visible(turn.state().elements().get(key));
    if (instance != null && instance.scopeKey() == 0) return instance;
    turn.reject(noInstance(key));
    return null;
  }

  private static @Nullable Part incidentOrReject(long key, Turn turn) {
    Part incident = turn.sender().visible(turn.state().incidents().get(key));
    if (incident == null)
      turn.reject(
          NOT_FOUND,
          "Expected an unresolved incident with key '%d', but there is none. If it was resolved, add the note to its process instance"
              .formatted(key));
    return incident;
  }

  private static @Nullable Part taskOrReject(long key, Turn turn) {
    Part task = UserTasks.visibleTask(key, turn);
    if (task == null)
      turn.reject(
          NOT_FOUND,
          "Expected an open task with key '%d', but there is none. The notes of an ended task cannot be changed through the task"
              .formatted(key));
    return task;
  }
}
