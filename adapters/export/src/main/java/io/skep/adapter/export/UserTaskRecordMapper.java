package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/// Maps user task events to records.
final class UserTaskRecordMapper {
  private UserTaskRecordMapper() {}

  static Vocabulary of(UserTaskEvent event, RecordContext context) {
    return new Vocabulary("USER_TASK", event.step().name(), to -> write(event, context, to));
  }

  private static void write(UserTaskEvent event, RecordContext context, JsonLine to) {
    UserTaskDetails details = event.details();
    Place place = event.place();
    to.number("userTaskKey", event.key())
        .text("assignee", details.assignee())
        .texts("candidateGroupsList", details.candidateGroups())
        .texts("candidateUsersList", details.candidateUsers())
        .text("dueDate", details.dueDate())
        .text("followUpDate", details.followUpDate())
        .number("formKey", details.formKey())
        .text("externalFormReference", details.externalForm())
        .number("priority", details.priority())
        .text("action", event.action())
        .texts("changedAttributes", event.changed())
        .json("variables", event.variables())
        .json("customHeaders", headers(place).toString())
        .number("creationTimestamp", event.createdAtMs() == 0 ? -1 : event.createdAtMs())
        .text("elementId", place.element().id())
        .number("elementInstanceKey", place.key())
        .number("processInstanceKey", place.processInstanceKey());
    EventVocabulary.definition(place.definition(), to);
    to.number("processDefinitionVersion", place.definition().version());
    InstanceRecordMapper.root(context, to);
    InstanceRecordMapper.details(context, event.key(), to);
  }

  private static JsonObject headers(Place place) {
    return place.element() instanceof NativeUserTask task ? task.headers() : JsonObject.empty();
  }

  static void update(UpdateUserTask command, JsonLine to) {
    to.number("userTaskKey", command.userTaskKey()).text("action", command.action());
    to.texts("changedAttributes", changes(command.changes(), to));
  }

  /// Writes all changeable attributes. Unchanged ones are empty, and so are values of a wrong type:
  /// such a command is rejected, and exporters could not read them.
  ///
  /// @return the names of the attributes that the command changes
  static List<String> changes(JsonObject changes, JsonLine to) {
    to.text("assignee", text(value(changes, "assignee")))
        .texts("candidateGroupsList", names(value(changes, "candidateGroups")))
        .texts("candidateUsersList", names(value(changes, "candidateUsers")))
        .text("dueDate", text(value(changes, "dueDate")))
        .text("followUpDate", text(value(changes, "followUpDate")))
        .number("priority", priority(value(changes, "priority")));
    return IntStream.range(0, changes.size())
        .mapToObj(changes::name)
        .filter(name -> value(changes, name)[0] != 'n')
        .toList();
  }

  /// Returns an attribute as JSON, or the JSON literal `null` if it is absent.
  private static byte[] value(JsonObject changes, String name) {
    int at = changes.indexOf(name);
    return at < 0 ? "null".getBytes(UTF_8) : changes.value(at);
  }

  private static String text(byte[] value) {
    return value[0] == '"' ? Json.unquote(value) : "";
  }

  private static List<String> names(byte[] value) {
    List<String> names = value[0] == '[' ? JsonArray.texts(value) : null;
    return names == null ? List.of() : names;
  }

  private static int priority(byte[] value) {
    boolean isWhole = value[0] >= '0' && value[0] <= '9' && Json.wholeNumber(value) != null;
    return isWhole ? Json.intValue(value) : -1;
  }
}
