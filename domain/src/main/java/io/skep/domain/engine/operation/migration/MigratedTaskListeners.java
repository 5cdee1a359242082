package io.skep.domain.engine.operation.migration;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskTransition;
import io.skep.domain.engine.process.usertask.UserTaskWaiting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Carries a user task's progress through its task listeners over to the target of a migration.
final class MigratedTaskListeners {
  private MigratedTaskListeners() {}

  /// Returns why the listeners prevent a migration to this element now, or `null` if they do not.
  static @Nullable String problemOf(ElementInstance self, Element to, Turn turn) {
    UserTask task = waitingTask(self, turn);
    if (task == null) return null;
    return progress(requireNonNull(task.waiting()), self.element(), to)
        .problem(self.element().id());
  }

  /// Updates the position of a task that waits for a listener.
  ///
  /// @param self the element instance after the migration
  /// @param from its element in the source
  static void move(ElementInstance self, Element from, Turn turn) {
    UserTask task = waitingTask(self, turn);
    if (task == null) return;
    UserTaskTransition step = requireNonNull(task.waiting());
    int place = progress(step, from, self.element()).place();
    if (place != step.listener()) turn.append(new UserTaskWaiting(task.key(), step.at(place)));
  }

  private static @Nullable UserTask waitingTask(ElementInstance self, Turn turn) {
    long key = self.part(PartKind.USER_TASK);
    UserTask task = key == 0 ? null : turn.state().userTasks().get(key);
    return task == null || task.waiting() == null ? null : task;
  }

  /// Positions include the global listeners that run before and after those of the model.
  private static ListenerProgress progress(UserTaskTransition step, Element from, Element to) {
    List<Listener> before = ((NativeUserTask) from).listeners();
    List<Listener> now = ((NativeUserTask) to).listeners();
    int first = (int) step.global().stream().filter(each -> !each.afterOthers()).count();
    int reached = step.listener() - first;
    if (reached < 0) return new ListenerProgress(step.listener(), null);
    if (reached >= before.size())
      return new ListenerProgress(step.listener() + now.size() - before.size(), null);
    ListenerProgress own = ListenerProgress.of(reached, before, now);
    return new ListenerProgress(first + own.place(), own.overtaken());
  }
}
