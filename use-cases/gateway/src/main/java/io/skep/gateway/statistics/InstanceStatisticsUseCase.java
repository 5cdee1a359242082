package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.MESSAGE_SUBSCRIPTION;
import static io.skep.domain.view.Entity.PROCESS_DEFINITION;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.gateway.query.Instances;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.Queries;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Statistics of process instances, computed from counts of the history.
final class InstanceStatisticsUseCase implements InstanceStatistics {
  private final Queries queries;
  private final Clock clock;

  @Inject
  InstanceStatisticsUseCase(Queries queries, Clock clock) {
    this.clock = clock;
    this.queries = queries;
  }

  // ---- running instances

  @Override
  public CompletionStage<List<OfVersion>> runningByVersion(TenantScope scope, Condition filter) {
    var tally =
        new Tally(
            PROCESS_INSTANCE,
            Condition.all(Instances.RUNNING, filter),
            List.of(
                ProcessInstanceFields.PROCESS_DEFINITION_ID,
                ProcessInstanceFields.TENANT_ID,
                ProcessInstanceFields.PROCESS_DEFINITION_VERSION,
                ProcessInstanceFields.PROCESS_DEFINITION_KEY,
                ProcessInstanceFields.PROCESS_DEFINITION_NAME,
                ProcessInstanceFields.HAS_INCIDENT),
            null);
    return rows(scope, tally).thenApply(InstanceStatisticsUseCase::versions);
  }

  private static List<OfVersion> versions(List<Group> groups) {
    Map<Definition, Running> counts = new LinkedHashMap<>();
    for (Group group : groups) {
      var definition =
          new Definition(
              group.value(ProcessInstanceFields.PROCESS_DEFINITION_ID),
              group.value(ProcessInstanceFields.TENANT_ID),
              group.value(ProcessInstanceFields.PROCESS_DEFINITION_VERSION),
              group.value(ProcessInstanceFields.PROCESS_DEFINITION_KEY),
              group.value(ProcessInstanceFields.PROCESS_DEFINITION_NAME));
      Running running =
          group.isTrue(ProcessInstanceFields.HAS_INCIDENT)
              ? new Running(0, group.count())
              : new Running(group.count(), 0);
      counts.merge(definition, running, InstanceStatisticsUseCase::sum);
    }
    return counts.keySet().stream()
        .map(each -> new OfVersion(each, requireNonNull(counts.get(each))))
        .toList();
  }

  private static Running sum(Running a, Running b) {
    return new Running(
        a.withoutIncident() + b.withoutIncident(), a.withIncident() + b.withIncident());
  }

  @Override
  public CompletionStage<List<OfProcess>> runningByProcess(TenantScope scope, Condition filter) {
    return runningByVersion(scope, filter).thenApply(InstanceStatisticsUseCase::processes);
  }

  /// @param versions rising within each process
  private static List<OfProcess> processes(List<OfVersion> versions) {
    Map<List<String>, OfProcess> byProcess = new LinkedHashMap<>();
    for (OfVersion version : versions) {
      Definition definition = version.definition();
      byProcess.merge(
          Arrays.asList(definition.id(), definition.tenantId()),
          new OfProcess(definition, false, version.running()),
          (older, newer) -> new OfProcess(definition, true, sum(older.running(), newer.running())));
    }
    return List.copyOf(byProcess.values());
  }

  // ---- elements

  @Override
  public CompletionStage<List<OfElement>> elementsOfInstance(
      TenantScope scope, long processInstanceKey) {
    Condition its = ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(processInstanceKey);
    return queries
        .one(scope, PROCESS_INSTANCE, processInstanceKey)
        .thenCompose(_ -> elements(scope, its));
  }

  @Override
  public CompletionStage<List<OfElement>> elementsOfDefinition(
      TenantScope scope, long definitionKey, Condition filter, boolean withEnded) {
    return elements(scope, inDefinition(definitionKey, filter, withEnded));
  }

  @Override
  public CompletionStage<List<OfElement>> itemsOfDefinition(
      TenantScope scope, long definitionKey, Condition filter, boolean withEnded) {
    Condition condition = inDefinition(definitionKey, filter, withEnded);
    return elementGroups(scope, condition, ElementInstanceFields.TYPE)
        .thenCompose(
            groups -> {
              List<Group> kept =
                  groups.stream().filter(each -> !isBody(each) || isActive(each)).toList();
              return bodiesWithActiveItems(scope, condition, kept)
                  .thenApply(bodies -> byElement(without(bodies, kept)));
            });
  }

  /// Counts the multi-instance bodies that have an active item and no incident, by element ID.
  private CompletionStage<Map<String, Long>> bodiesWithActiveItems(
      TenantScope scope, Condition condition, List<Group> groups) {
    TypedField<String> id = ElementInstanceFields.ELEMENT_ID;
    Set<String> ids =
        groups.stream().filter(each -> isBody(each)).map(each -> each.value(id)).collect(toSet());
    if (ids.isEmpty()) return completedFuture(Map.of());
    Field body = ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY;
    Condition items =
        Condition.all(
            condition,
            id.in(ids),
            ElementInstanceFields.STATE.equalTo(ElementInstanceState.ACTIVE),
            ElementInstanceFields.TYPE.compare(
                Operator.NOT_EQUAL, BpmnElementType.MULTI_INSTANCE_BODY),
            new Condition.Unrelated(
                new Condition.Related(
                    ELEMENT_INSTANCE,
                    ElementInstanceFields.ELEMENT_INSTANCE_KEY,
                    body,
                    ElementInstanceFields.HAS_INCIDENT.equalTo(true))));
    return rows(scope, new Tally(ELEMENT_INSTANCE, items, List.of(id), body))
        .thenApply(found -> found.stream().collect(toMap(each -> each.value(id), Group::count)));
  }

  private static List<Group> without(Map<String, Long> bodies, List<Group> groups) {
    return groups.stream()
        .map(
            each -> {
              if (!isBody(each) || each.isTrue(ElementInstanceFields.HAS_INCIDENT)) return each;
              long others = bodies.getOrDefault(each.value(ElementInstanceFields.ELEMENT_ID), 0L);
              // More bodies may have started since the first count.
              return new Group(each.by(), each.values(), Math.max(0, each.count() - others));
            })
        .toList();
  }

  private static boolean isBody(Group group) {
    return group.value(ElementInstanceFields.TYPE) == BpmnElementType.MULTI_INSTANCE_BODY;
  }

  private static boolean isActive(Group group) {
    return group.value(ElementInstanceFields.STATE) == ElementInstanceState.ACTIVE;
  }

  private static Condition inDefinition(long definitionKey, Condition filter, boolean withEnded) {
    Condition instances = withEnded ? filter : Condition.all(Instances.RUNNING, filter);
    return Condition.all(
        ElementInstanceFields.PROCESS_DEFINITION_KEY.equalTo(definitionKey),
        Instances.having(ElementInstanceFields.PROCESS_INSTANCE_KEY, instances));
  }

  private CompletionStage<List<OfElement>> elements(TenantScope scope, Condition condition) {
    return elementGroups(scope, condition).thenApply(InstanceStatisticsUseCase::byElement);
  }

  private CompletionStage<List<Group>> elementGroups(
      TenantScope scope, Condition condition, Field... alsoBy) {
    var by =
        new ArrayList<Field>(
            List.of(
                ElementInstanceFields.ELEMENT_ID,
                ElementInstanceFields.STATE,
                ElementInstanceFields.HAS_INCIDENT));
    by.addAll(List.of(alsoBy));
    return rows(scope, new Tally(ELEMENT_INSTANCE, condition, by, null));
  }

  private static List<OfElement> byElement(List<Group> groups) {
    Map<String, OfElement> byId = new LinkedHashMap<>();
    for (Group group : groups) {
      OfElement some = element(group);
      byId.merge(some.elementId(), some, InstanceStatisticsUseCase::sum);
    }
    return List.copyOf(byId.values());
  }

  private static OfElement element(Group group) {
    String id = group.value(ElementInstanceFields.ELEMENT_ID);
    long count = group.count();
    return switch (group.value(ElementInstanceFields.STATE)) {
      case ACTIVE ->
          group.isTrue(ElementInstanceFields.HAS_INCIDENT)
              ? new OfElement(id, 0, count, 0, 0)
              : new OfElement(id, count, 0, 0, 0);
      case COMPLETED -> new OfElement(id, 0, 0, count, 0);
      case TERMINATED -> new OfElement(id, 0, 0, 0, count);
    };
  }

  private static OfElement sum(OfElement a, OfElement b) {
    return new OfElement(
        a.elementId(),
        a.active() + b.active(),
        a.incidents() + b.incidents(),
        a.completed() + b.completed(),
        a.canceled() + b.canceled());
  }

  @Override
  public CompletionStage<List<Waiting>> waiting(TenantScope scope, long processInstanceKey) {
    var tally =
        new Tally(
            Entity.WAIT_STATE,
            WaitStateFields.PROCESS_INSTANCE_KEY.equalTo(processInstanceKey),
            List.of(WaitStateFields.ELEMENT_ID),
            null);
    return queries
        .one(scope, PROCESS_INSTANCE, processInstanceKey)
        .thenCompose(_ -> rows(scope, tally))
        .thenApply(
            groups ->
                groups.stream()
                    .map(each -> new Waiting(each.value(WaitStateFields.ELEMENT_ID), each.count()))
                    .toList());
  }

  // ---- incidents

  private CompletionStage<List<Group>> withIncidents(
      TenantScope scope, Condition filter, Field... by) {
    Condition active = Condition.all(IncidentFields.STATE.equalTo(IncidentState.ACTIVE), filter);
    return rows(
        scope,
        new Tally(Entity.INCIDENT, active, List.of(by), IncidentFields.PROCESS_INSTANCE_KEY));
  }

  @Override
  public CompletionStage<List<OfError>> incidentsByError(TenantScope scope, Condition filter) {
    return withIncidents(
            scope, filter, IncidentFields.ERROR_HASH_CODE, IncidentFields.ERROR_MESSAGE)
        .thenApply(groups -> groups.stream().map(InstanceStatisticsUseCase::error).toList());
  }

  @Override
  public CompletionStage<List<OfPattern>> incidentsByPattern(TenantScope scope, Condition filter) {
    TypedField<String> pattern = IncidentFields.ERROR_PATTERN;
    return withIncidents(scope, filter, pattern)
        .thenApply(
            groups ->
                groups.stream()
                    .map(each -> new OfPattern(each.value(pattern), each.count()))
                    .toList());
  }

  @Override
  public CompletionStage<List<StoppedAt>> incidentsByElement(TenantScope scope, Condition filter) {
    return withIncidents(
            scope,
            filter,
            IncidentFields.PROCESS_DEFINITION_ID,
            IncidentFields.TENANT_ID,
            IncidentFields.ELEMENT_ID,
            IncidentFields.ELEMENT_NAME)
        .thenApply(InstanceStatisticsUseCase::stoppedAt);
  }

  @Override
  public CompletionStage<List<IncidentGroup>> incidentGroups(TenantScope scope, Condition filter) {
    return IncidentGroups.find(queries, scope, filter, clock.nowMs());
  }

  /// An element may have another name in each version.
  private static List<StoppedAt> stoppedAt(List<Group> groups) {
    Map<List<Object>, StoppedAt> byElement = new LinkedHashMap<>();
    for (Group group : groups) {
      List<Object> element = group.values().subList(0, 3);
      StoppedAt before = byElement.get(element);
      byElement.put(
          element,
          new StoppedAt(
              group.value(IncidentFields.PROCESS_DEFINITION_ID),
              group.value(IncidentFields.TENANT_ID),
              group.value(IncidentFields.ELEMENT_ID),
              group.value(IncidentFields.ELEMENT_NAME),
              group.count() + (before == null ? 0 : before.instances())));
    }
    return List.copyOf(byElement.values());
  }

  private static OfError error(Group group) {
    return new OfError(
        group.value(IncidentFields.ERROR_HASH_CODE),
        group.value(IncidentFields.ERROR_MESSAGE),
        group.count());
  }

  @Override
  public CompletionStage<List<WithIncidents>> incidentsByDefinition(
      TenantScope scope, Condition filter) {
    return withIncidents(
            scope,
            filter,
            IncidentFields.PROCESS_DEFINITION_KEY,
            IncidentFields.PROCESS_DEFINITION_ID,
            IncidentFields.TENANT_ID)
        .thenCompose(groups -> withDefinitions(scope, groups));
  }

  private CompletionStage<List<WithIncidents>> withDefinitions(
      TenantScope scope, List<Group> groups) {
    List<Long> keys =
        groups.stream().map(each -> each.value(IncidentFields.PROCESS_DEFINITION_KEY)).toList();
    Condition theirs = ProcessDefinitionFields.PROCESS_DEFINITION_KEY.in(keys);
    return queries
        .all(PermissionBypass.toNameProcesses(scope), PROCESS_DEFINITION, theirs, false)
        .thenApply(
            definitions -> {
              Map<Long, Hit> byKey = new HashMap<>();
              for (Hit each : definitions)
                byKey.put(ProcessDefinitionFields.PROCESS_DEFINITION_KEY.of(each), each);
              return groups.stream().map(group -> withDefinition(group, byKey)).toList();
            });
  }

  /// Instances count also if their definition is not found: they then lack name and version.
  private static WithIncidents withDefinition(Group group, Map<Long, Hit> definitions) {
    Long key = group.value(IncidentFields.PROCESS_DEFINITION_KEY);
    Hit found = definitions.get(key);
    var definition =
        new Definition(
            group.value(IncidentFields.PROCESS_DEFINITION_ID),
            group.value(IncidentFields.TENANT_ID),
            found == null ? null : ProcessDefinitionFields.VERSION.of(found),
            key,
            found == null ? null : ProcessDefinitionFields.NAME.of(found));
    return new WithIncidents(definition, group.count());
  }

  // ---- messages

  @Override
  public CompletionStage<List<Subscribed>> subscriptions(TenantScope scope, Condition filter) {
    Condition open =
        Condition.all(
            MessageSubscriptionFields.MESSAGE_SUBSCRIPTION_STATE.equalTo(
                MessageSubscriptionState.CREATED),
            filter);
    List<Field> by =
        List.of(
            MessageSubscriptionFields.PROCESS_DEFINITION_ID,
            MessageSubscriptionFields.TENANT_ID,
            MessageSubscriptionFields.PROCESS_DEFINITION_KEY);
    Field instance = MessageSubscriptionFields.PROCESS_INSTANCE_KEY;
    return rows(scope, new Tally(MESSAGE_SUBSCRIPTION, open, by, null))
        .thenCombine(
            rows(scope, new Tally(MESSAGE_SUBSCRIPTION, open, by, instance)),
            InstanceStatisticsUseCase::subscribed);
  }

  private static List<Subscribed> subscribed(List<Group> subscriptions, List<Group> instances) {
    Map<List<Object>, Long> waiting = new HashMap<>();
    for (Group group : instances) waiting.put(group.values(), group.count());
    return subscriptions.stream()
        .map(
            group ->
                new Subscribed(
                    group.value(MessageSubscriptionFields.PROCESS_DEFINITION_ID),
                    group.value(MessageSubscriptionFields.TENANT_ID),
                    group.value(MessageSubscriptionFields.PROCESS_DEFINITION_KEY),
                    waiting.getOrDefault(group.values(), 0L),
                    group.count()))
        .toList();
  }

  private CompletionStage<List<Group>> rows(TenantScope scope, Tally tally) {
    return queries
        .count(scope, tally)
        .thenApply(
            groups ->
                groups.stream()
                    .map(group -> new Group(tally.by(), group.values(), group.count()))
                    .toList());
  }

  /// A group of a tally whose values are read by their fields.
  private record Group(List<Field> by, List<Object> values, long count) {
    @SuppressWarnings("NullAway") // null for optional fields only, which callers pass on as such
    <T> T value(TypedField<T> field) {
      return field.typed(values.get(by.indexOf(field)));
    }

    boolean isTrue(TypedField<Boolean> field) {
      return Objects.equals(value(field), true);
    }
  }
}
