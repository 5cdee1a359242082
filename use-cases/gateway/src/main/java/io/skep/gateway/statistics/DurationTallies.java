package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.PROCESS_DEFINITION;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static java.util.Objects.requireNonNull;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Tally;
import io.skep.domain.search.Tally.Group;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.query.Instances;
import io.skep.port.in.query.TimeStatistics.Coverage;
import io.skep.port.in.query.TimeStatistics.Durations;
import io.skep.port.in.query.TimeStatistics.OfElement;
import io.skep.port.in.query.TimeStatistics.OfVersion;
import io.skep.port.in.query.TimeStatistics.OnTime;
import io.skep.port.in.query.TimeStatistics.Percentiles;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Defines the count queries (tallies) for [Durations], and sums their results. Not thread-safe.
final class DurationTallies {
  private static final Condition NO_BODY =
      ElementInstanceFields.TYPE.compare(Operator.NOT_EQUAL, BpmnElementType.MULTI_INSTANCE_BODY);

  private static final Field KEY = ProcessInstanceFields.PROCESS_DEFINITION_KEY;
  private static final Field VERSION = ProcessInstanceFields.PROCESS_DEFINITION_VERSION;
  private static final Field TENANT = ProcessInstanceFields.TENANT_ID;

  private final FigureSums instances = new FigureSums();
  private final Map<Long, FigureSums> versions = new HashMap<>();
  private final Map<Long, Name> names = new HashMap<>();
  private final Map<String, FigureSums> elements = new TreeMap<>();

  private record Name(@Nullable Long version, @Nullable String tenantId) {}

  /// A tally, and the consumer of its result groups.
  record Part(Tally tally, Consumer<Group> taker) {}

  List<Part> parts(TimeConditions conditions) {
    return List.of(
        new Part(endedElements(conditions), this::addEndedElements),
        new Part(endedInstances(conditions), this::addEndedInstances),
        new Part(activeElements(conditions), group -> element(group, 0).addActive(group.count())),
        new Part(activeInstances(conditions), this::addActiveInstances),
        new Part(incidents(conditions), this::addIncidents),
        new Part(definitions(conditions), this::name));
  }

  private static Tally endedElements(TimeConditions conditions) {
    return Tally.histogram(
        ELEMENT_INSTANCE,
        Condition.all(conditions.within(ELEMENT_INSTANCE, ElementInstanceFields.END_DATE), NO_BODY),
        List.of(ElementInstanceFields.ELEMENT_ID, ElementInstanceFields.STATE),
        new Bins.OfDuration(ElementInstanceFields.START_DATE, ElementInstanceFields.END_DATE));
  }

  private void addEndedElements(Group group) {
    boolean isCompleted = ElementInstanceState.COMPLETED.name().equals(group.values().get(1));
    element(group, 0).addEnded(isCompleted, group.bin(), group.count());
  }

  static Tally endedInstances(TimeConditions conditions) {
    return Tally.histogram(
        PROCESS_INSTANCE,
        conditions.within(PROCESS_INSTANCE, ProcessInstanceFields.END_DATE),
        List.of(KEY, VERSION, TENANT, ProcessInstanceFields.STATE),
        new Bins.OfDuration(ProcessInstanceFields.START_DATE, ProcessInstanceFields.END_DATE));
  }

  /// @param groups the result of [#endedInstances]
  static @Nullable Percentiles durationOf(List<Group> groups) {
    var tallies = new DurationTallies();
    groups.forEach(tallies::addEndedInstances);
    return tallies.instances.figures().duration();
  }

  private void addEndedInstances(Group group) {
    boolean isCompleted = ProcessInstanceState.COMPLETED.name().equals(group.values().get(3));
    name(group);
    instances.addEnded(isCompleted, group.bin(), group.count());
    version(group).addEnded(isCompleted, group.bin(), group.count());
  }

  static Tally activeElements(TimeConditions conditions) {
    Condition active = ElementInstanceFields.STATE.equalTo(ElementInstanceState.ACTIVE);
    return new Tally(
        ELEMENT_INSTANCE,
        Condition.all(conditions.ofProcess(ELEMENT_INSTANCE), active, NO_BODY),
        List.of(ElementInstanceFields.ELEMENT_ID),
        null);
  }

  private static Tally activeInstances(TimeConditions conditions) {
    return new Tally(
        PROCESS_INSTANCE,
        Condition.all(conditions.ofProcess(PROCESS_INSTANCE), Instances.RUNNING),
        List.of(KEY, VERSION, TENANT),
        null);
  }

  private void addActiveInstances(Group group) {
    name(group);
    instances.addActive(group.count());
    version(group).addActive(group.count());
  }

  private static Tally incidents(TimeConditions conditions) {
    return new Tally(
        INCIDENT,
        conditions.within(INCIDENT, IncidentFields.CREATION_TIME),
        List.of(IncidentFields.PROCESS_DEFINITION_KEY, IncidentFields.ELEMENT_ID),
        null);
  }

  private void addIncidents(Group group) {
    instances.addIncidents(group.count());
    version(group).addIncidents(group.count());
    element(group, 1).addIncidents(group.count());
  }

  private static Tally definitions(TimeConditions conditions) {
    return new Tally(
        PROCESS_DEFINITION,
        conditions.ofProcess(PROCESS_DEFINITION),
        List.of(
            ProcessDefinitionFields.PROCESS_DEFINITION_KEY,
            ProcessDefinitionFields.VERSION,
            ProcessDefinitionFields.TENANT_ID),
        null);
  }

  /// Records the version and tenant from a group whose first values are key, version and tenant.
  private void name(Group group) {
    names.put(key(group), new Name((Long) group.values().get(1), (String) group.values().get(2)));
  }

  private FigureSums version(Group group) {
    return versions.computeIfAbsent(key(group), _ -> new FigureSums());
  }

  private static long key(Group group) {
    return (Long) requireNonNull(group.values().getFirst());
  }

  private FigureSums element(Group group, int at) {
    String id = group.values().get(at) instanceof String text ? text : "";
    return elements.computeIfAbsent(id, _ -> new FigureSums());
  }

  /// Whether there is neither a definition nor anything that has run.
  boolean isUnknown() {
    return names.isEmpty() && versions.isEmpty() && elements.isEmpty();
  }

  Durations sum(Map<Long, OnTime> onTime, Coverage coverage) {
    return new Durations(
        instances.figures(),
        versions.entrySet().stream()
            .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
            .map(each -> ofVersion(each.getKey(), each.getValue()))
            .toList(),
        elements.entrySet().stream()
            .map(each -> new OfElement(each.getKey(), each.getValue().figures(), null))
            .toList(),
        onTime,
        coverage);
  }

  private OfVersion ofVersion(long key, FigureSums sums) {
    Name name = names.getOrDefault(key, new Name(null, null));
    return new OfVersion(key, name.version, name.tenantId, sums.figures());
  }
}
