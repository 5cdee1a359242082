package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.List;

/// What a user task is about, as the property [#PROPERTY] of its element describes it.
///
/// @param text one line of at most [#MAX_CHARS] characters; empty if there is none
/// @param error why the text is missing or out of date; empty if it is neither
/// @param variables the names that the evaluation read, and those from which they are mapped. If
///   one of them is masked for a caller, so are the text and the error
public record TaskSummary(String text, String error, List<String> variables) {
  /// The name of the `zeebe:property`.
  public static final String PROPERTY = "skep.summary";

  /// The maximum length of a text, in code points.
  public static final int MAX_CHARS = 200;

  /// The summary of a task whose element defines none.
  public static final TaskSummary NONE = new TaskSummary("", "", List.of());

  private static final RecordForm<TaskSummary> FORM = RecordForm.of(TaskSummary.class);

  /// Reads the result of [#toBytes].
  public static TaskSummary of(byte[] bytes) {
    return FORM.read(new StateReader(bytes));
  }

  /// The form in which an element instance stores it.
  public byte[] toBytes() {
    return FORM.toBytes(this);
  }
}
