package io.skep.cli.note;

import io.skep.api.Search;
import io.skep.api.model.Note;
import io.skep.api.model.NotePage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.function.UnaryOperator;

/// Reads and formats notes.
public final class NoteTable {
  /// A page of this size has all notes of an instance.
  static final int ALL = 1_000;

  private NoteTable() {}

  /// Returns the notes of an instance, oldest first.
  public static List<Note> read(long instanceKey, Server server) {
    return new Search("notes")
        .where("processInstanceKey", instanceKey)
        .limit(ALL)
        .ask(server, NotePage::new)
        .items();
  }

  /// A table with one row for each note.
  ///
  /// @param label gives the text for an element ID
  public static Table of(List<Note> notes, UnaryOperator<String> label) {
    var table = new Table("NOTE", "ADDED", "AUTHOR", "ON", "TEXT");
    for (Note note : notes)
      table.wholeRow(
          note.noteKey(),
          Output.time(note.creationTime()),
          note.author(),
          subject(note, label),
          note.text());
    return table;
  }

  private static String subject(Note note, UnaryOperator<String> label) {
    return switch (note.type()) {
      case "PROCESS_INSTANCE" -> "instance";
      case "INCIDENT" -> "incident at " + label.apply(note.elementId());
      case "USER_TASK" -> "task " + label.apply(note.elementId());
      default -> Output.words(note.type());
    };
  }
}
