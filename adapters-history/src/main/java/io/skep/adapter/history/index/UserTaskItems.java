package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Places;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.element.task.NativeUserTask;
import io.skep.domain.engine.usertask.UserTaskDetails;
import io.skep.domain.engine.usertask.UserTaskEvent;
import io.skep.domain.engine.usertask.UserTaskEvent.Step;
import io.skep.domain.json.JsonArray;
import io.skep.domain.search.Entity;
import java.time.DateTimeException;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;

/// Tasks for people, also after they have ended.
final class UserTaskItems {
  /// The state that a task is in after a step; those that change none are left out.
  private static final Map<Step, Integer> STATES =
      Map.ofEntries(
          state(Step.CREATING, "CREATING"),
          state(Step.CREATED, "CREATED"),
          state(Step.ASSIGNING, "ASSIGNING"),
          state(Step.ASSIGNED, "CREATED"),
          state(Step.UPDATING, "UPDATING"),
          state(Step.UPDATED, "CREATED"),
          state(Step.COMPLETING, "COMPLETING"),
          state(Step.COMPLETED, "COMPLETED"),
          state(Step.CANCELING, "CANCELING"),
          state(Step.CANCELED, "CANCELED"),
          state(Step.ASSIGNMENT_DENIED, "CREATED"),
          state(Step.UPDATE_DENIED, "CREATED"),
          state(Step.COMPLETION_DENIED, "CREATED"));

  private static final int PLACE = column(Table.PLACE);
  private static final int STATE = column("state");
  private static final int ASSIGNEE = column("assignee");
  private static final int GROUPS = column("candidateGroups");
  private static final int USERS = column("candidateUsers");
  private static final int PRIORITY = column("priority");
  private static final int CREATION = column("creationDate");
  private static final int COMPLETION = column("completionDate");
  private static final int FOLLOW_UP = column("followUpDate");
  private static final int DUE = column("dueDate");
  private static final int EXTERNAL_FORM = column("externalFormReference");
  private static final int FORM = column("formKey");
  private static final int HEADERS = column("customHeaders");
  private static final int ELEMENT = column("elementInstanceKey");
  private static final int INSTANCE = column("processInstanceKey");

  private final Batch batch;
  private final Places places;

  UserTaskItems(Batch batch, Places places) {
    this.batch = batch;
    this.places = places;
  }

  private static int column(String name) {
    return Table.of(Entity.USER_TASK).column(name);
  }

  private static Map.Entry<Step, Integer> state(Step step, String state) {
    return Map.entry(step, Choice.of(Entity.USER_TASK, "state", state));
  }

  void apply(UserTaskEvent event, long timeMs) {
    Row row =
        event.step() == Step.CREATING
            ? begin(event, timeMs)
            : batch.change(Entity.USER_TASK, event.key());
    Integer state = STATES.get(event.step());
    if (state != null) row.set(STATE, state);
    if (event.step() == Step.COMPLETED || event.step() == Step.CANCELED)
      row.set(COMPLETION, timeMs);
    set(event.details(), row);
  }

  private Row begin(UserTaskEvent event, long timeMs) {
    Row row =
        batch
            .begin(Entity.USER_TASK, event.key())
            .set(PLACE, places.of(event.place()))
            .set(CREATION, timeMs)
            .set(ELEMENT, event.place().key())
            .set(INSTANCE, event.place().processInstanceKey());
    if (event.place().element() instanceof NativeUserTask task && !task.headers().isEmpty())
      row.set(HEADERS, task.headers().toString());
    return row;
  }

  private static void set(UserTaskDetails details, Row row) {
    row.set(ASSIGNEE, orNull(details.assignee()))
        .set(GROUPS, texts(details.candidateGroups()))
        .set(USERS, texts(details.candidateUsers()))
        .set(PRIORITY, details.priority())
        .set(EXTERNAL_FORM, orNull(details.externalForm()));
    setDate(row, FOLLOW_UP, details.followUpDate());
    setDate(row, DUE, details.dueDate());
    if (details.formKey() > 0) row.set(FORM, details.formKey());
    else row.clear(FORM);
  }

  private static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static String texts(List<String> texts) {
    return texts.isEmpty() ? null : new String(JsonArray.ofTexts(texts), UTF_8);
  }

  private static void setDate(Row row, int column, String date) {
    try {
      if (date.isEmpty()) row.clear(column);
      else row.set(column, ZonedDateTime.parse(date).toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException e) {
      // The engine takes what it cannot place in time, too.
      row.clear(column);
    }
  }
}
