package io.skep.analysis.scenario;

import io.skep.analysis.scenario.Check.ElementsState;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.Observations.Instance;
import io.skep.analysis.scenario.Observations.Seen;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Evaluates [Check.HasElements] for one instance.
record ElementChecks(Instance instance, ModelNames names) {

  /// Returns `null` if the check holds.
  @Nullable String problemOf(Check.HasElements check) {
    for (Selector one : check.elements())
      if (!names.has(instance.processId, one))
        return "Expected the process '%s' to have the element %s, but it does not.%s"
            .formatted(
                instance.processId,
                Checks.quoted(one.values().toList()),
                names.hint(one.target().name()));
    InstanceState state =
        switch (check.state()) {
          case ACTIVE, NOT_ACTIVE, ACTIVE_EXACTLY -> InstanceState.ACTIVE;
          case COMPLETED, COMPLETED_IN_ORDER -> InstanceState.COMPLETED;
          case TERMINATED -> InstanceState.TERMINATED;
          case NOT_ACTIVATED -> null;
        };
    List<String> ids =
        instance.elements.values().stream()
            .filter(one -> state == null || one.state() == state)
            .map(Seen::id)
            .toList();
    if (holds(check, ids)) return null;
    List<String> expected =
        check.elements().stream()
            .map(one -> names.label(instance.processId, one.target().name()))
            .toList();
    return "Expected %s to be %s%s, but the %s elements are: %s"
        .formatted(
            Checks.quoted(expected),
            check.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            check.amount() == 0
                ? ""
                : check.amount() == 1 ? " once" : " %d times".formatted(check.amount()),
            state == null ? "activated" : state.word(),
            ids.isEmpty()
                ? "none"
                : Paths.around(Checks.labels(ids, instance, names), ids.size())
                    .replace(" > ", ", "));
  }

  /// @param ids of the element instances that have the state
  private boolean holds(Check.HasElements check, List<String> ids) {
    List<Selector> selectors = check.elements();
    if (check.state() == ElementsState.COMPLETED_IN_ORDER) {
      int next = 0;
      for (String id : ids) if (next < selectors.size() && matches(selectors.get(next), id)) next++;
      return next == selectors.size();
    }
    if (check.state() == ElementsState.ACTIVE_EXACTLY
        && !ids.stream().allMatch(id -> selectors.stream().anyMatch(one -> matches(one, id))))
      return false;
    boolean isNegative =
        check.state() == ElementsState.NOT_ACTIVE || check.state() == ElementsState.NOT_ACTIVATED;
    return selectors.stream()
        .mapToLong(one -> ids.stream().filter(id -> matches(one, id)).count())
        .allMatch(
            count -> check.amount() > 0 ? count == check.amount() : (count == 0) == isNegative);
  }

  private boolean matches(Selector selector, String id) {
    return selector.matches(instance.processId, id, names);
  }
}
