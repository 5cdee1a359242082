package io.skep.mover.deploy;

import io.skep.api.Endpoint;
import io.skep.api.model.RolloutRequest;
import io.skep.mover.deploy.Catalog.Entry;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.ReleaseState.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Finds where the target's versions are not released as the source's are, and which of the
/// target's rollouts an import ends.
final class ReleaseReport {
  private static final int MAX_DIFFERENCES = 20;

  private final Catalog before;
  private final boolean isDryRun;

  /// By the version here.
  private final Map<Version, ReleaseState> wanted = new LinkedHashMap<>();

  /// What gets a new default version, or would.
  private final Set<Name> replaced = new HashSet<>();

  private final Set<String> differences = new LinkedHashSet<>();

  /// @param before the target before the import
  ReleaseReport(Catalog before, boolean isDryRun) {
    this.before = before;
    this.isDryRun = isDryRun;
  }

  /// Records the state that versions of the target should have at the end.
  void expect(Map<Name, Integer> versions, ReleaseState state) {
    versions.forEach((name, number) -> wanted.put(new Version(name, number), state));
  }

  /// Records a difference with its reason, which then replaces the comparison of these versions.
  void explain(Map<Name, Integer> versions, String sentence) {
    versions.forEach((name, number) -> wanted.remove(new Version(name, number)));
    differences.add(sentence);
  }

  void replace(Collection<Name> names) {
    replaced.addAll(names);
  }

  /// The sentences for the summary. After a change, it reads the target again.
  List<String> sentences(Endpoint api, boolean hasChanged) {
    Catalog now = hasChanged ? Catalog.ofTarget(api) : before;
    wanted.forEach((version, state) -> compare(version, state, now));
    var all = new ArrayList<>(differences.stream().limit(MAX_DIFFERENCES).toList());
    if (differences.size() > MAX_DIFFERENCES)
      all.add(
          "%,d more versions differ in that way".formatted(differences.size() - MAX_DIFFERENCES));
    before
        .releases()
        .running()
        .forEach(
            (rollout, members) -> {
              boolean ends =
                  isDryRun
                      ? !Collections.disjoint(members, replaced)
                      : !now.releases().running().containsKey(rollout);
              if (ends)
                all.add(
                    "Warning: this import %s the rollout of %s here, because it deploys a new default version. Promote or roll it back first, or stage its files again afterwards"
                        .formatted(isDryRun ? "would end" : "has ended", rollout));
            });
    for (String what : before.releases().unread())
      all.add("Warning: %s here could not be read, so the import may affect them".formatted(what));
    return all;
  }

  private void compare(Version version, ReleaseState atSource, Catalog now) {
    Name name = version.name();
    for (Entry entry : now.versions(name)) {
      if (entry.version() != version.number()) continue;
      String there = describe(atSource, name);
      String here = describe(now.stateOf(entry), name);
      if (!there.equals(here))
        differences.add(
            "Version %d of %s is %s here, but %s at the source"
                .formatted(version.number(), Name.label(name.tenantId(), name.id()), here, there));
    }
  }

  private static String describe(ReleaseState release, Name name) {
    String processId = name.kind() == Name.Kind.PROCESS ? name.id() : null;
    State state = release.stateOf(processId);
    RolloutRequest rollout = release.rolloutOf(processId);
    return rollout == null
        ? state.name().toLowerCase(Locale.ROOT).replace('_', ' ')
        : "rolled out to %s %%%s%s"
            .formatted(
                rollout.percent().stripTrailingZeros().toPlainString(),
                rollout.hasCondition() ? " with the condition " + rollout.condition() : "",
                rollout.hasGuard() ? " with the guard " + rollout.guard().json() : "");
  }
}
