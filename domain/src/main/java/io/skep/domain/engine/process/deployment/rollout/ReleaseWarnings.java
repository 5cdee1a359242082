package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Says which parts of a deployment are not released together with the others.
final class ReleaseWarnings {
  /// The most members that one sentence names.
  private static final int MAX_NAMED = 5;

  private ReleaseWarnings() {}

  /// The warnings of a deployment.
  static List<String> of(long key, ReleaseState now, List<Member> members, State state) {
    var warnings = new ArrayList<String>();
    Release release = Rollouts.of(state).release(key);
    if (release != null && members.size() < release.size() && now != ReleaseState.RELEASED)
      warnings.add("Some of its versions were deleted. To release its files, stage them again.");
    if (now == ReleaseState.ROLLED_BACK) {
      boolean filesStay = !Rollouts.of(state).isStaged(key);
      List<ReleaseMember> stay =
          members.stream()
              .map(Member::version)
              .filter(
                  each -> each.isProcess() ? each.isDefault() : filesStay && each.otherKey() == 0)
              .toList();
      if (!stay.isEmpty())
        warnings.add(
            "These have no other version, so they stay in use: %s.".formatted(names(stay)));
      List<ReleaseMember> later =
          members.stream().map(Member::version).filter(ReleaseMember::isSuperseded).toList();
      if (filesStay && !later.isEmpty() && later.size() < members.size())
        warnings.add(
            "These have a later version, which stays the default: %s.".formatted(names(later)));
    }
    for (Member member : members) {
      Rollout rollout = member.rollout();
      if (rollout == null || !rollout.isRunning()) continue;
      for (String text : ReleaseStatus.warningsOf(rollout, state))
        warnings.add("Process '%s': %s".formatted(member.version().id(), text));
      if (rollout.deploymentKey() == 0)
        warnings.add(
            "Process '%s' has a rollout of its own, which the other members do not follow."
                .formatted(member.version().id()));
    }
    return warnings;
  }

  /// The warnings about a process whose own commands have left other changed members behind.
  ///
  /// @param versions ascending
  /// @param current its default version
  static List<String> ofProcess(
      ProcessRelease process, List<ListedVersion> versions, ListedVersion current, State state) {
    var warnings = new ArrayList<String>();
    Rollouts rollouts = Rollouts.of(state);
    if (rollouts.withholdsPartOf(current.deploymentKey()))
      add(
          "Version %d was deployed together with changes that are still withheld: %s. To release them, run 'skep release promote %d'.",
          current, each -> each.isProcess() && !each.isDefault(), state, warnings);
    Rollout rollout = process.running();
    for (ListedVersion version : versions.reversed()) {
      WithheldVersion entry = process.find(version.version(), version.deploymentKey());
      if (entry == null) break;
      if (entry.isOutdated() && !entry.isRolledBack())
        warnings.add(
            "Version %d may be outdated, because the files that were staged last equal the default version. A command must name it to release it."
                .formatted(version.version()));
      if (rollout != null
          && rollout.candidateKey() == version.key()
          && rollout.deploymentKey() == 0)
        add(
            "Version %d was deployed together with changes that this rollout leaves out: %s. To include them, run 'skep release roll-out %d'.",
            version, each -> each.isProcess() && !each.isDefault(), state, warnings);
      else if (entry.isRolledBack() && !rollouts.hidesFilesOf(version.deploymentKey(), null))
        add(
            "The rolled-back version %d was deployed together with changes that are still in use: %s. To roll them back, run 'skep release rollback %d'.",
            version, ReleaseMember::isDefault, state, warnings);
    }
    return warnings;
  }

  private static void add(
      String format,
      ListedVersion version,
      Predicate<ReleaseMember> isApart,
      State state,
      List<String> warnings) {
    List<ReleaseMember> others =
        ReleaseMembers.of(version.deploymentKey(), state).stream()
            .filter(each -> each.key() != version.key() && !each.isSuperseded())
            .filter(each -> isApart.test(each) && ReleaseMembers.isChanged(each, state))
            .toList();
    if (!others.isEmpty())
      warnings.add(format.formatted(version.version(), names(others), version.deploymentKey()));
  }

  private static String names(List<ReleaseMember> members) {
    String first =
        String.join(", ", members.stream().limit(MAX_NAMED).map(ReleaseMember::label).toList());
    int more = members.size() - MAX_NAMED;
    return more > 0 ? "%s and %d more".formatted(first, more) : first;
  }
}
