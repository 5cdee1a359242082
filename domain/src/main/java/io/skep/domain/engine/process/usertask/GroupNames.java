package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The groups that a model can give by name as candidates of a user task. Partition 1 derives them
/// from the identity data.
///
/// @param isOff whether the configuration turns this off; `groups` is then empty
/// @param groups in the order of [#BY_NAME], without two of the same name
public record GroupNames(boolean isOff, List<NamedGroup> groups) {
  /// The order of `groups`.
  public static final Comparator<NamedGroup> BY_NAME = Comparator.comparing(NamedGroup::name);

  private static final RecordForm<GroupNames> FORM = RecordForm.of(GroupNames.class);

  public static final ClusterSetting<GroupNames> SETTING =
      ClusterSetting.of("group-names", new GroupNames(false, List.of()), FORM::write, FORM::read)
          .after(Replayed.UNRESOLVED_GROUP_NAMES)
          .keptByPurge(GroupNames::configuredOnly)
          .recoveredBy(SettingRecovery.from(Source.FIRST_PARTITION));

  /// A group whose name is neither another group's name nor any group's ID.
  ///
  /// @param isConfigured whether a configuration lists the group, so that a purge keeps it
  public record NamedGroup(String name, String id, boolean isConfigured) {}

  private GroupNames configuredOnly() {
    return new GroupNames(isOff, groups.stream().filter(NamedGroup::isConfigured).toList());
  }

  /// Replaces each name by its group's ID. Other candidates stay as they are.
  public List<String> resolve(List<String> candidates) {
    if (groups.isEmpty()) return candidates;
    List<String> ids = candidates.stream().map(this::idOf).toList();
    return ids.equals(candidates) ? candidates : ids.stream().distinct().toList();
  }

  private String idOf(String candidate) {
    int at = Collections.binarySearch(groups, new NamedGroup(candidate, "", false), BY_NAME);
    return at < 0 ? candidate : groups.get(at).id();
  }
}
