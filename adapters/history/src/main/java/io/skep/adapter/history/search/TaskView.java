package io.skep.adapter.history.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.JobState;
import io.skep.domain.view.value.TaskImplementation;
import io.skep.domain.view.value.UserTaskState;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// All human tasks: user tasks, and jobs whose headers describe one. A model may give any job such
/// headers, with any text. A header that cannot be parsed counts as absent.
final class TaskView {
  private static final Table TASKS = Table.of(Entity.TASK);
  private static final Table JOBS = Table.of(Entity.JOB);
  private static final int END = JOBS.column(JobFields.END_TIME);
  private static final int STATE = JOBS.column(JobFields.STATE);
  private static final int HEADERS = JOBS.column(JobFields.CUSTOM_HEADERS);
  private static final int CREATED = JOBS.column(JobFields.CREATION_TIME);
  private static final int ASSIGNED = JOBS.column(JobFields.ASSIGNMENT_TIME);
  private static final String PREFIX = "io.camunda.zeebe:";
  private static final Pattern KEY = Pattern.compile("[1-9][0-9]*");

  /// The headers that become fields of the task.
  private static final Set<String> OWN_HEADERS =
      Set.of("assignee", "candidateGroups", "candidateUsers", "dueDate", "followUpDate", "formKey");

  /// The job's column for each column of its task that has one.
  private static final Map<String, String> OF_JOB =
      Map.of(
          Table.PLACE,
          Table.PLACE,
          TaskFields.CREATION_DATE.name(),
          JobFields.CREATION_TIME.name(),
          TaskFields.COMPLETION_DATE.name(),
          JobFields.END_TIME.name(),
          TaskFields.ELEMENT_INSTANCE_KEY.name(),
          JobFields.ELEMENT_INSTANCE_KEY.name(),
          TaskFields.PROCESS_INSTANCE_KEY.name(),
          JobFields.PROCESS_INSTANCE_KEY.name());

  private TaskView() {}

  static List<Views.Source> sources() {
    Row ofTasks = Row.of(TASKS, 0).set(TaskFields.IMPLEMENTATION, TaskImplementation.USER_TASK);
    Row ofJobs =
        Row.of(TASKS, 0)
            .set(TaskFields.IMPLEMENTATION, TaskImplementation.JOB)
            .set(TaskFields.PRIORITY, UserTaskDetails.USUAL_PRIORITY);
    return List.of(
        new Views.Source(
            Entity.USER_TASK,
            Condition.ALWAYS,
            Views.columns(Entity.TASK, Entity.USER_TASK, name -> name),
            ofTasks,
            true,
            (source, task, _, items) -> items.accept(new Views.Derived(source, task, ofTasks))),
        new Views.Source(
            Entity.JOB,
            JobFields.TYPE.equalTo(UserJobTask.JOB_TYPE),
            Views.columns(Entity.TASK, Entity.JOB, name -> OF_JOB.getOrDefault(name, "")),
            ofJobs,
            true,
            (source, job, _, items) ->
                items.accept(new Views.Derived(source, job, describe(job, Row.copyOf(ofJobs))))));
  }

  private static Row describe(Item job, Row task) {
    if (!job.has(END)) task.set(TaskFields.STATE, UserTaskState.CREATED);
    else
      task.set(
          TaskFields.STATE,
          job.number(STATE) == JobState.COMPLETED.number()
              ? UserTaskState.COMPLETED
              : UserTaskState.CANCELED);
    String json = job.text(HEADERS);
    if (json == null) return task;
    JsonObject headers = JsonObject.ofCanonical(json.getBytes(UTF_8));
    String assignee = header(headers, "assignee");
    if (!assignee.isEmpty()) {
      task.set(TaskFields.ASSIGNEE, assignee);
      int since = job.has(ASSIGNED) ? ASSIGNED : CREATED;
      if (job.has(since)) task.set(TaskFields.ASSIGNMENT_DATE, job.number(since));
    }
    task.set(TaskFields.CANDIDATE_GROUPS, names(header(headers, "candidateGroups")));
    task.set(TaskFields.CANDIDATE_USERS, names(header(headers, "candidateUsers")));
    setDate(task, TaskFields.DUE_DATE, header(headers, "dueDate"));
    setDate(task, TaskFields.FOLLOW_UP_DATE, header(headers, "followUpDate"));
    String form = header(headers, "formKey");
    if (KEY.matcher(form).matches()) task.set(TaskFields.FORM_KEY, keyOf(form));
    else if (!form.isEmpty()) task.set(TaskFields.EXTERNAL_FORM_REFERENCE, form);
    return task.setLater(TaskFields.CUSTOM_HEADERS, () -> others(headers));
  }

  /// Returns an empty text for a missing header.
  private static String header(JsonObject headers, String name) {
    int index = headers.indexOf(PREFIX + name);
    return index < 0 || headers.value(index)[0] != '"' ? "" : Json.unquote(headers.value(index));
  }

  private static String others(JsonObject headers) {
    var others = new JsonObject.Builder();
    for (int i = 0; i < headers.size(); i++) {
      String name = headers.name(i);
      if (!name.startsWith(PREFIX) || !OWN_HEADERS.contains(name.substring(PREFIX.length())))
        others.append(name, headers, i);
    }
    return others.build().toString();
  }

  private static long keyOf(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException _) {
      return Long.MAX_VALUE;
    }
  }

  /// A list of texts, which the header has as JSON.
  private static List<String> names(String json) {
    if (!json.stripLeading().startsWith("[")) return List.of();
    try {
      JsonObject parsed = JsonObject.parse(("{\"names\":" + json + "}").getBytes(UTF_8));
      List<String> names = parsed.size() == 1 ? JsonArray.texts(parsed.value(0)) : null;
      return names == null ? List.of() : names;
    } catch (JsonSyntaxException _) {
      return List.of();
    }
  }

  /// A zone name may follow the offset. A time without an offset is in UTC.
  private static void setDate(Row task, TypedField<Long> field, String text) {
    if (text.isEmpty()) return;
    try {
      TemporalAccessor time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(
              text.replaceFirst("\\[.*", ""), OffsetDateTime::from, LocalDateTime::from);
      Instant instant =
          time instanceof LocalDateTime local
              ? local.toInstant(ZoneOffset.UTC)
              : Instant.from(time);
      task.set(field, instant.toEpochMilli());
    } catch (DateTimeException | ArithmeticException _) {
      // The header is no date.
    }
  }
}
