package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;

/// All open user tasks, by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class UserTaskTable {
  private final PartTable<UserTask> rows;
  private final PartTable<TaskDraft> drafts;

  public UserTaskTable(ElementInstanceTable elements) {
    rows =
        new PartTable<>(
            PartKind.USER_TASK,
            elements,
            (key, holder) -> new UserTask(key, holder, UserTaskDetails.UNREAD, 0));
    drafts = new PartTable<>(PartKind.TASK_DRAFT, elements, TaskDraft::new);
  }

  /// The draft with this draft key, or `null` if there is none.
  public TaskDraft draft(long key) {
    return drafts.get(key);
  }

  /// The task, or `null` if there is none.
  public UserTask get(long key) {
    return rows.get(key);
  }

  public int size() {
    return rows.size();
  }

  public void apply(UserTaskEvent event) {
    switch (event.step()) {
      case CREATING ->
          rows.begin(
              new UserTask(event.key(), event.place(), event.details(), event.createdAtMs()));
      case CREATED, ASSIGNED, UPDATED -> {
        UserTask task = rows.edit(event.key());
        task.details = event.details();
        task.waiting = null;
      }
      case COMPLETED, CANCELED -> rows.end(event.key());
      case ASSIGNMENT_DENIED, UPDATE_DENIED, COMPLETION_DENIED ->
          rows.edit(event.key()).waiting = null;
      case ASSIGNING, UPDATING, COMPLETING, CANCELING, CORRECTED -> {}
    }
  }

  public void apply(TaskDraftSaved event) {
    if (event.variables().isEmpty()) {
      drafts.end(event.key());
      return;
    }
    if (drafts.get(event.key()) == null) drafts.begin(new TaskDraft(event.key(), event.place()));
    drafts.edit(event.key()).variables = event.variables();
  }

  public void apply(UserTaskWaiting event) {
    rows.edit(event.key()).waiting = event.transition();
  }
}
