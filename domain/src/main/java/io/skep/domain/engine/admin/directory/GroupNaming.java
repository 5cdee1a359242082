package io.skep.domain.engine.admin.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.directory.Identity;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.process.usertask.GroupNames;
import io.skep.domain.engine.process.usertask.GroupNames.NamedGroup;
import java.util.ArrayList;
import java.util.List;

/// Keeps the [GroupNames] of all partitions in sync with the groups of the directory, so that every
/// partition can resolve candidate groups by name.
public final class GroupNaming {
  /// The limit for all names and IDs together, because each change sends them in one message. The
  /// engine's decisions depend on it, so changing it needs a new logic version.
  static final int MAX_BYTES = 256 << 10;

  /// The maximum overhead of an entry, in addition to its strings.
  private static final int ENTRY_BYTES = 12;

  private GroupNaming() {}

  /// Whether partition 1 needs a [DirectoryCommand.ConfigureGroupNames]: the setting has changed,
  /// or the groups were created by a release that did not resolve names.
  public static boolean isOutdated(boolean isOn, State state) {
    return !wanted(isOn, state.directory()).equals(current(state));
  }

  static void configure(boolean isOn, Turn turn) {
    if (isOutdated(isOn, turn.state()))
      ClusterSettings.publish(GroupNames.SETTING, wanted(isOn, turn.state().directory()), turn);
  }

  /// Distributes the names after a change of groups for which no client waits.
  static void update(Turn turn) {
    if (!turn.replays(Replayed.UNRESOLVED_GROUP_NAMES))
      configure(!current(turn.state()).isOff(), turn);
  }

  /// Answers a change of a group once all partitions resolve its name.
  static void updateAndAnswer(Answer answer, Turn turn) {
    GroupNames current = current(turn.state());
    GroupNames wanted =
        turn.replays(Replayed.UNRESOLVED_GROUP_NAMES)
            ? current
            : wanted(!current.isOff(), turn.state().directory());
    if (wanted.equals(current)) turn.answer(answer);
    else ClusterSettings.change(GroupNames.SETTING, wanted, answer, turn);
  }

  private static GroupNames current(State state) {
    return state.settings().get(GroupNames.SETTING);
  }

  /// Computes the names to distribute: those of the oldest groups that fit into [#MAX_BYTES].
  private static GroupNames wanted(boolean isOn, DirectoryTable table) {
    if (!isOn) return new GroupNames(true, List.of());
    var named = new ArrayList<NamedGroup>();
    int room = MAX_BYTES;
    for (Identity group : table.namedGroups()) {
      String name = group.name();
      room -= ENTRY_BYTES + name.getBytes(UTF_8).length + group.id().getBytes(UTF_8).length;
      if (room < 0) break;
      named.add(new NamedGroup(name, group.id(), table.isConfigured(Entries.mark(group))));
    }
    named.sort(GroupNames.BY_NAME);
    return new GroupNames(false, List.copyOf(named));
  }
}
