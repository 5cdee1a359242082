package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent.Step;
import io.skep.domain.view.Entity;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.UserTaskState;
import java.time.DateTimeException;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/// Indexes user tasks, ended ones too.
record UserTaskItems(Batch batch, ElementDictionary places, StoredItems stored) {

  void apply(UserTaskEvent event, long timeMs) {
    boolean isOlder = timeMs == Row.UNKNOWN_TIME || UserTaskEvent.IMPORT.equals(event.action());
    boolean isCreating = event.step() == Step.CREATING;
    if (!isCreating && stored.isUnsurveyed(Entity.USER_TASK, event.key()))
      begin(event, event.createdAtMs());
    Row row =
        isCreating
            ? begin(event, isOlder ? event.createdAtMs() : timeMs)
            : batch.change(Entity.USER_TASK, event.key());
    UserTaskState state = UserTaskState.after(event.step());
    if (state != null) row.set(UserTaskFields.STATE, state);
    if (event.step() == Step.COMPLETED || event.step() == Step.CANCELED)
      row.set(UserTaskFields.COMPLETION_DATE, timeMs);
    set(event.details(), row);
    if (state == UserTaskState.CREATED && !isOlder) noteChanges(event, timeMs, row);
  }

  /// Keeps the times of the changes that notifications report, once no listener can deny them.
  private static void noteChanges(UserTaskEvent event, long timeMs, Row row) {
    if (event.step() == Step.CREATED || event.changed().contains("dueDate")) {
      Long dueMs = epochMs(event.details().dueDate());
      setDate(row, UserTaskFields.OVERDUE_DATE, dueMs == null ? null : Math.max(dueMs, timeMs));
    }
    if (!event.changed().contains("assignee")) return;
    if (event.details().assignee().isEmpty() || isClaim(event))
      row.clear(UserTaskFields.ASSIGNMENT_DATE);
    else row.set(UserTaskFields.ASSIGNMENT_DATE, timeMs);
  }

  /// Whether users have assigned a task to themselves. Without a known caller, the action decides.
  private static boolean isClaim(UserTaskEvent event) {
    return event.username().isEmpty()
        ? event.action().equals("claim")
        : event.username().equals(event.details().assignee());
  }

  private Row begin(UserTaskEvent event, long timeMs) {
    Row row =
        batch
            .begin(Entity.USER_TASK, event.key())
            .setPlace(places.of(event.place()))
            .setTime(UserTaskFields.CREATION_DATE, timeMs)
            .set(UserTaskFields.ELEMENT_INSTANCE_KEY, event.place().key())
            .set(UserTaskFields.PROCESS_INSTANCE_KEY, event.place().processInstanceKey());
    if (event.place().element() instanceof NativeUserTask task && !task.headers().isEmpty())
      row.set(UserTaskFields.CUSTOM_HEADERS, task.headers().toString());
    return row;
  }

  private static void set(UserTaskDetails details, Row row) {
    row.set(UserTaskFields.ASSIGNEE, orNull(details.assignee()))
        .set(UserTaskFields.CANDIDATE_GROUPS, details.candidateGroups())
        .set(UserTaskFields.CANDIDATE_USERS, details.candidateUsers())
        .set(UserTaskFields.PRIORITY, details.priority())
        .set(UserTaskFields.EXTERNAL_FORM_REFERENCE, orNull(details.externalForm()));
    setDate(row, UserTaskFields.FOLLOW_UP_DATE, epochMs(details.followUpDate()));
    setDate(row, UserTaskFields.DUE_DATE, epochMs(details.dueDate()));
    if (details.formKey() > 0) row.set(UserTaskFields.FORM_KEY, details.formKey());
    else row.clear(UserTaskFields.FORM_KEY);
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static void setDate(Row row, TypedField<Long> column, @Nullable Long ms) {
    if (ms == null) row.clear(column);
    else row.set(column, ms.longValue());
  }

  private static @Nullable Long epochMs(String date) {
    try {
      return date.isEmpty() ? null : ZonedDateTime.parse(date).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      // The engine also accepts dates that cannot be converted to epoch milliseconds.
      return null;
    }
  }
}
