package io.skep.gateway.statistics;

import static io.skep.domain.view.IncidentFields.CREATION_TIME;
import static io.skep.domain.view.IncidentFields.ELEMENT_ID;
import static io.skep.domain.view.IncidentFields.ELEMENT_NAME;
import static io.skep.domain.view.IncidentFields.ERROR_CAUSE;
import static io.skep.domain.view.IncidentFields.ERROR_TYPE;
import static io.skep.domain.view.IncidentFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.IncidentFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.IncidentFields.TENANT_ID;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.IncidentState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceStatistics.IncidentGroup;
import io.skep.port.in.query.Queries;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Groups active incidents by cause, process and element, from three counts of the history.
final class IncidentGroups {
  private static final long HOUR_MS = 3_600_000;
  private static final int ID_CHARS = 8;

  /// The fields that identify a group.
  private static final List<Field> KEY =
      List.of(ERROR_CAUSE, ERROR_TYPE, TENANT_ID, PROCESS_DEFINITION_ID, ELEMENT_ID);

  private static final List<Field> WITH_NAMES =
      Stream.concat(KEY.stream(), Stream.of(PROCESS_DEFINITION_KEY, ELEMENT_NAME)).toList();

  private static final Comparator<IncidentGroup> NEWEST_FIRST =
      Comparator.comparing(IncidentGroup::firstMs, Comparator.nullsLast(Comparator.reverseOrder()));

  private final Map<List<Object>, Sum> sums = new LinkedHashMap<>();

  private static final class Sum {
    long count;
    long definitionKey;
    @Nullable String elementName;
    @Nullable Long firstMs;
    @Nullable Long lastMs;
    final long[] trend = new long[IncidentGroup.TREND_HOURS];
  }

  private IncidentGroups() {}

  /// @param nowMs where the trend ends
  static CompletionStage<List<IncidentGroup>> find(
      Queries queries, TenantScope scope, Condition filter, long nowMs) {
    Condition active = Condition.all(IncidentFields.STATE.equalTo(IncidentState.ACTIVE), filter);
    long fromMs = nowMs - IncidentGroup.TREND_HOURS * HOUR_MS;
    Condition recent =
        Condition.all(CREATION_TIME.compare(Operator.GREATER_OR_EQUAL, fromMs), active);
    var groups = new IncidentGroups();
    // The counts follow each other, so that the later ones cover every incident that is still open.
    return queries
        .count(scope, tally(active, WITH_NAMES, new Bins.OfExtreme(CREATION_TIME, false)))
        .thenAccept(found -> found.forEach(groups::addFirst))
        .thenCompose(
            _ -> queries.count(scope, tally(active, KEY, new Bins.OfExtreme(CREATION_TIME, true))))
        .thenAccept(found -> found.forEach(groups::addLast))
        .thenCompose(
            _ ->
                queries.count(
                    scope, tally(recent, KEY, new Bins.OfDate(CREATION_TIME, fromMs, HOUR_MS))))
        .thenAccept(found -> found.forEach(hour -> groups.addHour(hour, fromMs)))
        .thenCompose(
            _ ->
                queries.all(
                    PermissionBypass.toNameProcesses(scope),
                    Entity.PROCESS_DEFINITION,
                    groups.definitions(),
                    false))
        .thenApply(groups::named);
  }

  private static Tally tally(Condition condition, List<Field> by, Bins bins) {
    return Tally.histogram(Entity.INCIDENT, condition, by, bins);
  }

  private static List<Object> keyOf(Tally.Group group) {
    return group.values().subList(0, KEY.size());
  }

  private void addFirst(Tally.Group group) {
    Sum sum = sums.computeIfAbsent(keyOf(group), _ -> new Sum());
    Long ms = group.bin();
    if (ms != null && (sum.firstMs == null || ms < sum.firstMs)) sum.firstMs = ms;
    if (group.values().get(KEY.size()) instanceof Long key && key > sum.definitionKey) {
      sum.definitionKey = key;
      sum.elementName = (String) group.values().get(KEY.size() + 1);
    }
  }

  /// Takes the count from here, so that it is the number of incidents up to the last occurrence.
  private void addLast(Tally.Group group) {
    Sum sum = sums.get(keyOf(group));
    if (sum == null) return;
    sum.count += group.count();
    Long ms = group.bin();
    if (ms != null && (sum.lastMs == null || ms > sum.lastMs)) sum.lastMs = ms;
  }

  private void addHour(Tally.Group group, long fromMs) {
    Sum sum = sums.get(keyOf(group));
    if (sum == null) return;
    // A broker's clock may be ahead of this one.
    long hour = Math.min((requireNonNull(group.bin()) - fromMs) / HOUR_MS, sum.trend.length - 1);
    sum.trend[(int) hour] += group.count();
  }

  private Condition definitions() {
    return ProcessDefinitionFields.PROCESS_DEFINITION_KEY.in(
        sums.values().stream().map(sum -> sum.definitionKey).distinct().toList());
  }

  private List<IncidentGroup> named(List<Hit> definitions) {
    Map<Long, @Nullable String> names = new HashMap<>();
    for (Hit each : definitions)
      names.put(
          ProcessDefinitionFields.PROCESS_DEFINITION_KEY.of(each),
          ProcessDefinitionFields.NAME.of(each));
    return sums.entrySet().stream()
        .filter(each -> each.getValue().count > 0)
        .map(
            each -> group(each.getKey(), each.getValue(), names.get(each.getValue().definitionKey)))
        .sorted(NEWEST_FIRST)
        .toList();
  }

  private static IncidentGroup group(List<Object> key, Sum sum, @Nullable String processName) {
    String id = UUID.nameUUIDFromBytes(key.toString().getBytes(UTF_8)).toString();
    return new IncidentGroup(
        id.substring(0, ID_CHARS),
        valueOf(ERROR_CAUSE, key),
        valueOf(ERROR_TYPE, key),
        valueOf(TENANT_ID, key),
        valueOf(PROCESS_DEFINITION_ID, key),
        valueOf(ELEMENT_ID, key),
        processName,
        sum.elementName,
        sum.count,
        sum.firstMs,
        sum.lastMs,
        Arrays.stream(sum.trend).boxed().toList());
  }

  private static <T> T valueOf(TypedField<T> field, List<Object> key) {
    return requireNonNull(field.typed(key.get(KEY.indexOf(field))));
  }
}
