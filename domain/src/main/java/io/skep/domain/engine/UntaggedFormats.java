package io.skep.domain.engine;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableTable;

/// Reads the state formats 5 to 19, in which the format number determines the sections of a head
/// and their order.
final class UntaggedFormats {
  static final int OLDEST = 5;

  private final State state;
  private final StateReader in;

  private UntaggedFormats(State state, StateReader in) {
    this.state = state;
    this.in = in;
  }

  /// Reads the sections of a head into a new state.
  static void read(int format, State state, StateReader in) {
    new UntaggedFormats(state, in).readSections(format);
  }

  private void readSections(int format) {
    readTagged("due", "processes", "distributions", "start-subscriptions");
    if (format >= 7) readTagged("start-timers");
    if (format >= 8) readTagged("resources");
    readTagged("mailboxes", "backlog");
    if (format >= 9) readTagged("clock");
    if (format >= 10) readTagged("batches");
    if (format >= 11)
      state.settings().set(ClusterVariableTable.SETTING, ClusterVariableTable.readValues(in));
    if (format >= 12) readTagged("global-listeners");
    if (format >= 13) readTagged("backup");
    if (format >= 14) readTagged("scale");
    if (format >= 15) readTagged("signal-starts");
    if (format >= 16) readTagged("restored-backup", "documents");
    // Format 17 always has a directory, and no flag before it.
    if (format == 17) state.directory().read(in);
    if (format >= 18) {
      readTagged("directory", "uniqueness", "webhook-contexts");
      var described = ClusterVariableTable.readDescriptions(state.clusterVariables().all(), in);
      state.settings().set(ClusterVariableTable.SETTING, described);
    }
    if (format >= 19) readTagged("job-types", "quotas", "timer-controls", "erasure", "tracing");
  }

  private void readTagged(String... tags) {
    for (String tag : tags) requireNonNull(HeadSection.find(tag), tag).read().accept(state, in);
  }
}
