package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.job.JobResult;

/// Follow-up commands for the listeners of user tasks.
public sealed interface TaskListenerCommand extends Command {

  /// Continues a user task's transition with the result of a listener's job.
  record ContinueTask(long elementInstanceKey, JobResult result)
      implements TaskListenerCommand, ElementStep {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
