package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.usertask.TaskSummaries;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// A user task that the engine manages itself, without a job.
///
/// @param headers the model's custom headers, for applications that display the task
/// @param listeners the task listeners, in document order
public record NativeUserTask(
    Node node, JsonObject headers, Assignment assignment, List<Listener> listeners)
    implements Element {

  /// Whether the model has a task listener of this kind.
  public boolean isHeard(JobKind event) {
    for (Listener listener : listeners) if (listener.kind() == event) return true;
    return false;
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    UserTaskDetails details = new Assignments(self, turn).details(assignment);
    if (details == null || !Subscriptions.open(self, turn)) return;
    TaskSummaries.update(self, turn);
    UserTasks.create(self, details, turn);
    Elements.activated(self, turn);
  }

  @Override
  public boolean hasOwnSteps() {
    return true;
  }

  @Override
  public void resume(ElementInstance self, Turn turn) {
    if (self.isActive()) TaskListeners.resume(self, turn);
  }
}
