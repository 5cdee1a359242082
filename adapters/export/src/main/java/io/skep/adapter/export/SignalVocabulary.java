package io.skep.adapter.export;

import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.BpmnElementType;
import java.util.function.Consumer;

/// What is said of signals and of those who listen for them.
final class SignalVocabulary {
  /// What a start event has, since no instance of it listens.
  private static final long NO_INSTANCE = -1;

  private SignalVocabulary() {}

  static Vocabulary of(SignalEvent event, RecordContext context) {
    return switch (event) {
      case SignalEvent.SignalBroadcast(_, String name, var variables, String tenantId) ->
          signal("BROADCASTED", name, variables, tenantId);
      case SignalEvent.SubscriptionCreated(_, long elementKey, var start, Place place) ->
          subscription("CREATED", elementKey, start, place, context);
      case SignalEvent.SubscriptionDeleted(_, long elementKey, var start, Place place) ->
          subscription("DELETED", elementKey, start, place, context);
    };
  }

  private static Vocabulary signal(
      String intent, String name, JsonObject variables, String tenantId) {
    return new Vocabulary(
        "SIGNAL",
        intent,
        to -> to.text("signalName", name).json("variables", variables).text("tenantId", tenantId));
  }

  private static Vocabulary subscription(
      String intent,
      long elementKey,
      SignalSubscription.Start start,
      Place place,
      RecordContext context) {
    Element event = place.definition().model().element(start.event());
    return subscription(
        intent,
        place.definition(),
        event,
        elementKey,
        start.signalName(),
        to -> {
          to.number("processInstanceKey", place.processInstanceKey());
          InstanceRecordMapper.root(context, to);
        });
  }

  static Vocabulary start(String intent, StartSubscription subscription) {
    return subscription(
        intent,
        subscription.definition(),
        subscription.event(),
        NO_INSTANCE,
        subscription.name(),
        _ -> {});
  }

  private static Vocabulary subscription(
      String intent,
      ProcessDefinition definition,
      Element event,
      long elementKey,
      String signalName,
      Consumer<JsonLine> more) {
    return new Vocabulary(
        "SIGNAL_SUBSCRIPTION",
        intent,
        to ->
            more.accept(
                to.number("processDefinitionKey", definition.key())
                    .text("bpmnProcessId", definition.bpmnProcessId())
                    .text("catchEventId", event.id())
                    .text("bpmnElementType", BpmnElementType.of(event.type()).name())
                    .number("catchEventInstanceKey", elementKey)
                    .text("signalName", signalName)
                    .text("tenantId", definition.tenantId())));
  }
}
