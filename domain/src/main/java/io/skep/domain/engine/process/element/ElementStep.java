package io.skep.domain.engine.process.element;

import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;

/// A follow-up command that belongs to one element instance. A suspension or an incident can hold
/// it back, and it is migrated and exported with its process instance.
public sealed interface ElementStep
    permits ElementCommand, CheckCondition, ContinueTask, ContinueAdHoc {

  /// A step that enters an element.
  interface Entering {
    /// The key of the container instance that the element is entered in.
    long scopeKey();

    /// The element's index in the process model.
    int element();
  }
}
