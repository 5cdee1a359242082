package io.skep.gateway.query;

import static io.skep.domain.view.MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_TYPE;
import static io.skep.domain.view.MessageSubscriptionFields.PROPERTIES;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.MessageSubscriptionType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Adds message start events to searches for message subscriptions that use a filter of API version
/// 8.10. Older clients assume that every subscription belongs to a running instance.
final class StartEventSubscriptions {
  private static final Entity ENTITY = Entity.MESSAGE_SUBSCRIPTION;

  private StartEventSubscriptions() {}

  /// Whether a filter names the type of subscriptions, their tool or their connector.
  static boolean areWanted(Condition filter) {
    return switch (filter) {
      case Condition.All(List<Condition> all) ->
          all.stream().anyMatch(StartEventSubscriptions::areWanted);
      case Condition.Any(List<Condition> any) ->
          any.stream().anyMatch(StartEventSubscriptions::areWanted);
      case Condition.Compare(Field field, _, _) ->
          field.equals(MESSAGE_SUBSCRIPTION_TYPE) || PROPERTIES.all().contains(field);
      default -> false;
    };
  }

  /// The filter to send to the histories, with each comparison of the type already evaluated: rows
  /// that earlier releases have moved to PostgreSQL have no type.
  static Condition ofInstances(Condition filter) {
    return switch (filter) {
      case Condition.All(List<Condition> all) ->
          new Condition.All(all.stream().map(StartEventSubscriptions::ofInstances).toList());
      case Condition.Any(List<Condition> any) ->
          new Condition.Any(any.stream().map(StartEventSubscriptions::ofInstances).toList());
      case Condition.Compare(Field field, Operator operator, List<Object> values)
          when field.equals(MESSAGE_SUBSCRIPTION_TYPE) ->
          ConditionCheck.compare(MessageSubscriptionType.PROCESS_EVENT.name(), operator, values)
              ? Condition.ALWAYS
              : ReadRule.NEVER;
      default -> filter;
    };
  }

  /// The start events that fulfil a filter, as subscriptions.
  static List<Hit> matching(Condition filter, List<Hit> starts) {
    var check = new ConditionCheck(_ -> List.of());
    return starts.stream()
        .map(StartEventSubscriptions::subscription)
        .filter(hit -> check.holds(filter, hit))
        .toList();
  }

  private static Hit subscription(Hit start) {
    var values = new Object[ENTITY.fields().size()];
    for (Field field : ENTITY.fields())
      for (Field theirs : Entity.MESSAGE_START.fields())
        if (theirs.name().equals(field.name())) values[field.index()] = start.value(theirs);
    values[ENTITY.key().index()] = start.id();
    values[MESSAGE_SUBSCRIPTION_TYPE.index()] = MessageSubscriptionType.START_EVENT.name();
    values[MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE.index()] =
        MessageSubscriptionState.CREATED.name();
    values[MessageSubscriptionFields.IS_OPEN.index()] = true;
    // Clients require a date, and histories of earlier releases lack the deployment time.
    values[MessageSubscriptionFields.LAST_UPDATED_DATE.index()] =
        Objects.requireNonNullElse(MessageStartFields.DEPLOYMENT_TIME.of(start), 0L);
    return new Hit(start.id(), Arrays.asList(values));
  }
}
