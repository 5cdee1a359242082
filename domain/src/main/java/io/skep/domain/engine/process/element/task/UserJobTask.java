package io.skep.domain.engine.process.element.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.usertask.TaskSummaries;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// A user task that a job worker implements. The job's headers carry the assignee, candidates,
/// dates and form.
///
/// @param headers the model's additional custom headers
public record UserJobTask(Node node, JsonObject headers, Assignment assignment) implements Element {
  /// The same for all such tasks, as in Zeebe.
  public static final String JOB_TYPE = "io.camunda.zeebe:userTask";

  private static final String PREFIX = "io.camunda.zeebe:";
  private static final int RETRIES = 1;

  @Override
  public void enter(ElementInstance self, Turn turn) {
    JsonObject all = headers(self, turn);
    if (all == null || !Subscriptions.open(self, turn)) return;
    TaskSummaries.update(self, turn);
    var details = new JobOrigin.Details(JobKind.BPMN_ELEMENT, all);
    Jobs.create(self, new Jobs.Offer(JOB_TYPE, RETRIES, details), turn);
    Elements.activated(self, turn);
  }

  /// The headers of the task's job; `null` if evaluating them raised an incident.
  JsonObject headers(ElementInstance self, Turn turn) {
    var found = new Assignments(self, turn);
    var all = new JsonObject.Builder();
    append(all, "assignee", found.text(assignment.assignee()));
    append(all, "candidateGroups", found.names(assignment.candidateGroups()));
    append(all, "candidateUsers", found.names(assignment.candidateUsers()));
    append(all, "dueDate", found.date(assignment.dueDate()));
    append(all, "followUpDate", found.date(assignment.followUpDate()));
    append(all, "formKey", formKey(found));
    if (found.isStopped()) return null;
    for (int i = 0; i < headers.size(); i++) all.append(headers.name(i), headers, i);
    return all.build();
  }

  /// Reads the assignee and candidates from a job's headers. All other attributes have defaults.
  public static UserTaskDetails peopleOf(JsonObject headers) {
    return new UserTaskDetails(
        header(headers, "assignee"),
        names(headers, "candidateGroups"),
        names(headers, "candidateUsers"),
        "",
        "",
        -1,
        "",
        UserTaskDetails.USUAL_PRIORITY);
  }

  /// The same headers for another assignee, or for none if that is empty.
  public static JsonObject withAssignee(JsonObject headers, String assignee) {
    var all = new JsonObject.Builder();
    if (!assignee.isEmpty()) append(all, "assignee", assignee);
    for (int i = 0; i < headers.size(); i++)
      if (!headers.name(i).equals(PREFIX + "assignee")) all.append(headers.name(i), headers, i);
    return all.build();
  }

  static String header(JsonObject headers, String name) {
    int at = headers.indexOf(PREFIX + name);
    return at < 0 ? "" : Json.unquote(headers.value(at));
  }

  static List<String> names(JsonObject headers, String name) {
    String list = header(headers, name);
    // A model may define a custom header with this name and any value.
    boolean isList = list.startsWith("[\"") && list.endsWith("\"]");
    List<String> names = isList ? JsonArray.texts(list.getBytes(UTF_8)) : null;
    return names == null ? List.of() : names;
  }

  private String formKey(Assignments found) {
    Assignment.Form form = assignment.form();
    if (form == null) return null;
    return form.binding() == null
        ? found.text(form.reference())
        : Long.toString(found.formKey(form));
  }

  private static void append(JsonObject.Builder to, String name, String value) {
    if (value != null) to.append(PREFIX + name, Json.quote(value));
  }
}
