package io.skep.adapter.export;

import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.model.Element;

/// Maps events of conditions and their subscriptions to records.
final class ConditionRecordMapper {
  /// The instance key for a start event's subscription, which belongs to no instance.
  private static final long NO_INSTANCE = -1;

  private ConditionRecordMapper() {}

  static Vocabulary of(ConditionEvent event) {
    return switch (event) {
      case ConditionEvent.ConditionCreated created -> subscription("CREATED", created);
      case ConditionEvent.ConditionTriggered triggered -> subscription("TRIGGERED", triggered);
      case ConditionEvent.ConditionDeleted deleted -> subscription("DELETED", deleted);
      case ConditionEvent.ConditionsEvaluated evaluated ->
          new Vocabulary(
              "CONDITIONAL_EVALUATION",
              "EVALUATED",
              to ->
                  to.number("processDefinitionKey", evaluated.processDefinitionKey())
                      .json("variables", evaluated.variables())
                      .text("tenantId", evaluated.tenantId()));
    };
  }

  private static Vocabulary subscription(String intent, ConditionEvent.OfSubscription event) {
    ProcessDefinition definition = event.place().definition();
    Element element = definition.model().element(event.start().event());
    return subscription(
        intent,
        definition,
        element,
        (ConditionDefinition) Subscriptions.definition(element),
        event.start().interrupting(),
        event.place().key(),
        event.place().processInstanceKey());
  }

  static Vocabulary start(String intent, StartSubscription subscription) {
    var event = (ConditionStartEvent) subscription.event();
    return subscription(
        intent,
        subscription.definition(),
        event,
        event.condition(),
        true,
        NO_INSTANCE,
        NO_INSTANCE);
  }

  private static Vocabulary subscription(
      String intent,
      ProcessDefinition definition,
      Element event,
      ConditionDefinition condition,
      boolean interrupting,
      long elementInstanceKey,
      long processInstanceKey) {
    return new Vocabulary(
        "CONDITIONAL_SUBSCRIPTION",
        intent,
        to ->
            to.number("processDefinitionKey", definition.key())
                .text("bpmnProcessId", definition.bpmnProcessId())
                .number("processInstanceKey", processInstanceKey)
                .number("elementInstanceKey", elementInstanceKey)
                .number("scopeKey", elementInstanceKey)
                .text("catchEventId", event.id())
                .text("condition", condition.condition().text())
                .flag("interrupting", interrupting)
                .text("tenantId", definition.tenantId()));
  }
}
