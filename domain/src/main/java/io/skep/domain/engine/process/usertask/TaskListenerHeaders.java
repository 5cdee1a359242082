package io.skep.domain.engine.process.usertask;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// The attributes of a user task, parsed from the headers of a task listener's job, for APIs that
/// return them as separate fields.
///
/// @param dueDate empty if there is none, as with the other strings
/// @param formKey 0 if there is none
public record TaskListenerHeaders(
    long userTaskKey,
    String action,
    String assignee,
    List<String> candidateGroups,
    List<String> candidateUsers,
    List<String> changedAttributes,
    String dueDate,
    String followUpDate,
    long formKey,
    int priority) {

  public static TaskListenerHeaders of(JsonObject headers) {
    return new TaskListenerHeaders(
        number(headers, "userTaskKey"),
        text(headers, "action"),
        text(headers, "assignee"),
        texts(headers, "candidateGroups"),
        texts(headers, "candidateUsers"),
        texts(headers, "changedAttributes"),
        text(headers, "dueDate"),
        text(headers, "followUpDate"),
        number(headers, "formKey"),
        (int) number(headers, "priority"));
  }

  private static String text(JsonObject headers, String name) {
    int at = headers.indexOf("io.camunda.zeebe:" + name);
    return at < 0 ? "" : Json.unquote(headers.value(at));
  }

  private static long number(JsonObject headers, String name) {
    String text = text(headers, name);
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  private static List<String> texts(JsonObject headers, String name) {
    String list = text(headers, name);
    return list.isEmpty() ? List.of() : JsonArray.texts(list.getBytes(UTF_8));
  }
}
