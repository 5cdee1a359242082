package io.skep.mover.camunda8.records;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Knows which value types an exporter may have left out. Any thread may ask once all records have
/// been seen.
///
/// A type without records was either not exported or never occurred. Only positions without holes
/// prove the latter, and an exporter that skips commands always leaves holes.
final class ExportedTypes {
  private static final Pattern VERSION = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\..*");

  /// Zeebe 8.8, from which upgrades have switched value types off by default.
  private static final int FILTERS_BY_DEFAULT = 8_008;

  /// Beyond so many runs of positions, holes are assumed and no longer tracked.
  private static final int MAX_RUNS = 10_000;

  /// The newest minor version that has written an event, by its type, as 1000 * major + minor.
  private final Map<RecordType, Integer> versions = new EnumMap<>(RecordType.class);

  /// The last position of each run of positions, by its first one and its partition.
  private final Map<Integer, TreeMap<Long, Long>> runs = new HashMap<>();

  private boolean hasTooManyRuns;
  private int newestVersion;
  private boolean hasSetVariables;

  /// Takes notice of any record, before anything is removed from its value.
  void see(Event record, boolean isEvent, String brokerVersion) {
    if (!hasTooManyRuns) addPosition(record);
    if (!isEvent) return;
    Matcher parts = VERSION.matcher(brokerVersion);
    int version =
        parts.matches()
            ? 1000 * Integer.parseInt(parts.group(1)) + Integer.parseInt(parts.group(2))
            : 0;
    newestVersion = Math.max(newestVersion, version);
    RecordType type = RecordType.named(record.type());
    if (type != null) versions.merge(type, version, Math::max);
    hasSetVariables |= setsVariables(record) && !record.value().path("variables").isEmpty();
  }

  private static boolean setsVariables(Event event) {
    return event.is("PROCESS_INSTANCE_CREATION", "CREATED")
        || event.is("JOB", "COMPLETED")
        || event.is("USER_TASK", "COMPLETED")
        || event.is("PROCESS_EVENT", "TRIGGERING")
        || event.is("PROCESS_MESSAGE_SUBSCRIPTION", "CORRELATED")
        || event.is("MESSAGE_START_EVENT_SUBSCRIPTION", "CORRELATED");
  }

  private void addPosition(Event record) {
    var known = runs.computeIfAbsent(record.partition(), _ -> new TreeMap<>());
    long position = record.position();
    var before = known.floorEntry(position);
    if (before != null && before.getValue() >= position) return;
    Long end = known.remove(position + 1);
    boolean continues = before != null && before.getValue() + 1 == position;
    known.put(continues ? before.getKey() : position, end == null ? position : end);
    hasTooManyRuns = known.size() > MAX_RUNS;
  }

  private boolean hasHoles() {
    return hasTooManyRuns
        || runs.values().stream().anyMatch(known -> known.size() > 1 || known.firstKey() > 1);
  }

  /// Whether there is no event of a type, and the exporter may have left it out.
  boolean lacks(RecordType type) {
    return !versions.containsKey(type) && hasHoles();
  }

  /// Whether the exporter may have left a type out, from the beginning or since an upgrade.
  boolean mayLack(RecordType type) {
    boolean hasStopped =
        newestVersion >= FILTERS_BY_DEFAULT && versions.getOrDefault(type, 0) < newestVersion;
    return lacks(type) || (hasStopped && hasHoles());
  }

  /// Whether an event shows that variables were given to an instance.
  boolean hasSetVariables() {
    return hasSetVariables;
  }

  /// The beginning of a sentence about a type that the source [#mayLack].
  String absence(RecordType type) {
    return versions.containsKey(type)
        ? "The source has no %s records since its upgrade to %d.%d"
            .formatted(type, newestVersion / 1000, newestVersion % 1000)
        : "The source has no %s records".formatted(type);
  }

  /// What to change at the source, as sentences without the last full stop.
  static String remedy(Collection<RecordType> types) {
    return "The exporter needs %s, from 8.8 on also includeEnabledRecords=true, and from 8.9 on index.optimizeModeEnabled=false. It does not export past records again"
        .formatted(
            types.stream().map(type -> type.setting() + "=true").collect(Collectors.joining(", ")));
  }
}
