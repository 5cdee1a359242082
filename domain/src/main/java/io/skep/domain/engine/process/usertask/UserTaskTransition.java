package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A state change of a user task that waits while its listeners run, one after the other. Never
/// changes.
///
/// @param event what they listen to
/// @param action what the one who asked for it calls it
/// @param to what the task is to be like
/// @param assignee whom the model names for a task that is being created, who gets it after that
/// @param variables what came with its completion
/// @param listener the place of the one who is asked in those of the task
/// @param awaited whether somebody waits for an answer
/// @param request of that one
/// @param setting where the variables go that somebody sets; `null` if that is not what is asked
///   for
/// @param global those who listen to all tasks and were there when the step began
public record UserTaskTransition(
    JobKind event,
    String action,
    UserTaskDetails to,
    String assignee,
    JsonObject variables,
    int listener,
    boolean awaited,
    long request,
    @Nullable VariableScoping setting,
    List<GlobalListener> global) {

  UserTaskTransition toBeGivenTo(String other) {
    return new UserTaskTransition(
        event, action, to, other, variables, listener, awaited, request, setting, global);
  }

  public UserTaskTransition at(int place) {
    return new UserTaskTransition(
        event, action, to, assignee, variables, place, awaited, request, setting, global);
  }

  UserTaskTransition with(UserTaskDetails corrected) {
    return new UserTaskTransition(
        event, action, corrected, assignee, variables, listener, awaited, request, setting, global);
  }

  UserTaskTransition with(JsonObject changed) {
    return new UserTaskTransition(
        event, action, to, assignee, changed, listener, awaited, request, setting, global);
  }

  UserTaskTransition heardBy(List<GlobalListener> listeners) {
    return new UserTaskTransition(
        event, action, to, assignee, variables, listener, awaited, request, setting, listeners);
  }
}
