package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Keeps the rollouts and releases of a value of [Rollouts] in line with the deployed versions.
/// Changes nothing.
@NullMarked
public final class ReleaseUpkeep {
  private ReleaseUpkeep() {}

  /// A value without the rollouts whose default version or candidate has changed, and without the
  /// releases that no longer affect anything. The rollout of a release ends as a whole.
  public static Rollouts valid(Rollouts value, State state) {
    Rollouts next =
        value.with(
            value.processes().stream().map(each -> withValidRollout(each, value, state)).toList(),
            value.deployments());
    if (next.releases().isEmpty()) return next;
    var members = ReleaseMembers.of(key -> value.release(key) != null, next, state);
    var releases = new ArrayList<Release>();
    var rolling = new HashSet<Long>();
    for (Release release : next.releases()) {
      long key = release.deploymentKey();
      List<ReleaseMember> own = members.getOrDefault(key, List.of());
      if (own.isEmpty()) continue;
      if (!next.withholdsPartOf(key) && own.stream().noneMatch(ReleaseMember::isDefault)) continue;
      boolean isRolling = release.rollout() != null && isIntact(release, own, next);
      if (isRolling) rolling.add(key);
      releases.add(isRolling ? release : release.with(release.isRolledBack(), null));
    }
    var processes = new ArrayList<ProcessRelease>();
    for (ProcessRelease process : next.processes()) {
      long key = process.releaseKey();
      processes.add(key == 0 || rolling.contains(key) ? process : process.with(null));
    }
    return next.with(processes, next.deployments()).withReleases(releases);
  }

  private static boolean isIntact(Release release, List<ReleaseMember> members, Rollouts all) {
    if (members.size() != release.size()) return false;
    for (ReleaseMember member : members) {
      if (member.isSuperseded()) return false;
      // The rollout of another release must not confirm a stop.
      if (!release.isStopped()
          && member.needsRollout()
          && all.process(member.id(), member.tenantId()).rolloutOf(member.key()) == null)
        return false;
    }
    return true;
  }

  private static ProcessRelease withValidRollout(
      ProcessRelease process, Rollouts value, State state) {
    Rollout rollout = process.rollout();
    if (rollout == null) return process;
    Versions versions = state.processes().versions();
    Version current = versions.latest(process.name(), value);
    boolean isValid =
        current != null
            && current.key() == rollout.defaultKey()
            && versions.of(process.name(), rollout.version()) == rollout.candidateKey();
    return isValid ? process : process.with(null);
  }

  /// The notices about the running rollouts that a deployment has ended.
  static List<ReleaseNotice> ended(Rollouts before, Rollouts after) {
    var notices = new ArrayList<ReleaseNotice>();
    for (Release release : before.releases())
      if (release.running() != null && after.runningOfRelease(release.deploymentKey()) == null)
        notices.add(
            ended(release.deploymentKey(), "", "release %d".formatted(release.deploymentKey())));
    for (ProcessRelease process : before.processes()) {
      Rollout rollout = process.running();
      if (rollout == null || rollout.deploymentKey() != 0 || after.running(rollout.id()) != null)
        continue;
      String id = process.bpmnProcessId();
      notices.add(ended(0, id, "version %d of process '%s'".formatted(rollout.version(), id)));
    }
    return notices;
  }

  private static ReleaseNotice ended(long deploymentKey, String bpmnProcessId, String what) {
    return new ReleaseNotice(
        ReleaseNotice.Kind.ROLLOUT_ENDED,
        deploymentKey,
        bpmnProcessId,
        "The deployment has ended the rollout of %s, because it has replaced the default versions. To keep a rollout running, stage the deployment."
            .formatted(what));
  }
}
