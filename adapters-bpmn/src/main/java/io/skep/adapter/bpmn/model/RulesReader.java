package io.skep.adapter.bpmn.model;

import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.engine.ModelRules;
import org.jspecify.annotations.Nullable;

/// Reads the `zeebe:property` with which a process selects its [ModelRules].
final class RulesReader {
  private RulesReader() {}

  /// `null` for a process without the property, or with an unknown value, which is reported.
  static @Nullable ModelRules read(ProcessOutline outline, Problems problems) {
    for (Placed placed : outline.nodes()) {
      if (placed.role() == ProcessOutline.Role.ITSELF
          && Extensions.properties(placed.node()).stream()
              .anyMatch(property -> property.getKey().equals(ModelRules.PROPERTY)))
        problems.add(
            placed.node(),
            "The property '%s' applies to a whole process. Move it to the process"
                .formatted(ModelRules.PROPERTY));
    }
    ModelRules selected = null;
    for (var property : Extensions.properties(outline.process())) {
      if (!property.getKey().equals(ModelRules.PROPERTY)) continue;
      ModelRules rules = ModelRules.named(property.getValue().strip());
      if (rules == null)
        problems.add(
            outline.process(),
            "Expected the property '%s' to be one of %s, but it is '%s'. Correct or remove it"
                .formatted(ModelRules.PROPERTY, ModelRules.names(), property.getValue()));
      else if (selected != null && selected != rules)
        problems.add(
            outline.process(),
            "The property '%s' has several values. Keep one".formatted(ModelRules.PROPERTY));
      else selected = rules;
    }
    return selected;
  }
}
