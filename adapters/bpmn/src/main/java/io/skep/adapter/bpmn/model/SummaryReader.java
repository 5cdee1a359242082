package io.skep.adapter.bpmn.model;

import static io.skep.domain.engine.process.usertask.TaskSummary.PROPERTY;

import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.camunda.zeebe.model.bpmn.instance.UserTask;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.expression.Expression;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the summary of a user task from a `zeebe:property`.
final class SummaryReader {
  private SummaryReader() {}

  /// Returns `null` if the task has no valid summary. Earlier releases deployed models with
  /// arbitrary properties, which must keep running; [#check] reports the problem.
  static @Nullable Expression of(BaseElement task) {
    return read(task, new Problems());
  }

  /// Reports the summaries of a process that are invalid or misplaced.
  static void check(ProcessOutline outline, Problems problems) {
    read(outline.process(), problems);
    for (Placed placed : outline.nodes()) read(placed.node(), problems);
  }

  private static @Nullable Expression read(BaseElement element, Problems problems) {
    List<String> values =
        Extensions.properties(element).stream()
            .filter(
                property -> property.getKey().equals(PROPERTY) && !property.getValue().isBlank())
            .map(Map.Entry::getValue)
            .toList();
    if (values.isEmpty()) return null;
    var own = new Problems();
    if (!(element instanceof UserTask))
      own.add(
          element,
          "Only a user task can have the property '%s'. Move or remove it".formatted(PROPERTY));
    else if (values.size() > 1)
      own.add(
          element,
          "The property '%s' is set more than once. Remove all but one".formatted(PROPERTY));
    Expression summary = new Expressions(own).textOr(values.getFirst().strip(), element);
    problems.addAll(own);
    return own.isEmpty() ? summary : null;
  }
}
