package io.skep.domain.engine.process.usertask;

import java.util.List;

/// The attributes of a user task, other than its variables. Unset strings are empty.
///
/// @param dueDate a date and time in ISO 8601
/// @param followUpDate a date and time in ISO 8601
/// @param formKey the key of a deployed form, -1 if there is none
/// @param externalForm a reference to a form outside Skep
/// @param priority 0 to 100
public record UserTaskDetails(
    String assignee,
    List<String> candidateGroups,
    List<String> candidateUsers,
    String dueDate,
    String followUpDate,
    long formKey,
    String externalForm,
    int priority) {
  public static final int LOWEST_PRIORITY = 0;
  public static final int HIGHEST_PRIORITY = 100;
  public static final int USUAL_PRIORITY = 50;

  /// The defaults from which reading a stored task starts, because empty lists are not stored.
  static final UserTaskDetails UNREAD =
      new UserTaskDetails("", List.of(), List.of(), "", "", -1, "", USUAL_PRIORITY);

  public UserTaskDetails withAssignee(String other) {
    return new UserTaskDetails(
        other,
        candidateGroups,
        candidateUsers,
        dueDate,
        followUpDate,
        formKey,
        externalForm,
        priority);
  }

  /// The same with another form.
  public UserTaskDetails withForm(long key, String external) {
    return new UserTaskDetails(
        assignee, candidateGroups, candidateUsers, dueDate, followUpDate, key, external, priority);
  }
}
