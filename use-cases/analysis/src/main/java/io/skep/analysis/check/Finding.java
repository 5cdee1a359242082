package io.skep.analysis.check;

import java.util.List;

/// An error, a warning or a note about a file.
///
/// @param file the name of the resource; empty if the finding is about all files together
/// @param line from 1; 0 if it is not known
/// @param processId empty if it is not known
/// @param elementId empty if the finding is not about one element
/// @param path the steps of a run that leads to the fault; empty for findings that need no run
/// @param isNote whether correct models have it too, so that it does not count as a warning
/// @param namesItsPlace whether the message begins with a table, row or column, which users do not
///   know by its ID
public record Finding(
    Rule rule,
    String file,
    int line,
    String processId,
    String elementId,
    String message,
    List<PathStep> path,
    boolean isNote,
    boolean namesItsPlace) {

  /// An error or a warning.
  public Finding(
      Rule rule,
      String file,
      int line,
      String processId,
      String elementId,
      String message,
      List<PathStep> path) {
    this(rule, file, line, processId, elementId, message, path, false, false);
  }

  /// `error`, `warning` or `note`.
  public String severity() {
    return isNote ? "note" : rule.severity();
  }

  /// The same finding, with a place such as `Table 'Discount', row 3` before its message.
  Finding at(String place) {
    return new Finding(
        rule, file, line, processId, elementId, place + ": " + message, path, isNote, true);
  }

  Finding asNote() {
    return new Finding(rule, file, line, processId, elementId, message, path, true, namesItsPlace);
  }
}
