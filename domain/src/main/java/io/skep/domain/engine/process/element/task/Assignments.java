package io.skep.domain.engine.process.element.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ReleaseBindings;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.usertask.GroupNames;
import io.skep.domain.engine.process.usertask.TaskDates;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import java.time.DateTimeException;
import java.util.List;

/// Evaluates the assignment and schedule of a user task. A method returns `null` for an attribute
/// that the model does not set. A failed evaluation raises an incident, and [#isStopped] is true
/// from then on.
final class Assignments {
  private final ElementInstance self;
  private final Turn turn;
  private boolean stopped;

  Assignments(ElementInstance self, Turn turn) {
    this.self = self;
    this.turn = turn;
  }

  boolean isStopped() {
    return stopped;
  }

  private String stop(String problem) {
    Extraction.raise(self, problem, turn);
    stopped = true;
    return null;
  }

  /// Evaluates all attributes of a task; `null` if there is an incident.
  UserTaskDetails details(Assignment assignment) {
    String assignee = assignee(assignment.assignee());
    String groups = candidates(assignment.candidateGroups());
    String users = candidates(assignment.candidateUsers());
    String dueDate = date(assignment.dueDate());
    String followUpDate = date(assignment.followUpDate());
    int priority = priority(assignment.priority());
    Assignment.Form form = assignment.form();
    boolean isDeployed = form != null && form.binding() != null;
    long formKey = isDeployed ? formKey(form) : -1;
    String external = form == null || isDeployed ? null : text(form.reference());
    if (stopped) return null;
    return new UserTaskDetails(
        orEmpty(assignee),
        turn.state().settings().get(GroupNames.SETTING).resolve(listOf(groups)),
        listOf(users),
        orEmpty(dueDate),
        orEmpty(followUpDate),
        formKey,
        orEmpty(external),
        priority);
  }

  private String assignee(Expression expression) {
    if (expression instanceof StaticText) return text(expression);
    byte[] text = optional(expression, ValueType.STRING);
    return text == null ? null : Json.unquote(text);
  }

  private String candidates(Expression expression) {

    byte[] list = optional(expression, ValueType.ARRAY);
    return list == null ? null : names(expression, list);
  }

  /// The value as JSON, or `null` if the expression evaluates to null or an empty string.
  private byte[] optional(Expression expression, ValueType expected) {
    if (expression == null || stopped) return null;
    Evaluation evaluation = turn.evaluate(expression, self.key());
    if (evaluation instanceof Evaluation.Value value) {
      if (value.type() == expected) return value.json();
      boolean isEmpty = value.type() == ValueType.STRING && Json.unquote(value.json()).isEmpty();
      if (value.isNull() || isEmpty) return null;
    }
    stop(Incidents.describe(expression, evaluation, expected));
    return null;
  }

  private static String orEmpty(String text) {
    return text == null ? "" : text;
  }

  private static List<String> listOf(String names) {
    return names == null ? List.of() : JsonArray.texts(names.getBytes(UTF_8));
  }

  private int priority(Expression expression) {
    if (expression == null || stopped) return UserTaskDetails.USUAL_PRIORITY;
    Integer priority = Extraction.number(self, expression, turn);
    if (priority == null) {
      stopped = true;
    } else if (priority < UserTaskDetails.LOWEST_PRIORITY
        || priority > UserTaskDetails.HIGHEST_PRIORITY) {
      stop("Expected priority to be in the range [0,100] but was '%d'.".formatted(priority));
    }
    return stopped ? 0 : priority;
  }

  /// The key of a deployed form, or -1 if there is an incident.
  long formKey(Assignment.Form form) {
    String id = text(form.reference());
    if (id == null) return -1;
    DeployedResource found =
        ReleaseBindings.resource(ResourceKind.FORM, id, form.binding(), self, turn);
    if (found != null) return found.key();
    stopped = true;
    Incidents.raiseQuoting(
        self,
        IncidentType.FORM_NOT_FOUND,
        "Expected to find a form with id '%s'%s, but there is none. Deploy it, and resolve the incident."
            .formatted(id, form.binding().describe()),
        List.of(form.reference()),
        turn);
    return -1;
  }

  String text(Expression expression) {
    if (expression == null || stopped) return null;
    String text = Extraction.text(self, expression, turn);
    stopped = text == null;
    return text;
  }

  /// A list of strings as JSON.
  String names(Expression expression) {
    if (expression == null || stopped) return null;
    byte[] list = Extraction.list(self, expression, turn);
    if (list == null) {
      stopped = true;
      return null;
    }
    return names(expression, list);
  }

  private String names(Expression expression, byte[] list) {
    if (JsonArray.texts(list) != null) return new String(list, UTF_8);
    return stop(
        "Expected result of the expression '%s' to be a list of strings, but it is %s."
            .formatted(expression.text(), new String(list, UTF_8)));
  }

  String date(Expression expression) {
    if (expression == null || stopped) return null;
    Evaluation evaluation = turn.evaluate(expression, self.key());
    if (!(evaluation instanceof Evaluation.Value value
        && (value.isNull()
            || value.type() == ValueType.STRING
            || value.type() == ValueType.DATE_TIME))) {
      return stop(Incidents.describe(expression, evaluation, ValueType.DATE_TIME));
    }
    String text = value.isNull() ? "" : Json.unquote(value.json());
    if (text.isEmpty()) return null;
    try {
      return TaskDates.normalize(text, turn);
    } catch (DateTimeException e) {
      return stop(
          "Invalid date-time format '%s' for expression '%s'. Expected one such as 2026-01-01T09:00:00Z."
              .formatted(text, expression.text()));
    }
  }
}
