package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.expression.Expression;

/// The assignment, schedule and form of a user task, as its model defines them. What it does not
/// say is `null`.
///
/// @param assignee gives a string
/// @param candidateGroups gives a list of strings, as JSON
/// @param candidateUsers as above
/// @param dueDate gives a date and time in ISO 8601 with an offset; `null` or nothing for none
/// @param followUpDate as above
/// @param priority gives a number from 0 to 100
/// @param form what people fill in
public record Assignment(
    Expression assignee,
    Expression candidateGroups,
    Expression candidateUsers,
    Expression dueDate,
    Expression followUpDate,
    Expression priority,
    Form form) {

  /// The form of a user task.
  ///
  /// @param reference gives a string: the id of a deployed form, or something that only others know
  /// @param binding which version of the deployed form; `null` if it is none
  public record Form(Expression reference, Binding binding) {}
}
