package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What clients see of a deployment as a release. Read from partition 1.
///
/// @param isProtected whether it is a [Release], or has a stop by the guard that is not confirmed
/// @param rollout `null` if there is none. If a single process has a rollout of its own, that one
/// @param figures of that rollout
/// @param warnings sentences about what does not follow the release; empty in a list
public record DeploymentStatus(
    long deploymentKey,
    String tenantId,
    ReleaseState state,
    boolean isProtected,
    List<Member> members,
    @Nullable Rollout rollout,
    RolloutFigures figures,
    List<String> warnings) {

  /// The most deployments without a rollout in a list.
  public static final int MAX_LISTED = 500;

  /// A member with its part of the rollout.
  ///
  /// @param isChanged see [ReleaseMembers#isChanged]; `false` in a list, which reads no files
  /// @param resourceName the name of its file; empty in a list
  public record Member(
      ReleaseMember version,
      boolean isChanged,
      @Nullable Rollout rollout,
      RolloutFigures figures,
      String resourceName) {}

  /// The releases, and the other deployments of which something is withheld, newest first. Has one
  /// more than [#MAX_LISTED] without a rollout if there are more.
  ///
  /// @param tenantIds empty for all tenants
  public static List<DeploymentStatus> all(List<String> tenantIds, State state) {
    Rollouts rollouts = Rollouts.of(state);
    var all = new ArrayList<DeploymentStatus>();
    int room = MAX_LISTED + 1;
    var found = ReleaseMembers.of(rollouts::mentions, rollouts, state).descendingMap();
    for (Map.Entry<Long, List<ReleaseMember>> each : found.entrySet()) {
      DeploymentStatus status = of(each.getKey(), each.getValue(), false, state);
      if (!tenantIds.isEmpty() && !tenantIds.contains(status.tenantId)) continue;
      if (status.rollout != null || room-- > 0) all.add(status);
    }
    return all;
  }

  /// A copy with one more warning.
  public DeploymentStatus withWarning(String sentence) {
    var all = new ArrayList<>(warnings);
    all.add(sentence);
    return new DeploymentStatus(
        deploymentKey, tenantId, state, isProtected, members, rollout, figures, all);
  }

  /// The answer for a key that is not that of a deployment with versions.
  public static Rejection notFound(long deploymentKey) {
    return new Rejection(
        Rejection.Reason.NOT_FOUND,
        "There is no release %d. Use the key that the staging has returned, or that 'skep release list' shows."
            .formatted(deploymentKey));
  }

  /// The status of any deployment, or an empty list if it has no versions.
  public static List<DeploymentStatus> of(long deploymentKey, State state) {
    List<ReleaseMember> members = ReleaseMembers.of(deploymentKey, state);
    return members.isEmpty() ? List.of() : List.of(of(deploymentKey, members, true, state));
  }

  private static DeploymentStatus of(
      long key, List<ReleaseMember> versions, boolean isDetailed, State state) {
    Rollouts rollouts = Rollouts.of(state);
    Release release = rollouts.release(key);
    Rollout rollout = release == null ? null : release.rollout();
    var members = new ArrayList<Member>();
    for (ReleaseMember each : versions) {
      Rollout own =
          each.isProcess()
              ? rollouts.process(each.id(), each.tenantId()).rolloutOf(each.key())
              : null;
      if (own != null && (rollout == null || (rollout.isRunning() && !own.isRunning())))
        rollout = own;
      boolean isChanged = isDetailed && ReleaseMembers.isChanged(each, state);
      String file = isDetailed ? ReleaseMembers.fileName(each, state) : "";
      members.add(new Member(each, isChanged, own, ReleaseStatus.figuresOf(own, state), file));
    }
    ReleaseState now = ReleaseState.of(key, versions, rollouts);
    return new DeploymentStatus(
        key,
        versions.getFirst().tenantId(),
        now,
        rollouts.protects(key),
        members,
        rollout,
        ReleaseStatus.figuresOf(rollout, state),
        isDetailed ? ReleaseWarnings.of(key, now, members, state) : List.of());
  }
}
