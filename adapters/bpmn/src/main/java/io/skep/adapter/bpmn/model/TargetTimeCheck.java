package io.skep.adapter.bpmn.model;

import static io.skep.domain.view.TargetTime.PROPERTY;

import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.view.TargetTime;
import java.util.List;
import java.util.Map;

/// Reports a [TargetTime] that is invalid or misplaced, and would therefore be ignored.
final class TargetTimeCheck {
  private TargetTimeCheck() {}

  static void check(ProcessOutline outline, Problems problems) {
    List<String> values = valuesOf(outline.process());
    if (values.size() > 1)
      problems.add(
          outline.process(),
          "The property '%s' is set more than once. Remove all but one".formatted(PROPERTY));
    for (String value : values)
      if (!value.isBlank() && TargetTime.parseMs(value) == null)
        problems.add(
            outline.process(),
            "Expected the property '%s' to be a duration such as PT4H or P14D, from 1 second to 3650 days, but it is '%s'. Write weeks and months as days"
                .formatted(PROPERTY, value));
    for (Placed placed : outline.nodes())
      if (placed.role() == ProcessOutline.Role.ITSELF && !valuesOf(placed.node()).isEmpty())
        problems.add(
            placed.node(),
            "The property '%s' applies to a whole process. Move it to the process, or give a user task a due date"
                .formatted(PROPERTY));
  }

  private static List<String> valuesOf(BaseElement element) {
    return Extensions.properties(element).stream()
        .filter(property -> property.getKey().equals(PROPERTY))
        .map(Map.Entry::getValue)
        .toList();
  }
}
