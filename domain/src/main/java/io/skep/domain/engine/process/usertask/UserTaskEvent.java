package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Events of user tasks.
///
/// @param place of the element instance that waits for it
/// @param action what the one who asked for it calls it, such as `claim`
/// @param details as they are from now on
/// @param changed names of the attributes that are others than before, in the protocol's words
/// @param variables what came with its completion
/// @param createdAtMs when the task was created, epoch milliseconds; 0 if that is not known
/// @param deniedReason why a listener has denied the step; empty if none has, or it gave no reason
/// @param username who completes the task, for `COMPLETING`; else, or if that is not known, empty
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
