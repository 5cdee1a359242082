package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeAssignmentDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeFormDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebePriorityDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskSchedule;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeUserTask;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Reads user tasks.
record UserTaskReader(Expressions expressions) {

  Element read(Node node, FlowNode task, JsonObject headers) {
    var assigned = Extensions.first(task, ZeebeAssignmentDefinition.class);
    var schedule = Extensions.first(task, ZeebeTaskSchedule.class);
    var form = Extensions.first(task, ZeebeFormDefinition.class);
    var priority = Extensions.first(task, ZeebePriorityDefinition.class);
    var assignment =
        new Assignment(
            assigned == null ? null : text(assigned.getAssignee(), assigned),
            assigned == null ? null : names(assigned.getCandidateGroups(), assigned),
            assigned == null ? null : names(assigned.getCandidateUsers(), assigned),
            schedule == null ? null : text(schedule.getDueDate(), schedule),
            schedule == null ? null : text(schedule.getFollowUpDate(), schedule),
            priority == null ? null : number(priority.getPriority(), priority),
            form == null ? null : form(form),
            SummaryReader.of(task));
    return Extensions.first(task, ZeebeUserTask.class) == null
        ? new UserJobTask(node, headers, assignment)
        : new NativeUserTask(
            node, headers, assignment, new ListenerReader(expressions).ofTask(task));
  }

  private Assignment.Form form(ZeebeFormDefinition form) {
    if (form.getFormId() != null) {
      return new Assignment.Form(
          expressions.textOr(form.getFormId(), form),
          Bindings.of(form.getBindingType(), form.getVersionTag()));
    }
    var reference = form.getFormKey() == null ? form.getExternalReference() : form.getFormKey();
    return reference == null ? null : new Assignment.Form(text(reference, form), null);
  }

  private Expression number(String text, ModelElementInstance element) {
    return text == null || text.isBlank() ? null : expressions.numberOr(text, element);
  }

  private Expression text(String text, ModelElementInstance element) {
    return text == null || text.isBlank() ? null : expressions.textOr(text, element);
  }

  /// FEEL, or names with commas between them.
  private Expression names(String text, ModelElementInstance element) {
    if (text == null || text.isBlank()) return null;
    return text.startsWith("=") ? expressions.feel(text, element) : new Names(text);
  }

  private record Names(String text, Evaluation.Value value) implements Expression {

    Names(String text) {
      this(text, new Evaluation.Value(ValueType.ARRAY, list(text), List.of()));
    }

    private static byte[] list(String text) {
      return JsonArray.ofTexts(
          Stream.of(text.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList());
    }

    @Override
    public Evaluation evaluate(io.skep.domain.expression.EvaluationContext context) {
      return value;
    }
  }
}
