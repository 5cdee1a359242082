package io.skep.gateway.query;

import static io.skep.domain.view.ProcessInstanceFields.STATE;

import io.skep.domain.engine.Rejection;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ProcessInstanceState;
import java.util.Arrays;
import java.util.List;

/// Narrows a filter of process instances to the states that a command applies to.
public final class InstanceStates {
  private InstanceStates() {}

  /// The instances that match a filter and are in one of the states.
  ///
  /// @throws QueryRejectedException if the filter allows none of the states
  public static Condition among(List<ProcessInstanceState> states, Condition filter) {
    if (states.stream().noneMatch(state -> allows(filter, state))) {
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected filter.state to allow one of %s, which this command applies to, but it does not: change the state or leave it out"
              .formatted(states));
    }
    return Condition.all(STATE.in(states), filter);
  }

  /// Does not inspect alternatives, because an alternative that matches nothing is not an error.
  private static boolean allows(Condition filter, ProcessInstanceState state) {
    return switch (filter) {
      case Condition.All(List<Condition> all) -> all.stream().allMatch(each -> allows(each, state));
      case Condition.Compare compare when compare.field().equals(STATE) -> {
        var values = new Object[Entity.PROCESS_INSTANCE.fields().size()];
        values[STATE.index()] = STATE.untyped(state);
        yield new ConditionCheck(_ -> List.of()).holds(compare, new Hit(0, Arrays.asList(values)));
      }
      default -> true;
    };
  }
}
