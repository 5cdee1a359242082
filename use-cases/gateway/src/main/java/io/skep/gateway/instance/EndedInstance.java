package io.skep.gateway.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Reads from the history what a restart needs to know about an ended instance.
final class EndedInstance {
  private final Queries queries;
  private final Hit instance;
  private final TenantScope parts;

  EndedInstance(Queries queries, Hit instance, TenantScope scope) {
    this.queries = queries;
    this.instance = instance;
    // The values are copied, and not shown.
    parts = PermissionBypass.toPartsOf(instance, scope).masking(MaskedVariables.NONE);
  }

  /// The variables of the root scope, with the given ones added or in their place.
  CompletionStage<JsonObject> variables(JsonObject given) {
    return variablesOf(instance.id(), given);
  }

  /// How the instance was started. Each part has two sources: the instance's own row has what a
  /// restart or an import recorded.
  CompletionStage<OriginalStart> start() {
    Condition startEvent =
        Condition.all(
            ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(instance.id()),
            ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.equalTo(instance.id()),
            ElementInstanceFields.TYPE.equalTo(BpmnElementType.START_EVENT));
    Condition startMessage =
        Condition.all(
            CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY.equalTo(instance.id()),
            CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY.exists(false));
    return first(Entity.CORRELATED_MESSAGE_SUBSCRIPTION, startMessage)
        .thenApply(message -> message.map(EndedInstance::startBy).orElseGet(this::recordedStart))
        .thenCompose(
            start ->
                first(Entity.ELEMENT_INSTANCE, startEvent)
                    .thenCompose(
                        event ->
                            event.isEmpty()
                                ? completedFuture(start)
                                : startAt(event.get(), start.correlationKey())));
  }

  private static OriginalStart startBy(Hit message) {
    return new OriginalStart(
        requireNonNull(CorrelatedMessageSubscriptionFields.ELEMENT_ID.of(message)),
        requireNonNull(CorrelatedMessageSubscriptionFields.PROCESS_DEFINITION_KEY.of(message)),
        requireNonNullElse(CorrelatedMessageSubscriptionFields.CORRELATION_KEY.of(message), ""),
        JsonObject.empty());
  }

  private OriginalStart recordedStart() {
    return new OriginalStart(
        requireNonNullElse(ProcessInstanceFields.RESTART_EVENT_ID.of(instance), ""),
        requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance)),
        requireNonNullElse(ProcessInstanceFields.START_CORRELATION_KEY.of(instance), ""),
        JsonObject.empty());
  }

  private CompletionStage<OriginalStart> startAt(Hit event, String correlationKey) {
    return variablesOf(event.id(), JsonObject.empty())
        .thenApply(
            payload ->
                new OriginalStart(
                    requireNonNull(ElementInstanceFields.ELEMENT_ID.of(event)),
                    requireNonNull(ElementInstanceFields.PROCESS_DEFINITION_KEY.of(event)),
                    correlationKey,
                    payload));
  }

  private CompletionStage<Optional<Hit>> first(Entity entity, Condition condition) {
    return queries
        .search(parts, new Search(entity, condition, List.of(), Page.first(1), true))
        .thenApply(found -> found.hits().stream().findFirst());
  }

  private CompletionStage<JsonObject> variablesOf(long scopeKey, JsonObject given) {
    Condition its =
        Condition.all(
            VariableFields.PROCESS_INSTANCE_KEY.equalTo(instance.id()),
            VariableFields.SCOPE_KEY.equalTo(scopeKey));
    return queries
        .all(parts, Entity.VARIABLE, its, true)
        .thenApply(
            found -> {
              var values = new LinkedHashMap<String, byte[]>();
              for (Hit each : found)
                values.put(
                    VariableFields.NAME.of(each),
                    requireNonNull(VariableFields.VALUE.of(each)).getBytes(UTF_8));
              for (int i = 0; i < given.size(); i++) values.put(given.name(i), given.value(i));
              return JsonObject.of(List.copyOf(values.keySet()), List.copyOf(values.values()));
            });
  }
}
