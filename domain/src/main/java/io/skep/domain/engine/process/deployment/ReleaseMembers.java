package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the versions that deployments have created. A search looks at the index of all versions.
@NullMarked
public final class ReleaseMembers {
  private ReleaseMembers() {}

  /// The members of one deployment: processes first, each kind by ascending key. Empty if it is
  /// unknown, has created no version, or all its versions were deleted.
  public static List<ReleaseMember> of(long deploymentKey, State state) {
    return of(key -> key == deploymentKey, Rollouts.of(state), state)
        .getOrDefault(deploymentKey, List.of());
  }

  /// The members of the deployments that a test accepts, by ascending deployment key.
  public static NavigableMap<Long, List<ReleaseMember>> of(
      LongPredicate isWanted, Rollouts rollouts, State state) {
    var all = new TreeMap<Long, List<ReleaseMember>>();
    collect(null, state.processes().versions(), isWanted, rollouts, state, all);
    for (ResourceKind kind : ResourceKind.values())
      collect(kind, state.resources().versions(kind), isWanted, rollouts, state, all);
    return all;
  }

  private static void collect(
      @Nullable ResourceKind kind,
      Versions index,
      LongPredicate isWanted,
      Rollouts rollouts,
      State state,
      Map<Long, List<ReleaseMember>> all) {
    var found = new TreeMap<Long, Version>();
    index.forEach(
        each -> {
          if (each.deploymentKey() != 0 && isWanted.test(each.deploymentKey()))
            found.put(each.key(), each);
        });
    for (Version version : found.values()) {
      var line = new VersionLine(kind, version.id(), rollouts, state);
      Version other = line.currentWithout(version);
      String tenantId = Tenants.ofQualified(version.id());
      all.computeIfAbsent(version.deploymentKey(), _ -> new ArrayList<>())
          .add(
              new ReleaseMember(
                  kind,
                  tenantId,
                  version.id().substring(Tenants.qualify("", tenantId).length()),
                  version.number(),
                  version.key(),
                  version.equals(line.current()),
                  other == null ? 0 : other.number(),
                  other == null ? 0 : other.key()));
    }
  }

  /// Whether a member is new, or differs from its [other version][ReleaseMember#otherVersion].
  /// Reads both files.
  public static boolean isChanged(ReleaseMember member, State state) {
    return member.otherKey() == 0 || !isAlike(member, member.otherKey(), state);
  }

  /// Whether a member has the bytes and rules of another version with its ID. Reads both files.
  public static boolean isAlike(ReleaseMember member, long otherKey, State state) {
    return lineOf(member, state).areAlike(member.key(), otherKey);
  }

  /// The name of a member's file. Reads that file.
  public static String fileName(ReleaseMember member, State state) {
    return lineOf(member, state).file(member.key()).name();
  }

  private static VersionLine lineOf(ReleaseMember member, State state) {
    String name = Tenants.qualify(member.id(), member.tenantId());
    return new VersionLine(member.kind(), name, Rollouts.of(state), state);
  }

  /// The IDs of the decisions of a member; empty unless it is a DMN file.
  public static List<String> decisionIds(ReleaseMember member, State state) {
    if (member.kind() != ResourceKind.DECISION_REQUIREMENTS) return List.of();
    return state.resources().get(member.key()).decisions().stream()
        .map(DeployedDecision::id)
        .toList();
  }
}
