package io.skep.gateway.query;

import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.STATE;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessInstanceState;
import java.util.List;
import java.util.stream.Stream;

/// Conditions of process instances that several queries have.
public final class Instances {
  public static final List<ProcessInstanceState> RUNNING_STATES =
      Stream.of(ProcessInstanceState.values()).filter(ProcessInstanceState::isRunning).toList();

  public static final List<ProcessInstanceState> ENDED_STATES =
      Stream.of(ProcessInstanceState.values()).filter(state -> !state.isRunning()).toList();

  public static final Condition RUNNING = STATE.in(RUNNING_STATES);

  /// No other instance has called it.
  public static final Condition ROOT = PARENT_PROCESS_INSTANCE_KEY.exists(false);

  private Instances() {}

  /// An item belongs to an instance of which a condition holds.
  ///
  /// @param instanceKey the item's field
  public static Condition having(TypedField<Long> instanceKey, Condition ofInstance) {
    return new Condition.Related(
        Entity.PROCESS_INSTANCE, PROCESS_INSTANCE_KEY, instanceKey, ofInstance);
  }
}
