package io.skep.adapter.export;

import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.message.MessageContent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.message.Waiting;
import io.skep.domain.view.value.BpmnElementType;
import java.util.function.Consumer;

/// What is said of messages and of those who wait for them.
final class MessageVocabulary {
  private static final String SUBSCRIPTION = "MESSAGE_SUBSCRIPTION";
  private static final String PROCESS_SUBSCRIPTION = "PROCESS_MESSAGE_SUBSCRIPTION";

  /// Where no message is meant.
  private static final long NO_MESSAGE = -1;

  private MessageVocabulary() {}

  static Vocabulary of(MessageEvent event) {
    return switch (event) {
      case MessageEvent.MessagePublished(_, var content) -> message("PUBLISHED", content);
      case MessageEvent.MessageExpired(_, var content) -> message("EXPIRED", content);
      case MessageEvent.SubscriptionCreated(_, var waiting) ->
          subscription("CREATED", waiting, NO_MESSAGE, _ -> {});
      case MessageEvent.MessageCorrelating(_, var waiting, long messageKey, var variables, _) ->
          subscription("CORRELATING", waiting, messageKey, to -> to.json("variables", variables));
      case MessageEvent.MessageCorrelated(_, var waiting, long messageKey) ->
          subscription("CORRELATED", waiting, messageKey, _ -> {});
      case MessageEvent.MessageRejected(_, var waiting, long messageKey) ->
          subscription("REJECTED", waiting, messageKey, _ -> {});
      case MessageEvent.SubscriptionDeleted(_, var waiting) ->
          subscription("DELETED", waiting, NO_MESSAGE, _ -> {});
      case MessageEvent.InstanceStarted started ->
          start(
              "CORRELATED",
              started.subscription(),
              to ->
                  InstanceRecordMapper.businessId(started.content().businessId(), to)
                      .number("processInstanceKey", started.processInstanceKey())
                      .text("correlationKey", started.content().correlationKey())
                      .number("messageKey", started.messageKey())
                      .json("variables", started.content().variables()));
      case MessageEvent.SubscriptionMigrated(_, var waiting) ->
          subscription("MIGRATED", waiting, NO_MESSAGE, _ -> {});
      case MessageEvent.StartReleased _,
          MessageEvent.StartMigrated _,
          MessageEvent.SubscriptionPaused _,
          MessageEvent.MessageRetained _,
          MessageEvent.MessageQueued _,
          MessageEvent.MessageDequeued _,
          MessageEvent.MessageMigrated _,
          MessageEvent.Moved _ ->
          null;
    };
  }

  private static Vocabulary message(String intent, MessageContent content) {
    return new Vocabulary(
        "MESSAGE",
        intent,
        to ->
            InstanceRecordMapper.businessId(content.businessId(), to)
                .text("name", content.name())
                .text("correlationKey", content.correlationKey())
                .text("messageId", content.messageId())
                .number("timeToLive", content.timeToLiveMs())
                .number("deadline", content.deadlineMs())
                .json("variables", content.variables())
                .text("tenantId", content.tenantId()));
  }

  private static Vocabulary subscription(
      String intent, Waiting waiting, long messageKey, Consumer<JsonLine> more) {
    return new Vocabulary(
        SUBSCRIPTION,
        intent,
        to -> {
          to.number("subscriptionKey", waiting.subscriptionKey())
              .number("processInstanceKey", waiting.processInstanceKey())
              .number("elementInstanceKey", waiting.elementInstanceKey())
              .text("bpmnProcessId", waiting.bpmnProcessId())
              .text("messageName", waiting.address().messageName())
              .text("correlationKey", waiting.address().correlationKey())
              .number("messageKey", messageKey)
              .flag("interrupting", waiting.interrupting())
              .text("tenantId", waiting.address().tenantId());
          InstanceRecordMapper.businessId(waiting.businessId(), to);
          more.accept(to);
        });
  }

  static Vocabulary of(ProcessSubscriptionEvent event, RecordContext context) {
    return switch (event) {
      case ProcessSubscriptionEvent.SubscriptionOpening _ ->
          subscription("CREATING", event, context, NO_MESSAGE, _ -> {});
      case ProcessSubscriptionEvent.SubscriptionOpened _ ->
          subscription("CREATED", event, context, NO_MESSAGE, _ -> {});
      case ProcessSubscriptionEvent.MessageCorrelated correlated ->
          subscription(
              "CORRELATED",
              event,
              context,
              correlated.messageKey(),
              to -> to.json("variables", correlated.variables()));
      case ProcessSubscriptionEvent.SubscriptionClosed _ ->
          subscription("DELETED", event, context, NO_MESSAGE, _ -> {});
    };
  }

  private static Vocabulary subscription(
      String intent,
      ProcessSubscriptionEvent event,
      RecordContext context,
      long messageKey,
      Consumer<JsonLine> more) {
    var definition = event.place().definition();
    Element element = definition.model().element(event.start().event());
    return new Vocabulary(
        PROCESS_SUBSCRIPTION,
        intent,
        to -> {
          to.number("processInstanceKey", event.place().processInstanceKey())
              .number("elementInstanceKey", event.elementInstanceKey())
              .text("bpmnProcessId", definition.bpmnProcessId())
              .number("messageKey", messageKey)
              .text("messageName", event.start().messageName())
              .text("correlationKey", event.start().correlationKey())
              .text("elementId", element.id())
              .text("elementType", BpmnElementType.of(element.type()).name())
              .number("processDefinitionKey", definition.key())
              .number("subscriptionKey", event.key())
              .flag("interrupting", event.start().interrupting())
              .text("tenantId", definition.tenantId());
          InstanceRecordMapper.root(context, to);
          if (context != null)
            InstanceRecordMapper.businessId(context.details().businessIdOf(event.key()), to);
          more.accept(to);
        });
  }

  static Vocabulary start(String intent, StartSubscription subscription, Consumer<JsonLine> more) {
    return new Vocabulary(
        "MESSAGE_START_EVENT_SUBSCRIPTION",
        intent,
        to -> {
          to.number("processDefinitionKey", subscription.definition().key())
              .text("bpmnProcessId", subscription.bpmnProcessId())
              .text("startEventId", subscription.event().id())
              .text("messageName", subscription.name())
              .text("tenantId", subscription.definition().tenantId());
          more.accept(to);
        });
  }
}
