package io.skep.adapter.bpmn.model;

import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.engine.ModelRules;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/// Reads the `zeebe:property` with which a process or DMN file selects its [ModelRules].
public final class RulesReader {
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
      if (property.getKey().equals(ModelRules.PROPERTY))
        selected = select(selected, property.getValue(), outline.process(), problems);
    }
    return selected;
  }

  /// Reads one more value of the property, and reports it if it is unknown or conflicts.
  ///
  /// @param selected the rules that the earlier values select; `null` if there are none
  /// @return the rules that are selected now
  public static @Nullable ModelRules select(
      @Nullable ModelRules selected, String value, ModelElementInstance owner, Problems problems) {
    ModelRules rules = ModelRules.named(value.strip());
    if (rules == null)
      problems.add(
          owner,
          "Expected the property '%s' to be one of %s, but it is '%s'. Correct or remove it"
              .formatted(ModelRules.PROPERTY, ModelRules.names(), value));
    else if (selected != null && selected != rules)
      problems.add(
          owner, "The property '%s' has several values. Keep one".formatted(ModelRules.PROPERTY));
    return selected == null ? rules : selected;
  }
}
