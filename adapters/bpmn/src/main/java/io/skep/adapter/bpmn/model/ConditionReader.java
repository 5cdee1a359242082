package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.ConditionalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeConditionalFilter;
import io.skep.adapter.bpmn.feel.VariableNames;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import java.util.List;

/// Reads the conditions that events wait for.
record ConditionReader(Expressions expressions) {

  ConditionDefinition read(ConditionalEventDefinition definition) {
    var condition = definition.getCondition();
    var expression =
        expressions.feel(condition == null ? null : condition.getTextContent(), definition);
    var events = variableEvents(definition);
    return new ConditionDefinition(
        expression,
        VariableNames.of(expression),
        events.contains("create"),
        events.contains("update"));
  }

  /// The checks of the library know which there are.
  private static List<String> variableEvents(ConditionalEventDefinition definition) {
    for (var filter : Extensions.of(definition, ZeebeConditionalFilter.class)) {
      var events = filter.getVariableEvents();
      if (events != null && !events.isBlank()) return List.of(events.strip().split("\\s*,\\s*"));
    }
    return List.of("create", "update");
  }
}
