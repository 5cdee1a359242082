package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The versions of one process, decision requirements, form or file, as a value of [Rollouts]
/// releases them.
///
/// @param kind `null` for a process
/// @param name the ID, qualified with its tenant
@NullMarked
record VersionLine(@Nullable ResourceKind kind, String name, Rollouts rollouts, State state) {

  /// Ascending.
  Collection<Version> all() {
    return index().above(name, 0);
  }

  boolean isWithheld(Version version) {
    return kind == null
        ? rollouts.withholds(name, version.number(), version.deploymentKey())
        : rollouts.hidesFilesOf(version.deploymentKey(), null);
  }

  /// The newest version that a test accepts; `null` if there is none.
  @Nullable Version newest(Predicate<Version> test) {
    return index().newest(name, test);
  }

  /// The default version; `null` if all are withheld.
  @Nullable Version current() {
    return newest(each -> !isWithheld(each));
  }

  /// The version that would be the default without another one; `null` if there would be none.
  @Nullable Version currentWithout(Version version) {
    return newest(each -> each.key() != version.key() && !isWithheld(each));
  }

  /// The version that a deployment has created; `null` if there is none.
  @Nullable Version of(long deploymentKey) {
    return newest(each -> each.deploymentKey() == deploymentKey);
  }

  /// Reads the file of a version, without parsing it.
  Resource file(long key) {
    return kind == null
        ? state.processes().deployed(key).resource()
        : state.resources().get(key).resource();
  }

  /// Whether two versions have the same bytes and the same rules.
  boolean areAlike(long oneKey, long otherKey) {
    return Arrays.equals(file(oneKey).content(), file(otherKey).content())
        && rules(oneKey) == rules(otherKey);
  }

  private @Nullable ModelRules rules(long key) {
    ModelRules stored =
        kind == null ? state.processes().deployed(key).rules() : state.resources().get(key).rules();
    boolean hasRules = kind == null || kind == ResourceKind.DECISION_REQUIREMENTS;
    return stored == null && hasRules ? UpgradeOrigin.of(state).rules() : stored;
  }

  private Versions index() {
    return kind == null ? state.processes().versions() : state.resources().versions(kind);
  }
}
