package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// An event in the life cycle of a user task.
///
/// @param place the place of the task's element instance
/// @param action the client's name for the operation, such as `claim`
/// @param details the task's attributes after the step
/// @param changed the names of the changed attributes, as the protocol spells them
/// @param variables the variables that were sent with the completion
/// @param createdAtMs when the task was created, epoch milliseconds; 0 if that is not known
/// @param deniedReason why a listener has denied the step; empty if none has, or it gave no reason
/// @param username the completing user for `COMPLETING`, and the caller for an `ASSIGNED` that no
///   listener has delayed; empty for other steps or if unknown
public record UserTaskEvent(
    long key,
    Step step,
    Place place,
    String action,
    UserTaskDetails details,
    List<String> changed,
    JsonObject variables,
    long createdAtMs,
    String deniedReason,
    String username)
    implements Event {

  /// The action of the events that install an imported task.
  public static final String IMPORT = "import";

  UserTaskEvent because(String reason) {
    return new UserTaskEvent(
        key, step, place, action, details, changed, variables, createdAtMs, reason, username);
  }

  UserTaskEvent by(String name) {
    return new UserTaskEvent(
        key, step, place, action, details, changed, variables, createdAtMs, deniedReason, name);
  }

  /// Steps by their names in the record stream.
  public enum Step {
    CREATING,
    CREATED,
    ASSIGNING,
    ASSIGNED,
    UPDATING,
    UPDATED,
    COMPLETING,
    COMPLETED,
    CANCELING,
    CANCELED,
    CORRECTED,
    ASSIGNMENT_DENIED,
    UPDATE_DENIED,
    COMPLETION_DENIED;

    public boolean isDenial() {
      return this == ASSIGNMENT_DENIED || this == UPDATE_DENIED || this == COMPLETION_DENIED;
    }
  }
}
