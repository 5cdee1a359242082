package io.skep.adapter.rest.v1;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.Search;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.TaskImplementation;
import io.skep.domain.view.value.UserTaskState;
import io.skep.http.IsoTime;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.query.Worklist.Entry;
import io.skep.port.in.query.Worklist.Listing;
import io.skep.port.in.query.Worklist.Value;
import io.skep.port.in.query.Worklist.Wanted;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Writes Tasklist's objects: keys are texts, and what has no value is `null`.
final class TaskJson {
  private TaskJson() {}

  /// Clients refuse other words than these. A task whose listeners run is still open.
  static String state(UserTaskState state) {
    return switch (state) {
      case CREATING, CREATED, ASSIGNING, UPDATING, COMPLETING, CANCELING -> "CREATED";
      case COMPLETED, CANCELED, FAILED -> state.name();
    };
  }

  static String implementation(TaskImplementation implementation) {
    return implementation == TaskImplementation.JOB ? "JOB_WORKER" : "ZEEBE_USER_TASK";
  }

  static Response one(Entry entry) {
    return Response.json(properties(entry, new JsonWriter().open()).close());
  }

  static Response list(Listing listing, Search search, Wanted wanted) {
    var out = new JsonWriter().openArray();
    boolean isFirst = listing.beginsList();
    for (Entry entry : listing.entries()) {
      Cursor place = Cursor.of(entry.task(), search.orders());
      properties(entry, out.open()).bool("isFirst", isFirst).openArray("sortValues");
      for (Object value : place.values()) out.item(String.valueOf(value));
      out.item(String.valueOf(place.id())).closeArray().openArray("variables");
      for (Value value : listing.variables().getOrDefault(place.id(), List.of()))
        found(place.id(), value, wanted, out);
      out.closeArray().close();
      isFirst = false;
    }
    return Response.json(out.closeArray());
  }

  private static JsonWriter properties(Entry entry, JsonWriter out) {
    Hit task = entry.task();
    String elementId = requireNonNull(TaskFields.ELEMENT_ID.of(task));
    String processId = requireNonNull(TaskFields.PROCESS_DEFINITION_ID.of(task));
    out.key("id", task.id())
        .text("name", requireNonNullElse(TaskFields.NAME.of(task), elementId))
        .text("taskDefinitionId", elementId)
        .text("processName", requireNonNullElse(TaskFields.PROCESS_NAME.of(task), processId))
        .text("creationDate", date(TaskFields.CREATION_DATE.of(task), V1Dates::text))
        .text("completionDate", date(TaskFields.COMPLETION_DATE.of(task), V1Dates::text))
        .text("assignee", TaskFields.ASSIGNEE.of(task))
        .text("taskState", state(requireNonNull(TaskFields.STATE.of(task))))
        .key("processDefinitionKey", requireNonNull(TaskFields.PROCESS_DEFINITION_KEY.of(task)))
        .key("processInstanceKey", requireNonNull(TaskFields.PROCESS_INSTANCE_KEY.of(task)))
        .text("tenantId", TaskFields.TENANT_ID.of(task))
        .text("dueDate", date(TaskFields.DUE_DATE.of(task), IsoTime::of))
        .text("followUpDate", date(TaskFields.FOLLOW_UP_DATE.of(task), IsoTime::of))
        .texts(
            "candidateGroups", requireNonNullElse(TaskFields.CANDIDATE_GROUPS.of(task), List.of()))
        .texts("candidateUsers", requireNonNullElse(TaskFields.CANDIDATE_USERS.of(task), List.of()))
        .text("implementation", implementation(requireNonNull(TaskFields.IMPLEMENTATION.of(task))))
        .number("priority", requireNonNull(TaskFields.PRIORITY.of(task)));
    return form(entry, out);
  }

  private static JsonWriter form(Entry entry, JsonWriter out) {
    Long key = TaskFields.FORM_KEY.of(entry.task());
    String reference = TaskFields.EXTERNAL_FORM_REFERENCE.of(entry.task());
    boolean isJob = TaskFields.IMPLEMENTATION.of(entry.task()) == TaskImplementation.JOB;
    return out.text("formKey", key != null ? key.toString() : isJob ? reference : null)
        .text("formId", entry.formId())
        .json("formVersion", JsonWriter.of(entry.formVersion()).bytes())
        .bool("isFormEmbedded", key == null && entry.formId() != null)
        .text("externalFormReference", isJob ? null : reference);
  }

  private static @Nullable String date(@Nullable Long epochMs, LongFunction<String> format) {
    return epochMs == null ? null : format.apply(epochMs);
  }

  static Response variables(long taskKey, List<Value> values, Wanted wanted) {
    var out = new JsonWriter().openArray();
    for (Value value : values) found(taskKey, value, wanted, out);
    return Response.json(out.closeArray());
  }

  private static void found(long taskKey, Value value, Wanted wanted, JsonWriter out) {
    boolean isWhole = wanted.isWhole().test(value.name());
    preview(value.json(), value.isCut(), isWhole, named(taskKey, value, out));
    if (value.draft() == null) out.nothing("draft");
    else preview(value.draft(), false, isWhole, out.open("draft")).close();
    out.close();
  }

  /// `value` is all of it or nothing: clients parse it.
  private static JsonWriter preview(String json, boolean isCut, boolean isWhole, JsonWriter out) {
    boolean isLong = isCut || Field.isLong(json);
    return out.text("value", isCut || (isLong && !isWhole) ? null : json)
        .bool("isValueTruncated", isLong)
        .text("previewValue", Field.cut(json));
  }

  static Response variable(long taskKey, Value value) {
    JsonWriter out =
        named(taskKey, value, new JsonWriter())
            .text("value", value.json())
            .text("tenantId", value.tenantId());
    if (value.draft() == null) out.nothing("draft");
    else out.open("draft").text("value", value.draft()).close();
    return Response.json(out.close());
  }

  /// Opens the object. By its id a variable is read with the permission on the task.
  private static JsonWriter named(long taskKey, Value value, JsonWriter out) {
    return out.open().text("id", taskKey + "-" + value.name()).text("name", value.name());
  }

  static Response form(Tasks.Form form, long processDefinitionKey) {
    var out =
        new JsonWriter()
            .open()
            .text("id", form.formId())
            .key("processDefinitionKey", processDefinitionKey);
    if (form.formKey() == 0) out.nothing("version");
    else out.number("version", form.version());
    return Response.json(
        out.text("schema", form.schema())
            .text("tenantId", form.tenantId())
            .bool("isDeleted", false)
            .close());
  }
}
