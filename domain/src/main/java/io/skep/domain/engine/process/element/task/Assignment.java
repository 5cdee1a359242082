package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.expression.Expression;

/// The assignment, schedule and form of a user task, as its model defines them. A component that
/// the model does not set is `null`.
///
/// @param assignee evaluates to a string
/// @param candidateGroups evaluates to a JSON list of strings
/// @param candidateUsers like `candidateGroups`
/// @param dueDate evaluates to an ISO 8601 date and time with an offset; null or empty for none
/// @param followUpDate like `dueDate`
/// @param priority evaluates to a number from 0 to 100
/// @param form the form that users fill in
/// @param summary evaluates to a text that says what the task is about
public record Assignment(
    Expression assignee,
    Expression candidateGroups,
    Expression candidateUsers,
    Expression dueDate,
    Expression followUpDate,
    Expression priority,
    Form form,
    Expression summary) {

  /// An assignment without a summary.
  public Assignment(
      Expression assignee,
      Expression candidateGroups,
      Expression candidateUsers,
      Expression dueDate,
      Expression followUpDate,
      Expression priority,
      Form form) {
    this(assignee, candidateGroups, candidateUsers, dueDate, followUpDate, priority, form, null);
  }

  /// The summary of a user task of either kind; `null` if it has none, or for another element.
  public static Expression summaryOf(Element element) {
    if (element instanceof NativeUserTask task) return task.assignment().summary();
    return element instanceof UserJobTask task ? task.assignment().summary() : null;
  }

  /// The form of a user task.
  ///
  /// @param reference evaluates to the ID of a deployed form, or to an external form reference
  /// @param binding selects the version of the deployed form; `null` for an external form
  public record Form(Expression reference, Binding binding) {}
}
