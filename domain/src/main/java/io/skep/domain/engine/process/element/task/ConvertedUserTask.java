package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.util.List;

/// The native user task into which a migration converts the job of a [UserJobTask]. Candidates,
/// dates and form come from the job. Assignee and priority come from the target element, and so
/// does the form if the job has none or an embedded one. Computing the task changes no state.
public final class ConvertedUserTask {
  private static final String EMBEDDED_FORM = "camunda-forms:bpmn:";

  private final ElementInstance self;
  private final Job job;
  private final Turn turn;
  private final UserTaskDetails details;
  private long formKey = -1;
  private String externalForm = "";
  private String problem;

  /// Computes the task's attributes.
  ///
  /// @param self an active element instance that has its job
  public ConvertedUserTask(
      ElementInstance self, NativeUserTask to, ProcessDefinition target, Turn turn) {
    this.self = self;
    this.turn = turn;
    job = turn.state().jobs().get(self.part(PartKind.JOB));
    if (job.incidentKey() != 0) refuse("its job has an incident. Resolve the incident first.");
    Assignment assignment = to.assignment();
    findForm(assignment.form(), target);
    details =
        new UserTaskDetails(
            assignee(assignment),
            names("candidateGroups"),
            names("candidateUsers"),
            header("dueDate"),
            header("followUpDate"),
            formKey,
            externalForm,
            priority(assignment.priority(), target));
  }

  /// The key of the job that the task replaces.
  public long jobKey() {
    return job.key();
  }

  /// The task's attributes. Valid only if there is no [#problem].
  public UserTaskDetails details() {
    return details;
  }

  /// Why the task cannot be made, `null` if it can.
  public String problem() {
    return problem;
  }

  /// The job's assignee keeps the task, unless the target element defines an assignee.
  private String assignee(Assignment assignment) {
    String named = text("assignee", assignment.assignee());
    return named.isEmpty() && !turn.replays(Replayed.NO_JOB_ASSIGNEES) ? header("assignee") : named;
  }

  private void findForm(Assignment.Form form, ProcessDefinition target) {
    String known = header("formKey");
    Assignment.Form before = ((UserJobTask) self.element()).assignment().form();
    if (before != null && before.binding() != null && known.matches("[0-9]{1,18}")) {
      formKey = Long.parseLong(known);
    } else if (!known.isEmpty() && !known.startsWith(EMBEDDED_FORM)) {
      externalForm = known;
    } else if (form != null && form.binding() == null) {
      externalForm = text("form", form.reference());
    } else if (form != null) {
      String id = text("form", form.reference());
      DeployedResource found =
          turn.state().resources().bound(ResourceKind.FORM, id, form.binding(), target);
      if (found != null) formKey = found.key();
      else refuse("there is no form with id '%s'%s.".formatted(id, form.binding().describe()));
    }
  }

  private int priority(Expression expression, ProcessDefinition target) {
    byte[] number = value("priority", expression, ValueType.NUMBER);
    int priority = number == null ? UserTaskDetails.USUAL_PRIORITY : Json.intValue(number);
    if (number != null && Extraction.overflows(number, target, turn))
      refuse("its priority would not be from 0 to 100.");
    else if (priority < UserTaskDetails.LOWEST_PRIORITY
        || priority > UserTaskDetails.HIGHEST_PRIORITY)
      refuse("its priority would be %d, which is not from 0 to 100.".formatted(priority));
    return priority;
  }

  private String text(String attribute, Expression expression) {
    if (expression instanceof StaticText fixed) return fixed.text();
    byte[] text = value(attribute, expression, ValueType.STRING);
    return text == null ? "" : Json.unquote(text);
  }

  /// The value as JSON, `null` if there is none.
  private byte[] value(String attribute, Expression expression, ValueType expected) {
    if (expression == null) return null;
    Evaluation evaluation = turn.evaluate(expression, self.key());
    if (evaluation instanceof Evaluation.Value value) {
      if (value.type() == expected) return value.json();
      if (value.isNull() && attribute.equals("assignee")) return null;
    }
    refuse(
        "its %s cannot be evaluated: %s"
            .formatted(attribute, Incidents.describe(expression, evaluation, expected)));
    return null;
  }

  private String header(String name) {
    return UserJobTask.header(job.origin().headers(), name);
  }

  private List<String> names(String header) {
    return UserJobTask.names(job.origin().headers(), header);
  }

  private void refuse(String reason) {
    if (problem == null)
      problem =
          "active user task with id '%s' cannot become a native user task: %s"
              .formatted(self.element().id(), reason);
  }
}
