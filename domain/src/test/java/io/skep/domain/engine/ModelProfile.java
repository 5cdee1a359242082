package io.skep.domain.engine;

import io.skep.domain.engine.ModelGenerator.Option;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import java.util.List;

/// What a [ModelGenerator] generates for one kind of test: which blocks, how often, and with which
/// expressions and events. Methods that add or configure act on the generator's current element.
interface ModelProfile {
  /// Adds one block, after which another can follow.
  void block(int depth);

  /// Adds what follows a boundary event, a handler's start event or an ad-hoc activity.
  default void sidePath(int depth) {
    block(depth);
  }

  /// A block has the option in one of so many cases; 0 for never.
  int oneIn(Option option);

  /// How many branches a gateway may have in addition to the first; 2 or more.
  int width();

  /// Adds what a process has before its start event.
  default void configureProcess() {}

  void configureTask();

  /// Configures a compensation handler.
  default void configureCompensation() {
    configureTask();
  }

  void addListeners();

  void addMappings();

  Assignment assignment();

  /// The job type of a user task's listener, `null` for no listener.
  Expression taskListener(JobKind kind);

  Each multiInstance();

  /// The settings of an ad-hoc sub-process that begins with these activities.
  AdHocDraft adHoc(List<String> first);

  /// An expression with this value, perhaps only after an incident has been resolved.
  Expression constant(Object value);

  /// The condition of a branch, which may or may not hold.
  Expression condition(int branch);

  /// An event after an event-based gateway.
  EventDefinition racingEvent(String elementId, boolean isLast);

  EventDefinition handlerEvent(boolean interrupting);

  EventDefinition boundaryEvent(boolean interrupting);
}
