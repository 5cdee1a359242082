package io.skep.domain.engine.process.usertask;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Turn;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates requested changes to the attributes of a user task, and computes the new attributes.
final class UserTaskUpdate {
  private static final List<String> CORRECTABLE =
      Stream.concat(Stream.of("assignee"), UserTaskCommand.ATTRIBUTES.stream()).toList();

  private final JsonObject changes;
  private final UserTaskDetails result;
  private final Turn turn;
  private @Nullable String problem;

  UserTaskUpdate(UserTaskDetails before, JsonObject changes, Turn turn) {
    this(before, changes, UserTaskCommand.ATTRIBUTES, turn);
  }

  /// The corrections of a task listener, which may also change the assignee.
  static UserTaskUpdate correction(UserTaskDetails before, JsonObject changes, Turn turn) {
    return new UserTaskUpdate(before, changes, CORRECTABLE, turn);
  }

  private UserTaskUpdate(
      UserTaskDetails before, JsonObject changes, List<String> attributes, Turn turn) {
    this.turn = turn;
    this.changes = changes;
    for (int i = 0; i < changes.size(); i++) {
      if (!attributes.contains(changes.name(i)))
        problem = "'%s' is none of its attributes %s".formatted(changes.name(i), attributes);
    }
    result =
        new UserTaskDetails(
            assignee(before.assignee()),
            names("candidateGroups", before.candidateGroups()),
            names("candidateUsers", before.candidateUsers()),
            date("dueDate", before.dueDate()),
            date("followUpDate", before.followUpDate()),
            before.formKey(),
            before.externalForm(),
            priority(before.priority()));
  }

  /// Why the changes are invalid, `null` if they are valid.
  @Nullable String problem() {
    return problem;
  }

  UserTaskDetails result() {
    return result;
  }

  /// @return `null` if the attribute stays unchanged
  private byte @Nullable [] value(String name) {
    return isGiven(changes, name) ? changes.value(changes.indexOf(name)) : null;
  }

  /// Whether the changes have a value for an attribute. A JSON `null` counts as no value.
  static boolean isGiven(JsonObject changes, String name) {
    int at = changes.indexOf(name);
    return at >= 0 && changes.value(at)[0] != 'n';
  }

  private String assignee(String before) {
    byte[] value = value("assignee");
    if (value == null) return before;
    if (value[0] == '"') return Json.unquote(value);
    expect("assignee", "a string", value);
    return before;
  }

  @SuppressWarnings("NullAway") // null only beside a problem, and then the result is not used
  private List<String> names(String attribute, List<String> before) {
    byte[] value = value(attribute);
    if (value == null) return before;
    List<String> names = value[0] == '[' ? JsonArray.texts(value) : null;
    if (names == null) expect(attribute, "a list of strings", value);
    return names;
  }

  private String date(String attribute, String before) {
    byte[] value = value(attribute);
    if (value == null) return before;
    String text = value[0] == '"' ? Json.unquote(value) : null;
    if ("".equals(text)) return "";
    try {
      if (text != null) return TaskDates.normalize(text, turn);
    } catch (DateTimeException e) {
      // Reported below, with the value.
    }
    expect(attribute, "a date and time such as 2026-01-01T09:00:00Z", value);
    return before;
  }

  private int priority(int before) {
    byte[] value = value("priority");
    if (value == null) return before;
    String whole = isNumber(value) ? Json.wholeNumber(value) : null;
    int priority = whole == null ? -1 : Json.intValue(value);
    if (priority < UserTaskDetails.LOWEST_PRIORITY || priority > UserTaskDetails.HIGHEST_PRIORITY)
      expect("priority", "a whole number from 0 to 100", value);
    return priority;
  }

  private static boolean isNumber(byte[] value) {
    return value[0] == '-' || (value[0] >= '0' && value[0] <= '9');
  }

  private void expect(String attribute, String what, byte[] value) {
    problem =
        "its %s has to be %s, and not %s".formatted(attribute, what, new String(value, UTF_8));
  }

  /// Names of the attributes that differ, in the protocol's words.
  static List<String> changed(UserTaskDetails before, UserTaskDetails after) {
    var changed = new ArrayList<String>();
    if (!before.assignee().equals(after.assignee())) changed.add("assignee");
    if (!before.candidateGroups().equals(after.candidateGroups())) changed.add("candidateGroups");
    if (!before.candidateUsers().equals(after.candidateUsers())) changed.add("candidateUsers");
    if (!before.dueDate().equals(after.dueDate())) changed.add("dueDate");
    if (!before.followUpDate().equals(after.followUpDate())) changed.add("followUpDate");
    if (before.priority() != after.priority()) changed.add("priority");
    return List.copyOf(changed);
  }
}
