package io.skep.gateway.instance;

import io.skep.domain.search.Likeness;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.port.in.query.MessageDiagnoses.Difference;
import io.skep.port.in.query.MessageDiagnoses.Kind;
import io.skep.port.in.query.MessageDiagnoses.Nearest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Compares an uncorrelated message with a subscription or a start event, and lists the differences
/// that prevented the correlation. [MessageDiagnosesUseCase] reports the closest candidates.
final class NearMiss {
  /// The nearest first: by what differs, then by the time between the two.
  static final Comparator<NearMiss> NEAREST_FIRST =
      Comparator.<NearMiss>comparingInt(miss -> miss.cost).thenComparingLong(miss -> miss.apartMs);

  private final Hit message;
  private final List<Difference> differences = new ArrayList<>();
  private final Nearest nearest;
  private final Likeness ofName;
  private Likeness ofKey = Likeness.SAME;
  private int cost;
  private long apartMs;

  private NearMiss(Hit message, Nearest other) {
    this.message = message;
    nearest = other;
    ofName = compareName(text(MessageFields.NAME, message), other.messageName());
    if (other.correlationKey() != null)
      ofKey = compareKey(text(MessageFields.CORRELATION_KEY, message), other.correlationKey());
    String tenant = text(MessageFields.TENANT_ID, message);
    if (!tenant.equals(other.tenantId()))
      add(
          Kind.TENANT,
          2,
          "The message belongs to tenant '%s', but the process belongs to tenant '%s'."
              .formatted(tenant, other.tenantId()));
  }

  static NearMiss ofSubscription(Hit message, Hit subscription) {
    var miss =
        new NearMiss(
            message,
            new Nearest(
                text(MessageSubscriptionFields.MESSAGE_NAME, subscription),
                text(MessageSubscriptionFields.CORRELATION_KEY, subscription),
                text(MessageSubscriptionFields.TENANT_ID, subscription),
                text(MessageSubscriptionFields.PROCESS_DEFINITION_ID, subscription),
                text(MessageSubscriptionFields.ELEMENT_ID, subscription),
                number(MessageSubscriptionFields.PROCESS_INSTANCE_KEY, subscription),
                List.of()));
    miss.compareBusinessId(text(MessageSubscriptionFields.BUSINESS_ID, subscription));
    miss.compareTime(subscription);
    return miss;
  }

  /// @param runningKey the instance that kept the message from starting another one, or 0
  /// @param holderKey the instance of the process that ran with the message's business ID, or 0
  static NearMiss ofStart(Hit message, Hit start, long runningKey, long holderKey) {
    var miss =
        new NearMiss(
            message,
            new Nearest(
                text(MessageStartFields.MESSAGE_NAME, start),
                null,
                text(MessageStartFields.TENANT_ID, start),
                text(MessageStartFields.PROCESS_DEFINITION_ID, start),
                text(MessageStartFields.ELEMENT_ID, start),
                0,
                List.of()));
    if (!miss.differences.isEmpty()) return miss;
    if (runningKey != 0)
      miss.add(
          Kind.INSTANCE_RUNNING,
          0,
          "Instance %d, started by a message with the same correlation key, had not ended. Only one such instance runs at a time."
              .formatted(runningKey));
    else if (holderKey != 0)
      miss.add(
          Kind.BUSINESS_ID_IN_USE,
          0,
          "Instance %d, with the same business id, had not ended. While business ids are unique, only one such instance runs at a time."
              .formatted(holderKey));
    else
      miss.add(
          Kind.TOO_EARLY,
          1,
          "The message came too early: start events receive only messages that are published after the process is deployed.");
    return miss;
  }

  /// Whether the candidate is related to the message by a similar name or the same correlation key.
  boolean isRelated() {
    String key = nearest.correlationKey();
    return ofName != Likeness.OTHER
        || (key != null && !key.isEmpty() && ofKey.compareTo(Likeness.CASE) <= 0);
  }

  Nearest nearest() {
    return new Nearest(
        nearest.messageName(),
        nearest.correlationKey(),
        nearest.tenantId(),
        nearest.processDefinitionId(),
        nearest.elementId(),
        nearest.processInstanceKey(),
        List.copyOf(differences));
  }

  private Likeness compareName(String sent, String awaited) {
    Likeness likeness = Likeness.of(sent, awaited);
    String both =
        "the message is named '%s', but the subscription expects '%s'.".formatted(sent, awaited);
    switch (likeness) {
      case SAME -> {}
      case BLANKS -> add(Kind.NAME_BLANKS, 2, "The names differ in whitespace: " + both);
      case CASE -> add(Kind.NAME_CASE, 2, "The names differ in upper and lower case: " + both);
      case SPELLING -> add(Kind.NAME, 3, "The names differ in spelling: " + both);
      case OTHER -> add(Kind.NAME, 7, "The names differ: " + both);
    }
    return likeness;
  }

  /// The keys of unrelated instances often differ in one digit, so that costs more than a typo in a
  /// name.
  private Likeness compareKey(String sent, String awaited) {
    Likeness likeness = Likeness.of(sent, awaited);
    String both =
        "the message has %s, but the subscription expects '%s'."
            .formatted(sent.isEmpty() ? "none" : "'" + sent + "'", awaited);
    switch (likeness) {
      case SAME -> {}
      case BLANKS ->
          add(Kind.CORRELATION_KEY_BLANKS, 2, "The correlation keys differ in whitespace: " + both);
      case CASE ->
          add(
              Kind.CORRELATION_KEY_CASE,
              2,
              "The correlation keys differ in upper and lower case: " + both);
      case SPELLING, OTHER ->
          add(
              Kind.CORRELATION_KEY,
              likeness == Likeness.OTHER ? 9 : 8,
              "The correlation keys differ: " + both);
    }
    return likeness;
  }

  private void compareBusinessId(String awaited) {
    String sent = text(MessageFields.BUSINESS_ID, message);
    if (sent.isEmpty() || sent.equals(awaited)) return;
    add(
        Kind.BUSINESS_ID,
        2,
        "The message is for the business id '%s', but the instance had %s when it began to wait."
            .formatted(sent, awaited.isEmpty() ? "none" : "'" + awaited + "'"));
  }

  /// A subscription has only one timestamp: when it was opened while it is new, and otherwise when
  /// it last changed.
  private void compareTime(Hit subscription) {
    boolean fits = differences.isEmpty();
    var state = MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE.of(subscription);
    long changedMs = number(MessageSubscriptionFields.LAST_UPDATED_DATE, subscription);
    long publishedMs = number(MessageFields.PUBLISH_DATE, message);
    long deadlineMs = number(MessageFields.DEADLINE, message);
    apartMs = Math.abs(changedMs - publishedMs);
    boolean isNew = state == MessageSubscriptionState.CREATED;
    boolean isOpen =
        isNew || Objects.equals(MessageSubscriptionFields.IS_OPEN.of(subscription), true);
    if (!isOpen && changedMs <= publishedMs) {
      add(
          Kind.TOO_LATE,
          1,
          "The message came too late: %s at %s."
              .formatted(
                  state == MessageSubscriptionState.CORRELATED
                      ? "the instance had already received another message"
                      : "the instance had stopped waiting",
                  Instant.ofEpochMilli(changedMs)));
    } else if (changedMs >= deadlineMs && (fits || (isNew && changedMs > deadlineMs))) {
      add(
          Kind.TOO_EARLY,
          1,
          isOpen
              ? "The message came too early: it expired at %s, and the instance began to wait %s. Give it a longer time to live."
                  .formatted(
                      Instant.ofEpochMilli(deadlineMs),
                      isNew ? "at " + Instant.ofEpochMilli(changedMs) : "after that")
              : "The message expired at %s, and the instance stopped waiting at %s. Either the wait began after the message expired, which a longer time to live prevents, or another event ended the wait before the message arrived."
                  .formatted(Instant.ofEpochMilli(deadlineMs), Instant.ofEpochMilli(changedMs)));
    } else if (fits) {
      add(
          Kind.NOT_READY,
          0,
          "The name and correlation key match, but the instance could not receive the message: it was suspended, or its subscription was being opened or closed.");
    }
  }

  private void add(Kind kind, int weight, String text) {
    differences.add(new Difference(kind, text));
    cost += weight;
  }

  static String text(TypedField<String> field, Hit hit) {
    return Objects.requireNonNullElse(field.of(hit), "");
  }

  static long number(TypedField<Long> field, Hit hit) {
    return Objects.requireNonNullElse(field.of(hit), 0L);
  }
}
