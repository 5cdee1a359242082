package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounting;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.deployment.rollout.VersionChoice;
import io.skep.domain.engine.process.element.ElementEvent.ReleasesChosen;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Resolves the references of a running element. An instance that has chosen a withheld [Release]
/// sees its members as if they were released.
///
/// An instance of a member process has chosen by its version, and the instances that it calls
/// follow it. Any other root instance chooses when it first needs a member during the rollout, and
/// stores the answer.
@NullMarked
public final class ReleaseBindings {
  private ReleaseBindings() {}

  /// The process version that a call activity starts; `null` if there is none.
  public static @Nullable ProcessDefinition process(
      String id, Binding binding, ElementInstance self, Turn turn) {
    ProcessTable table = turn.state().processes();
    long key = chosen(null, table.versions(), id, binding, self, turn);
    return key != 0 ? table.get(key) : table.bound(id, binding, self.definition());
  }

  /// The form or other file that an element uses; `null` if there is none.
  public static @Nullable DeployedResource resource(
      ResourceKind kind, String id, Binding binding, ElementInstance self, Turn turn) {
    ResourceTable table = turn.state().resources();
    long key = chosen(kind, table.versions(kind), id, binding, self, turn);
    return key != 0 ? table.get(key) : table.bound(kind, id, binding, self.definition());
  }

  /// The decision that an element evaluates; `null` if there is none.
  public static @Nullable DecisionDefinition decision(
      String id, Binding binding, ElementInstance self, Turn turn) {
    ResourceTable table = turn.state().resources();
    long key =
        chosen(
            ResourceKind.DECISION_REQUIREMENTS, table.decisionVersions(), id, binding, self, turn);
    return key != 0 ? table.decision(key) : table.boundDecision(id, binding, self.definition());
  }

  /// Has a root instance choose again, after a migration.
  public static void forget(ElementInstance instance, Turn turn) {
    if (!instance.releaseChoices().isEmpty())
      turn.append(new ReleasesChosen(instance.key(), List.of()));
  }

  /// Drops the choices of releases that were rolled back, before an element looks for a decision or
  /// a process again. Its incident could otherwise never be resolved.
  public static void retry(ElementInstance self, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    if (rollouts.releases().isEmpty()) return;
    ElementInstance root = callers(self, turn).getLast();
    var left = new ArrayList<>(root.releaseChoices());
    boolean isChanged = left.removeIf(rollouts::isRolledBack);
    if (isChanged) turn.append(new ReleasesChosen(root.key(), List.copyOf(left)));
  }

  /// The key of the newest withheld version that the instance has chosen; 0 if there is none, or a
  /// released version is newer.
  private static long chosen(
      @Nullable ResourceKind kind,
      Versions index,
      String id,
      Binding binding,
      ElementInstance self,
      Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    if (rollouts.releases().isEmpty() || binding.kind() == Binding.Kind.DEPLOYMENT) return 0;
    String name = Tenants.qualify(id, self.definition().tenantId());
    var line = new VersionLine(kind, name, rollouts, turn.state());
    for (Version version : index.newestFirst(name)) {
      if (binding.kind() == Binding.Kind.VERSION_TAG && !version.tag().equals(binding.versionTag()))
        continue;
      if (!line.isWithheld(version)) break;
      Release release = rollouts.release(version.deploymentKey());
      if (release != null && hasChosen(release, self, turn)) return version.key();
    }
    return 0;
  }

  private static boolean hasChosen(Release release, ElementInstance self, Turn turn) {
    long key = release.deploymentKey();
    List<ElementInstance> callers = callers(self, turn);
    ElementInstance root = callers.getLast();
    Rollout rollout = release.running();
    List<Long> choices = root.releaseChoices();
    if (rollout == null
        && !choices.contains(key)
        && callers.stream().noneMatch(each -> each.definition().deploymentKey() == key))
      return false;
    // The nearest member decides, so that a migrated instance follows its new version.
    ElementInstance member =
        callers.stream().filter(each -> isMember(each, key, turn)).findFirst().orElse(null);
    boolean isKnown = choices.contains(key) || choices.contains(-key);
    boolean isChosen;
    if (member != null) isChosen = member.definition().deploymentKey() == key;
    else if (isKnown || rollout == null) isChosen = choices.contains(key);
    else if (isInOtherRelease(callers, turn)) return false;
    else isChosen = VersionChoice.selects(rollout, root, turn);
    if (rollout != null && !isKnown && !isMember(root, key, turn))
      store(root, rollout, isChosen, turn);
    return isChosen;
  }

  /// Whether an instance has chosen a withheld release that is not being rolled out. Unlike two
  /// running ones, that can share members with a later rollout.
  private static boolean isInOtherRelease(List<ElementInstance> callers, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    return Stream.concat(
            callers.getLast().releaseChoices().stream(),
            callers.stream().map(each -> each.definition().deploymentKey()))
        .anyMatch(
            key ->
                rollouts.release(key) != null
                    && rollouts.runningOfRelease(key) == null
                    && rollouts.hidesFilesOf(key, null));
  }

  private static void store(ElementInstance root, Rollout rollout, boolean isChosen, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    var choices = new ArrayList<>(root.releaseChoices());
    choices.removeIf(each -> !rollouts.withholdsPartOf(Math.abs(each)));
    choices.add(isChosen ? rollout.deploymentKey() : -rollout.deploymentKey());
    turn.append(new ReleasesChosen(root.key(), List.copyOf(choices)));
    RolloutCounting.begin(root.key(), rollout, isChosen, turn);
  }

  /// Whether a deployment has a version of an instance's process.
  private static boolean isMember(ElementInstance instance, long deploymentKey, Turn turn) {
    ProcessDefinition definition = instance.definition();
    String name = Tenants.qualify(definition.bpmnProcessId(), definition.tenantId());
    Version version =
        turn.state()
            .processes()
            .versions()
            .newest(name, each -> each.deploymentKey() <= deploymentKey);
    return version != null && version.deploymentKey() == deploymentKey;
  }

  /// The process instance of an element, and those that have called it, up to the root.
  private static List<ElementInstance> callers(ElementInstance self, Turn turn) {
    var elements = turn.state().elements();
    var all = new ArrayList<ElementInstance>();
    ElementInstance instance = elements.get(self.processInstanceKey());
    all.add(instance);
    while (instance.callerKey() != 0) {
      instance = elements.get(elements.get(instance.callerKey()).processInstanceKey());
      all.add(instance);
    }
    return all;
  }
}
