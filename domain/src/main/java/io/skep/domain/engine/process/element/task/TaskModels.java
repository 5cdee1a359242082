package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Derives from the model the attributes and headers that an imported task or job lacks. A method
/// whose evaluation fails raises an incident and returns `null`.
public final class TaskModels {
  private static final String FORM_KEY = "io.camunda.zeebe:formKey";

  private TaskModels() {}

  /// The attributes of a [NativeUserTask].
  public static @Nullable UserTaskDetails details(ElementInstance self, Turn turn) {
    return new Assignments(self, turn).details(((NativeUserTask) self.element()).assignment());
  }

  /// The same attributes with the form of a [NativeUserTask].
  public static @Nullable UserTaskDetails withForm(
      UserTaskDetails details, ElementInstance self, Turn turn) {
    Assignment.Form form = ((NativeUserTask) self.element()).assignment().form();
    UserTaskDetails found =
        new Assignments(self, turn)
            .details(new Assignment(null, null, null, null, null, null, form));
    return found == null ? null : details.withForm(found.formKey(), found.externalForm());
  }

  /// The headers of a [UserJobTask].
  public static @Nullable JsonObject jobHeaders(ElementInstance self, Turn turn) {
    return ((UserJobTask) self.element()).headers(self, turn);
  }

  /// Whether it is a [UserJobTask] whose headers have the key of a deployed form.
  public static boolean hasDeployedForm(Element element) {
    return element instanceof UserJobTask task
        && task.assignment().form() != null
        && task.assignment().form().binding() != null;
  }

  /// The key of the form of a task that [#hasDeployedForm].
  public static @Nullable Long formKey(ElementInstance self, Turn turn) {
    Assignment.Form form = ((UserJobTask) self.element()).assignment().form();
    long key = new Assignments(self, turn).formKey(form);
    return key < 0 ? null : key;
  }

  /// The key of a deployed form in the headers of a job, -1 if there is none.
  public static long formKeyIn(JsonObject headers) {
    String key = UserJobTask.header(headers, "formKey");
    return key.matches("[0-9]{1,18}") ? Long.parseLong(key) : -1;
  }

  /// The same headers with another form.
  public static JsonObject withFormKey(JsonObject headers, long key) {
    return with(headers, JsonObject.of(List.of(FORM_KEY), List.of(Json.quote(Long.toString(key)))));
  }

  /// The same headers with the keys that the linked files of a [JobTask] have in this cluster.
  public static @Nullable JsonObject withLinkedFiles(
      JsonObject headers, ElementInstance self, Turn turn) {
    JsonObject all = LinkedFiles.headers(self, (JobTask) self.element(), turn);
    if (all == null) return null;
    int last = all.size() - 1;
    return with(headers, JsonObject.of(List.of(all.name(last)), List.of(all.value(last))));
  }

  private static JsonObject with(JsonObject headers, JsonObject one) {
    var all = new JsonObject.Builder();
    int at = headers.indexOf(one.name(0));
    for (int i = 0; i < headers.size(); i++)
      all.append(headers.name(i), i == at ? one : headers, i == at ? 0 : i);
    return (at < 0 ? all.append(one.name(0), one, 0) : all).build();
  }
}
