package io.skep.adapter.history.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.EventSubscriptionFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.WaitStateType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What active elements wait for. Events that only accompany an element, such as boundary events,
/// do not count.
final class WaitStateView {
  private static final Table WAITS = Table.of(Entity.WAIT_STATE);
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /// Adds the members of the details that follow the type.
  @FunctionalInterface
  private interface Details {
    void add(JsonObject.Builder to, Function<Field, @Nullable Object> values, long key);
  }

  private WaitStateView() {}

  static List<Views.Source> sources() {
    return List.of(
        source(
            Entity.JOB,
            JobFields.END_TIME.exists(false),
            WaitStateType.JOB,
            null,
            WaitStateView::ofJob),
        source(
            Entity.USER_TASK,
            UserTaskFields.COMPLETION_DATE.exists(false),
            WaitStateType.USER_TASK,
            null,
            WaitStateView::ofTask),
        source(
            Entity.MESSAGE_SUBSCRIPTION,
            MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE.equalTo(
                MessageSubscriptionState.CREATED),
            WaitStateType.MESSAGE,
            WaitStateView::isWaitedFor,
            WaitStateView::ofMessage),
        new Views.Source(
            Entity.EVENT_SUBSCRIPTION,
            Condition.ALWAYS,
            Views.columns(Entity.WAIT_STATE, Entity.EVENT_SUBSCRIPTION, name -> name),
            null,
            false,
            (source, subscription, context, items) -> {
              if (!isBusy(subscription, context))
                items.accept(new Views.Derived(source, subscription, Row.of(WAITS, 0)));
            }));
  }

  /// @param isShown `null` if all items are
  private static Views.Source source(
      Entity stored,
      Condition filter,
      WaitStateType type,
      @Nullable BiPredicate<Item, ItemContext> isShown,
      Details details) {
    Row constants = Row.of(WAITS, 0).set(WaitStateFields.WAIT_STATE_TYPE, type);
    return new Views.Source(
        stored,
        filter,
        Views.columns(Entity.WAIT_STATE, stored, name -> name),
        constants,
        isShown == null,
        (source, item, context, items) -> {
          if (isShown != null && !isShown.test(item, context)) return;
          Supplier<String> json =
              () -> {
                var members =
                    new JsonObject.Builder()
                        .append(WaitStateFields.WAIT_STATE_TYPE.name(), json(type.name()));
                details.add(members, field -> context.value(field, item), item.id());
                return members.build().toString();
              };
          items.accept(
              new Views.Derived(
                  source, item, Row.copyOf(constants).setLater(WaitStateFields.DETAILS, json)));
        });
  }

  private static byte[] json(@Nullable Object value) {
    return value instanceof String text ? Json.quote(text) : String.valueOf(value).getBytes(UTF_8);
  }

  private static void ofJob(
      JsonObject.Builder to, Function<Field, @Nullable Object> values, long key) {
    Object listener = values.apply(JobFields.LISTENER_EVENT_TYPE);
    to.append("jobKey", json(Long.toString(key)))
        .append("jobType", json(values.apply(JobFields.TYPE)))
        .append("jobKind", json(values.apply(JobFields.KIND)))
        .append(
            "listenerEventType",
            json(JobListenerEventType.UNSPECIFIED.name().equals(listener) ? null : listener))
        .append("retries", json(values.apply(JobFields.RETRIES)));
  }

  private static void ofTask(
      JsonObject.Builder to, Function<Field, @Nullable Object> values, long key) {
    String due =
        values.apply(UserTaskFields.DUE_DATE) instanceof Long ms
            ? DATE.format(Instant.ofEpochMilli(ms))
            : null;
    // Clients cannot parse a year with a sign.
    boolean isPlain = due != null && Character.isDigit(due.charAt(0));
    to.append("taskKey", json(Long.toString(key))).append("dueDate", json(isPlain ? due : null));
  }

  private static void ofMessage(
      JsonObject.Builder to, Function<Field, @Nullable Object> values, long key) {
    to.append("messageName", json(values.apply(MessageSubscriptionFields.MESSAGE_NAME)))
        .append("correlationKey", json(values.apply(MessageSubscriptionFields.CORRELATION_KEY)));
  }

  /// Whether a subscription's element is the event itself, or an event-based gateway that waits for
  /// it.
  private static boolean isWaitedFor(Item subscription, ItemContext context) {
    Item element =
        context.value(MessageSubscriptionFields.ELEMENT_INSTANCE_KEY, subscription)
                instanceof Long key
            ? context.items().find(Entity.ELEMENT_INSTANCE, key)
            : null;
    return element != null
        && (element.number(element.table().placeColumn())
                == subscription.number(subscription.table().placeColumn())
            || BpmnElementType.EVENT_BASED_GATEWAY
                .name()
                .equals(context.value(ElementInstanceFields.TYPE, element)));
  }

  /// Whether a subscription is that of an ad-hoc sub-process in which something is active.
  private static boolean isBusy(Item subscription, ItemContext context) {
    if (!WaitStateType.AD_HOC_ACTIVATION
        .name()
        .equals(context.value(EventSubscriptionFields.WAIT_STATE_TYPE, subscription))) return false;
    return hasOpen(
            Entity.ELEMENT_INSTANCE,
            ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY,
            ElementInstanceFields.END_DATE,
            subscription,
            context)
        || hasOpen(
            Entity.JOB, JobFields.ELEMENT_INSTANCE_KEY, JobFields.END_TIME, subscription, context);
  }

  private static boolean hasOpen(
      Entity entity, Field scope, Field end, Item subscription, ItemContext context) {
    Table table = Table.of(entity);
    return !context
        .items()
        .ofInstance(
            entity,
            subscription.instanceKey(),
            item ->
                item.has(table.column(end))
                    || item.number(table.column(scope)) != subscription.id());
  }
}
