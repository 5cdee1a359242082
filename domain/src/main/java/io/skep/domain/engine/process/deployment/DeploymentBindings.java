package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.Expression;
import java.util.List;
import java.util.stream.Stream;

/// Finds the references of a model that have `bindingType="deployment"`, so that [DeploymentFiles]
/// can check that the deployment contains their targets.
final class DeploymentBindings {
  private DeploymentBindings() {}

  /// @param kind the kind of the target, as [DeploymentFiles] names it in messages
  /// @param id evaluates to the target's ID
  record Reference(String elementId, String kind, Expression id, Binding binding) {}

  static List<Reference> of(ProcessModel model) {
    return model.elements().stream()
        .flatMap(DeploymentBindings::references)
        .filter(reference -> Binding.DEPLOYMENT.equals(reference.binding()))
        .toList();
  }

  private static Stream<Reference> references(Element element) {
    String id = element.id();
    return switch (element) {
      case CallActivity call ->
          Stream.of(new Reference(id, "process", call.processId(), call.binding()));
      case DecisionTask task ->
          Stream.of(new Reference(id, "decision", task.decisionId(), task.binding()));
      case NativeUserTask task -> form(id, task.assignment());
      case UserJobTask task -> form(id, task.assignment());
      case JobTask task -> task.linked().stream().map(file -> linked(id, file));
      default -> Stream.empty();
    };
  }

  private static Stream<Reference> form(String elementId, Assignment assignment) {
    Assignment.Form form = assignment == null ? null : assignment.form();
    if (form == null) return Stream.empty();
    return Stream.of(
        new Reference(elementId, ResourceKind.FORM.label(), form.reference(), form.binding()));
  }

  private static Reference linked(String elementId, LinkedFile file) {
    return new Reference(elementId, file.kind().label(), file.id(), file.binding());
  }
}
