package io.skep.analysis.explain;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.value.ElementInstanceState;
import java.util.HashMap;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the gateways at which the tokens of a scope wait. The history has no tokens, so they
/// follow from how often the elements before a gateway have completed.
///
/// @param model `null` if the caller may not read it
record Joins(@Nullable ModelDescription model, HistoryReader reader) {

  /// The joining gateways, as `Name (id)` or `id`, that have run less often than an element before
  /// them. After a splitting gateway, that includes those of branches that it did not take.
  List<String> waitingIn(long processInstanceKey, long scopeKey) {
    if (model == null) return List.of();
    Condition completed =
        Condition.all(
            ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(processInstanceKey),
            ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.equalTo(scopeKey),
            ElementInstanceFields.STATE.equalTo(ElementInstanceState.COMPLETED));
    var runs = new HashMap<String, Long>();
    var tally =
        new Tally(
            Entity.ELEMENT_INSTANCE, completed, List.of(ElementInstanceFields.ELEMENT_ID), null);
    for (Tally.Group group : reader.count(tally))
      runs.put(String.valueOf(group.values().getFirst()), group.count());
    var waiting = new TreeSet<String>();
    for (var source : runs.entrySet())
      for (String target : model.flowTargets().getOrDefault(source.getKey(), List.of()))
        if (runs.getOrDefault(target, 0L) < source.getValue() && isJoin(target, model))
          waiting.add(labelOf(target, model));
    return List.copyOf(waiting);
  }

  private static String labelOf(String id, ModelDescription model) {
    String name = model.names().get(id);
    return name == null ? id : "%s (%s)".formatted(name.strip().replaceAll("\\s+", " "), id);
  }

  private static boolean isJoin(String id, ModelDescription model) {
    return model.element(id).type().matches("(parallel|inclusive)Gateway")
        && model.flowTargets().values().stream().flatMap(List::stream).filter(id::equals).count()
            > 1;
  }
}
