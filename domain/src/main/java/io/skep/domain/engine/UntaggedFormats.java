package io.skep.domain.engine;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The legacy state formats 5 to 19, in which the format number determines the sections of a head
/// and their order. They are written only while a log from before [Feature#CLUSTER_SETTINGS] is
/// replayed. Nothing is added to them.
final class UntaggedFormats {
  static final int OLDEST = 5;
  static final int NEWEST = 19;

  private static final HeadSection VARIABLE_VALUES =
      HeadSection.immutable(
          "cluster-variables",
          state -> state.clusterVariables().all(),
          ClusterVariableTable::writeValues,
          (state, in) ->
              state
                  .settings()
                  .set(ClusterVariableTable.SETTING, ClusterVariableTable.readValues(in)));

  private static final HeadSection VARIABLE_DESCRIPTIONS =
      HeadSection.immutable(
          "cluster-variables",
          state -> state.clusterVariables().all(),
          ClusterVariableTable::writeDescriptions,
          (state, in) ->
              state
                  .settings()
                  .set(
                      ClusterVariableTable.SETTING,
                      ClusterVariableTable.readDescriptions(state.clusterVariables().all(), in)));

  /// Format 17 always has a directory, and no flag before it.
  private static final HeadSection DIRECTORY_WITHOUT_FLAG =
      HeadSection.immutable(
          "directory",
          state -> state.directory().stored(),
          (directory, out) -> directory.write(out),
          (state, in) -> state.directory().read(in));

  private static final Set<String> TAGS =
      sections(NEWEST).stream().map(HeadSection::tag).collect(Collectors.toSet());

  private UntaggedFormats() {}

  /// The sections of a format, in their order.
  static List<HeadSection> sections(int format) {
    var all = new ArrayList<>(tagged("due", "processes", "distributions", "start-subscriptions"));
    if (format >= 7) all.addAll(tagged("start-timers"));
    if (format >= 8) all.addAll(tagged("resources"));
    all.addAll(tagged("mailboxes", "backlog"));
    if (format >= 9) all.addAll(tagged("clock"));
    if (format >= 10) all.addAll(tagged("batches"));
    if (format >= 11) all.add(VARIABLE_VALUES);
    if (format >= 12) all.addAll(tagged("global-listeners"));
    if (format >= 13) all.addAll(tagged("backup"));
    if (format >= 14) all.addAll(tagged("scale"));
    if (format >= 15) all.addAll(tagged("signal-starts"));
    if (format >= 16) all.addAll(tagged("restored-backup", "documents"));
    if (format == 17) all.add(DIRECTORY_WITHOUT_FLAG);
    if (format >= 18) all.addAll(tagged("directory", "uniqueness", "webhook-contexts"));
    if (format >= 18) all.add(VARIABLE_DESCRIPTIONS);
    if (format >= 19)
      all.addAll(tagged("job-types", "quotas", "timer-controls", "erasure", "tracing"));
    return all;
  }

  /// Whether the newest of these formats can store a section.
  static boolean has(HeadSection section) {
    return TAGS.contains(section.tag());
  }

  /// The oldest format that can store the whole state. A message from another partition can deliver
  /// a setting before this partition has run an entry of the setting's logic version.
  static int oldestFor(State state, int logicVersion) {
    if (logicVersion >= 8 || !state.jobTypes().isEmpty()) return 19;
    if (logicVersion >= 7 || !state.claims().uniqueness().isNever()) return 18;
    if (!state.clusterVariables().all().stream().allMatch(ClusterVariable::isPlain)) return 18;
    if (state.directory().version() != 0) return 17;
    if (logicVersion >= 4 || state.backupMark().restoredId() != 0) return 16;
    if (state.backlog().signalStarts() != 0) return 15;
    if (state.scale().get().isChanged()) return 14;
    if (state.backupMark().backupId() != 0) return 13;
    if (!state.globalListeners().all().isEmpty()) return 12;
    if (!state.clusterVariables().all().isEmpty()) return 11;
    if (!state.batches().all().isEmpty()) return 10;
    return state.clock().isMoved() ? 9 : 8;
  }

  private static List<HeadSection> tagged(String... tags) {
    return Stream.of(tags).map(tag -> requireNonNull(HeadSection.find(tag), tag)).toList();
  }
}
