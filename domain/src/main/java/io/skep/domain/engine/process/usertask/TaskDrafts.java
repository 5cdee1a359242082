package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.json.JsonObject;
import java.util.ArrayDeque;

/// Saves and deletes the drafts of user tasks, and limits their total size per process instance.
public final class TaskDrafts {
  /// The maximum JSON size of all drafts in a process instance. The limit exists because an
  /// instance is stored as one record.
  public static final int MAX_BYTES = 1024 * 1024;

  private TaskDrafts() {}

  /// Replaces the draft of a task.
  ///
  /// @param task a user task, or the job of one
  /// @return whether it is saved; otherwise this method has rejected the command
  static boolean save(Part task, JsonObject variables, Turn turn) {
    ElementInstance holder = turn.state().elements().get(task.elementInstanceKey());
    long key = holder.part(PartKind.TASK_DRAFT);
    int growth = (variables.isEmpty() ? 0 : variables.text().length) - bytesOf(holder, turn);
    long bytes = growth > 0 ? growth + bytesIn(holder.processInstanceKey(), turn) : 0;
    if (bytes > MAX_BYTES) {
      turn.reject(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected at most %d bytes in the drafts of process instance '%d', but there would be %d. Leave large values out of the draft"
              .formatted(MAX_BYTES, holder.processInstanceKey(), bytes));
      return false;
    }
    if (key != 0 || !variables.isEmpty())
      turn.append(new TaskDraftSaved(key == 0 ? turn.nextKey() : key, holder.place(), variables));
    return true;
  }

  /// Deletes a draft whose element instance ends.
  public static void end(long key, ElementInstance holder, Turn turn) {
    turn.append(new TaskDraftSaved(key, holder.place(), JsonObject.empty()));
  }

  private static int bytesOf(ElementInstance holder, Turn turn) {
    long key = holder.part(PartKind.TASK_DRAFT);
    return key == 0 ? 0 : turn.state().userTasks().draft(key).variables().text().length;
  }

  private static long bytesIn(long processInstanceKey, Turn turn) {
    ElementInstanceTable elements = turn.state().elements();
    long bytes = 0;
    var left = new ArrayDeque<ElementInstance>();
    left.add(elements.get(processInstanceKey));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      bytes += bytesOf(at, turn);
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(elements.get(key));
    }
    return bytes;
  }
}
