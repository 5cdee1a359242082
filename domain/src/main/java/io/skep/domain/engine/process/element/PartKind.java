package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.compensation.Compensations;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.engine.process.timer.Timers;
import io.skep.domain.engine.process.usertask.TaskDrafts;
import io.skep.domain.engine.process.usertask.TaskListeners;

/// The kinds of [Part] that an element instance can have. When the instance ends, its parts end in
/// this order.
@SuppressWarnings("ImmutableEnumChecker") // nothing changes after the constructor
public enum PartKind implements Numbered {
  JOB(1, (key, _, turn) -> Jobs.cancel(key, turn)),
  INCIDENT(2, (key, _, turn) -> Incidents.end(key, turn)),
  MESSAGE_SUBSCRIPTION(3, ProcessSubscriptions::close),
  TIMER(4, Timers::cancel),
  SIGNAL_SUBSCRIPTION(5, Signals::close),
  COMPENSATION(6, Compensations::end),
  CONDITION(7, Conditions::close),
  TASK_DRAFT(9, TaskDrafts::end),
  /// Comes last, because a task listener may have to run before the user task ends.
  USER_TASK(8, (key, _, turn) -> TaskListeners.cancel(key, turn));

  static final PartKind[] ALL = values();

  private final int number;
  private final End end;

  PartKind(int number, End end) {
    this.number = number;
    this.end = end;
  }

  /// Ends a part whose element instance ends.
  @FunctionalInterface
  interface End {
    public void end(long key, ElementInstance holder, Turn turn);
  }

  @Override
  public int number() {
    return number;
  }

  public void end(long key, ElementInstance holder, Turn turn) {
    end.end(key, holder, turn);
  }

  /// The key of the element instance that has the part with a key; 0 if there is no such part.
  public long holderOf(long key, State state) {
    Part part = state.elements().parts(this).get(key);
    return part == null ? 0 : part.elementInstanceKey();
  }
}
