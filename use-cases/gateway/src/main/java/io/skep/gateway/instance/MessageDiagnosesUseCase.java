package io.skep.gateway.instance;

import static io.skep.domain.view.MessageSubscriptionFields.CORRELATION_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.MESSAGE_NAME;
import static io.skep.gateway.instance.NearMiss.number;
import static io.skep.gateway.instance.NearMiss.text;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.Likeness;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.MessageState;
import io.skep.gateway.query.Instances;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.MessageDiagnoses;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains why a message was or was not correlated. For an uncorrelated message, a few bounded
/// searches find similar subscriptions and start events, and [NearMiss] ranks them.
final class MessageDiagnosesUseCase implements MessageDiagnoses {
  /// How many of the newest results each search returns.
  private static final int CANDIDATES = 100;

  private static final int SIMILAR_NAMES = 10;

  /// A longer correlation key is searched only for an exact match.
  private static final int PATTERN_CHARS = 200;

  private final Queries queries;

  @Inject
  MessageDiagnosesUseCase(Queries queries) {
    this.queries = queries;
  }

  @Override
  public CompletionStage<Diagnosis> of(TenantScope scope, long messageKey) {
    return queries
        .one(scope, Entity.MESSAGE, messageKey)
        .thenCompose(
            message ->
                MessageFields.STATE.of(message) == MessageState.CORRELATED
                    ? correlated(scope, message)
                    : missed(scope, message));
  }

  private CompletionStage<Diagnosis> correlated(TenantScope scope, Hit message) {
    return queries
        .all(
            scope,
            Entity.CORRELATED_MESSAGE_SUBSCRIPTION,
            CorrelatedMessageSubscriptionFields.MESSAGE_KEY.equalTo(message.id()),
            false)
        .thenApply(found -> new Diagnosis(message, found, null));
  }

  private CompletionStage<Diagnosis> missed(TenantScope scope, Hit message) {
    return similarNames(scope, text(MessageFields.NAME, message))
        .thenCompose(names -> subscriptions(scope, message, names))
        .thenCombine(
            starts(scope, message),
            (some, others) ->
                Stream.concat(some.stream(), others.stream())
                    .filter(NearMiss::isRelated)
                    .min(NearMiss.NEAREST_FIRST))
        .thenApply(
            nearest ->
                new Diagnosis(message, List.of(), nearest.map(NearMiss::nearest).orElse(null)));
  }

  /// Includes the name itself, which is the only result if there are too many names to count.
  private CompletionStage<List<String>> similarNames(TenantScope scope, String name) {
    return queries
        .count(
            scope,
            new Tally(Entity.MESSAGE_SUBSCRIPTION, Condition.ALWAYS, List.of(MESSAGE_NAME), null))
        .exceptionally(_ -> List.of())
        .thenApply(
            groups ->
                Stream.concat(
                        Stream.of(name),
                        groups.stream().map(group -> String.valueOf(group.values().getFirst())))
                    .filter(other -> Likeness.of(name, other) != Likeness.OTHER)
                    .distinct()
                    .sorted(Comparator.comparingInt(other -> Likeness.rank(name, other)))
                    .limit(SIMILAR_NAMES)
                    .toList());
  }

  private CompletionStage<List<NearMiss>> subscriptions(
      TenantScope scope, Hit message, List<String> names) {
    String key = text(MessageFields.CORRELATION_KEY, message);
    String bare = Likeness.withoutBlanks(key);
    Condition named = MESSAGE_NAME.in(names);
    Condition keyed =
        CORRELATION_KEY.in(
            Stream.of(
                    key,
                    key.strip(),
                    bare,
                    bare.toLowerCase(Locale.ROOT),
                    bare.toUpperCase(Locale.ROOT))
                .distinct()
                .toList());
    Condition isOpen = MessageSubscriptionFields.IS_OPEN.equalTo(true);
    var conditions =
        new ArrayList<>(
            List.of(Condition.all(named, keyed), keyed, Condition.all(named, isOpen), named));
    if (!bare.isEmpty() && key.length() <= PATTERN_CHARS)
      conditions.add(Condition.all(named, inAnyCaseOrPadded(key.strip())));
    CompletionStage<List<NearMiss>> all = completedFuture(List.of());
    for (Condition condition : conditions) {
      var newest =
          new Search(
              Entity.MESSAGE_SUBSCRIPTION,
              condition,
              List.of(new Order(MessageSubscriptionFields.LAST_UPDATED_DATE, true)),
              Page.first(CANDIDATES),
              false);
      all =
          all.thenCombine(
              queries.search(scope, newest),
              (before, found) ->
                  Stream.concat(
                          before.stream(),
                          found.hits().stream().map(hit -> NearMiss.ofSubscription(message, hit)))
                      .toList());
    }
    return all;
  }

  /// Matches too much: patterns cannot ignore case, so any character may stand for a letter.
  private static Condition inAnyCaseOrPadded(String key) {
    var pattern = new StringBuilder();
    key.codePoints()
        .forEach(
            point -> {
              if (Character.isLetter(point)) pattern.append('?');
              else
                pattern
                    .append(point == '*' || point == '?' || point == '\\' ? "\\" : "")
                    .appendCodePoint(point);
            });
    return new Condition.Any(
        Stream.of(
                pattern.toString(),
                pattern + " *",
                "* " + pattern,
                "* " + pattern + " *",
                pattern + "\n",
                pattern + "\r\n")
            .map(each -> CORRELATION_KEY.compare(Operator.LIKE, each))
            .toList());
  }

  private CompletionStage<List<NearMiss>> starts(TenantScope scope, Hit message) {
    return queries
        .all(scope, Entity.MESSAGE_START, Condition.ALWAYS, false)
        .thenCompose(
            starts ->
                running(scope, message)
                    .thenCombine(
                        holders(scope, message),
                        (running, holders) ->
                            starts.stream()
                                .map(
                                    start -> {
                                      String processId =
                                          text(MessageStartFields.PROCESS_DEFINITION_ID, start);
                                      return NearMiss.ofStart(
                                          message,
                                          start,
                                          running.getOrDefault(processId, 0L),
                                          holders.getOrDefault(processId, 0L));
                                    })
                                .toList()));
  }

  /// By process, a root instance with the message's business id that ran when the message came.
  private CompletionStage<Map<String, Long>> holders(TenantScope scope, Hit message) {
    String businessId = MessageFields.BUSINESS_ID.of(message);
    if (businessId == null) return completedFuture(Map.of());
    long publishedMs = number(MessageFields.PUBLISH_DATE, message);
    Condition held =
        Condition.all(
            ProcessInstanceFields.BUSINESS_ID.equalTo(businessId),
            ProcessInstanceFields.TENANT_ID.equalTo(text(MessageFields.TENANT_ID, message)),
            ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY.exists(false),
            ProcessInstanceFields.START_DATE.compare(Operator.LESS_OR_EQUAL, publishedMs),
            notEndedAt(publishedMs));
    return queries
        .search(
            scope,
            new Search(Entity.PROCESS_INSTANCE, held, List.of(), Page.first(CANDIDATES), false))
        .thenApply(
            found ->
                found.hits().stream()
                    .collect(
                        Collectors.toMap(
                            hit -> text(ProcessInstanceFields.PROCESS_DEFINITION_ID, hit),
                            Hit::id,
                            Math::max)));
  }

  private static Condition notEndedAt(long timeMs) {
    return new Condition.Any(
        List.of(
            Instances.RUNNING,
            ProcessInstanceFields.END_DATE.compare(Operator.GREATER_OR_EQUAL, timeMs)));
  }

  /// By process, the instance that a message with the same key had started, and that ran when this
  /// one came.
  private CompletionStage<Map<String, Long>> running(TenantScope scope, Hit message) {
    long publishedMs = number(MessageFields.PUBLISH_DATE, message);
    Condition started =
        Condition.all(
            CorrelatedMessageSubscriptionFields.CORRELATION_KEY.equalTo(
                text(MessageFields.CORRELATION_KEY, message)),
            CorrelatedMessageSubscriptionFields.TENANT_ID.equalTo(
                text(MessageFields.TENANT_ID, message)),
            CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY.exists(false),
            CorrelatedMessageSubscriptionFields.CORRELATION_TIME.compare(
                Operator.LESS_OR_EQUAL, publishedMs),
            Instances.having(
                CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY, notEndedAt(publishedMs)));
    return queries
        .all(scope, Entity.CORRELATED_MESSAGE_SUBSCRIPTION, started, false)
        .thenApply(
            found ->
                found.stream()
                    .collect(
                        Collectors.toMap(
                            hit ->
                                text(
                                    CorrelatedMessageSubscriptionFields.PROCESS_DEFINITION_ID, hit),
                            hit ->
                                number(
                                    CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY, hit),
                            Math::max)));
  }
}
