package io.skep.adapter.history.search;

import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.view.Entity;
import io.skep.domain.view.value.JobState;
import io.skep.domain.view.value.TaskImplementation;
import io.skep.domain.view.value.UserTaskState;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The SQL view of all human tasks: user tasks, and jobs whose headers describe one.
///
/// A model may give any job such headers, with any text. A header that cannot be parsed counts as
/// absent.
final class TaskRows {
  /// The condition for jobs that are tasks.
  static final String IS_TASK = "type = '" + UserJobTask.JOB_TYPE + "'";

  private static final String OF_USER_TASKS =
      "SELECT id, place, state, assignee, candidateGroups, candidateUsers, priority, creationDate,"
          + " completionDate, followUpDate, dueDate, externalFormReference, formKey, customHeaders,"
          + " elementInstanceKey, processInstanceKey, "
          + TaskImplementation.USER_TASK.number()
          + " AS implementation, assignmentDate, overdueDate FROM user_task";

  private TaskRows() {}

  /// The statement behind the view, with the columns of [Entity#TASK].
  static String select() {
    String form = header("formKey");
    String isKey = "%1$s GLOB '[1-9]*' AND %1$s NOT GLOB '*[^0-9]*'".formatted(form);
    String ofJobs =
        String.join(
            ", ",
            "id",
            "place",
            number(state()),
            text("nullif(%s, '')".formatted(header("assignee"))),
            text(names("candidateGroups")),
            text(names("candidateUsers")),
            number(String.valueOf(UserTaskDetails.USUAL_PRIORITY)),
            "creationTime",
            "endTime",
            number(date("followUpDate")),
            number(date("dueDate")),
            text("CASE WHEN NOT (%s) THEN nullif(%s, '') END".formatted(isKey, form)),
            number("CASE WHEN %s THEN %s END".formatted(isKey, form)),
            text(otherHeaders()),
            "elementInstanceKey",
            "processInstanceKey",
            String.valueOf(TaskImplementation.JOB.number()),
            number(
                "CASE WHEN %s <> '' THEN coalesce(assignmentTime, creationTime) END"
                    .formatted(header("assignee"))),
            number("NULL"));
    return OF_USER_TASKS + " UNION ALL SELECT " + ofJobs + " FROM job WHERE " + IS_TASK;
  }

  private static String number(String value) {
    return "CAST(" + value + " AS INTEGER)";
  }

  private static String text(String value) {
    return "CAST(" + value + " AS TEXT)";
  }

  private static String state() {
    return "CASE WHEN endTime IS NULL THEN %d WHEN state = %d THEN %d ELSE %d END"
        .formatted(
            UserTaskState.CREATED.number(),
            JobState.COMPLETED.number(),
            UserTaskState.COMPLETED.number(),
            UserTaskState.CANCELED.number());
  }

  private static String path(String header) {
    return "'$.\"io.camunda.zeebe:" + header + "\"'";
  }

  private static String header(String name) {
    return "json_extract(customHeaders, " + path(name) + ")";
  }

  /// A list of texts, which the header has as JSON.
  private static String names(String name) {
    return ("CASE WHEN NOT json_valid(%1$s) THEN NULL WHEN json_type(%1$s) = 'array'"
            + " AND NOT EXISTS(SELECT 1 FROM json_each(%1$s) e WHERE e.type <> 'text')"
            + " THEN json(%1$s) END")
        .formatted(header(name));
  }

  /// Converts a date header to epoch milliseconds. A zone name may follow the offset. The pattern
  /// excludes numbers and `now`, which SQLite would also accept as a time.
  private static String date(String name) {
    return ("CASE WHEN %1$s GLOB '????-??-??T*' THEN round(1000 *"
            + " unixepoch(substr(%1$s, 1, instr(%1$s || '[', '[') - 1), 'subsec')) END")
        .formatted(header(name));
  }

  private static String otherHeaders() {
    return Stream.of(
            "assignee", "candidateGroups", "candidateUsers", "dueDate", "followUpDate", "formKey")
        .map(TaskRows::path)
        .collect(Collectors.joining(", ", "json_remove(customHeaders, ", ")"));
  }
}
