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

/// Search conditions on process instances that several queries share.
public final class Instances {
  public static final List<ProcessInstanceState> RUNNING_STATES =
      Stream.of(ProcessInstanceState.values()).filter(ProcessInstanceState::isRunning).toList();

  public static final List<ProcessInstanceState> ENDED_STATES =
      Stream.of(ProcessInstanceState.values()).filter(state -> !state.isRunning()).toList();

  public static final Condition RUNNING = STATE.in(RUNNING_STATES);

  /// Matches instances that no other instance has called.
  public static final Condition ROOT = PARENT_PROCESS_INSTANCE_KEY.exists(false);

  private Instances() {}

  /// Matches the items whose process instance matches a condition.
  ///
  /// @param instanceKey the item's field with the key of its instance
  public static Condition having(TypedField<Long> instanceKey, Condition ofInstance) {
    return new Condition.Related(
        Entity.PROCESS_INSTANCE, PROCESS_INSTANCE_KEY, instanceKey, ofInstance);
  }
}
