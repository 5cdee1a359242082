package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewProcess;
import io.skep.domain.engine.process.deployment.DeploymentFiles.NewResource;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice.Kind;
import io.skep.domain.engine.process.deployment.rollout.ReleaseState;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Compares the files of a deployment with the default versions and with protected releases. The
/// engine cannot distinguish a restarting application from a deliberate deployment, so the content
/// decides.
@NullMarked
final class KnownContent {
  private static final String STAGE_AGAIN =
      "stage them with 'skep release stage', and promote that release";

  private final Rollouts rollouts;
  private final State state;

  /// The processes, then the other files.
  private final List<File> files = new ArrayList<>();

  /// The first process that has a staging policy and a default version; `null` if none has.
  private final @Nullable String policyOf;

  /// One process or other file of the deployment.
  ///
  /// @param hasContent whether a version has its bytes and its rules
  /// @param bindsDeployment whether it is a process with the binding type `deployment`
  private record File(
      VersionLine line, String name, Predicate<Version> hasContent, boolean bindsDeployment) {
    boolean isIn(@Nullable Version version) {
      return version != null && hasContent.test(version);
    }
  }

  /// What to do with the files.
  ///
  /// @param keys of the existing versions to return, in the order of the files; empty to create new
  ///   ones
  /// @param notice `null` if the files equal the defaults. If new versions are created, they are
  ///   staged as a release
  record Decision(List<Long> keys, @Nullable ReleaseNotice notice) {}

  KnownContent(DeploymentFiles deployment, Versioning versioning) {
    state = versioning.turn().state();
    rollouts = Rollouts.of(state);
    String tenantId = versioning.tenantId();
    String withPolicy = null;
    for (NewProcess process : deployment.processes()) {
      String id = process.model().bpmnProcessId();
      var line = new VersionLine(null, Tenants.qualify(id, tenantId), rollouts, state);
      files.add(
          new File(
              line,
              process.file().name(),
              each -> versioning.hasContent(process, state.processes().deployed(each.key())),
              !DeploymentBindings.of(process.model()).isEmpty()));
      if (withPolicy == null && rollouts.hasPolicy(id, tenantId) && line.current() != null)
        withPolicy = id;
    }
    for (NewResource resource : deployment.resources())
      files.add(
          new File(
              new VersionLine(
                  resource.kind(), Tenants.qualify(resource.id(), tenantId), rollouts, state),
              resource.file().name(),
              each -> versioning.hasContent(resource, state.resources().get(each.key())),
              false));
    policyOf = withPolicy;
  }

  /// Decides a deployment.
  ///
  /// @param deploymentKey that new versions get
  /// @return `null` if no release, policy or withheld version has a say in it
  @Nullable Decision decide(DeploymentCommand.DeployResources command, long deploymentKey) {
    boolean isProtected =
        command.isRelease()
            || policyOf != null
            || files.stream().anyMatch(file -> file.line.newest(this::isOfProtected) != null);
    if (!isProtected && files.stream().noneMatch(this::hasWithheld)) return null;
    // An application may name a file differently than the pipeline that has staged it.
    if (equalsDefaults(!isProtected))
      return new Decision(keysOf(file -> file.line.current()), null);
    if (command.isRelease()) return staged(Kind.STAGED, deploymentKey, "", 0);
    if (command.isStaged() || !isProtected) return null;
    return protect(deploymentKey);
  }

  private boolean isOfProtected(Version version) {
    return rollouts.protects(version.deploymentKey());
  }

  private boolean hasWithheld(File file) {
    return (file.line.kind() == null && rollouts.has(file.line.name()))
        || file.line.newest(each -> rollouts.withholdsPartOf(each.deploymentKey())) != null;
  }

  /// Whether new instances already use exactly these files, however they refer to them.
  private boolean equalsDefaults(boolean comparesNames) {
    for (File file : files) {
      Version current = defaultOf(file);
      if (current == null || !file.isIn(current)) return false;
      if (comparesNames && !file.line.file(current.key()).name().equals(file.name)) return false;
      if (file.line.kind() != null && !isUsedByAll(file, current)) return false;
      if (file.bindsDeployment && !agreesWith(current.deploymentKey())) return false;
    }
    return true;
  }

  /// A file whose only version was rolled back is still in use.
  private @Nullable Version defaultOf(File file) {
    Version current = file.line.current();
    if (current != null || file.line.kind() == null) return current;
    return file.line.newest(each -> !rollouts.isStaged(each.deploymentKey()));
  }

  /// A process that was rolled back alone uses the earlier versions of its files.
  private boolean isUsedByAll(File file, Version current) {
    if (!state.resources().hasNewestDecisions(state.resources().get(current.key()), false))
      return false;
    if (!rollouts.withholdsPartOf(current.deploymentKey())) return true;
    Version earlier = file.line.newest(each -> !rollouts.withholdsPartOf(each.deploymentKey()));
    return earlier == null || file.isIn(earlier);
  }

  /// Whether a deployment has no other content for any of the files.
  private boolean agreesWith(long deploymentKey) {
    if (deploymentKey == 0) return false;
    for (File file : files) {
      Version version = file.line.of(deploymentKey);
      if (version != null && !file.isIn(version)) return false;
    }
    return true;
  }

  private @Nullable Decision protect(long deploymentKey) {
    var known = new ArrayList<@Nullable Version>();
    File replaced = null;
    File withheld = null;
    Version withheldAs = null;
    for (File file : files) {
      Version version = defaultOf(file);
      if (!file.isIn(version)) {
        version = file.line.newest(each -> isGuarded(file.line, each) && file.isIn(each));
        if (version != null && !file.line.isWithheld(version)) {
          if (replaced == null) replaced = file;
        } else if (version != null && withheld == null) {
          withheld = file;
          withheldAs = closest(file, version);
        }
      }
      known.add(version);
    }
    if (withheld != null && withheldAs != null) {
      long key = withheldAs.deploymentKey();
      String reason =
          "'%s' belongs to release %d, which %s"
              .formatted(withheld.name, key, phrase(stateOf(key)));
      return known.contains(null)
          ? staged(Kind.STAGED_INSTEAD, deploymentKey, reason, key)
          : ignored(key, reason, known);
    }
    Decision decision = replaced == null ? null : ignoredAsReplaced(replaced, known);
    if (decision != null) return decision;
    if (policyOf == null) return null;
    return staged(
        Kind.STAGED_INSTEAD,
        deploymentKey,
        "process '%s' has a staging policy".formatted(policyOf),
        0);
  }

  /// Several releases can have one file. The one that agrees with the other files is meant.
  private Version closest(File file, Version newest) {
    Version agreeing =
        file.line.newest(
            each ->
                file.line.isWithheld(each)
                    && isOfProtected(each)
                    && agreesWith(each.deploymentKey()));
    return agreeing != null ? agreeing : newest;
  }

  /// Whether a version is withheld by a protected release, or a promotion has just replaced it.
  private boolean isGuarded(VersionLine line, Version version) {
    if (line.isWithheld(version)) return isOfProtected(version);
    Version current = line.current();
    return current != null
        && rollouts.release(current.deploymentKey()) != null
        && version.equals(line.currentWithout(current));
  }

  private Decision ignored(long key, String reason, List<@Nullable Version> known) {
    boolean isOfOne = files.stream().allMatch(file -> file.isIn(file.line.of(key)));
    boolean isSuperseded =
        ReleaseMembers.of(key, state).stream().anyMatch(ReleaseMember::isSuperseded);
    String override = isSuperseded || !agreesWith(key) ? STAGE_AGAIN : promotion(key, key);
    return ignored(
        key,
        reason,
        override,
        isOfOne
            ? keysOf(file -> file.line.of(key))
            : known.stream().filter(Objects::nonNull).map(Version::key).toList());
  }

  /// An old replica can have other files that were replaced even earlier.
  ///
  /// @param replaced a file that the last promotion of its ID has replaced
  /// @param known for each file, `null` if it is neither the default nor just replaced
  /// @return `null` if a file is new
  private @Nullable Decision ignoredAsReplaced(File replaced, List<@Nullable Version> known) {
    var keys = new ArrayList<Long>();
    for (int i = 0; i < files.size(); i++) {
      Version version = known.get(i) == null ? earlier(files.get(i)) : known.get(i);
      if (version == null) return null;
      keys.add(version.key());
    }
    long key = Objects.requireNonNull(replaced.line.current()).deploymentKey();
    return ignored(
        key,
        "release %d has replaced this version of '%s'".formatted(key, replaced.name),
        known.contains(null) ? STAGE_AGAIN : "run 'skep release rollback %d'".formatted(key),
        keys);
  }

  /// A released version with the content of a file, among the newest; `null` if there is none.
  private static @Nullable Version earlier(File file) {
    Version current = file.line.current();
    int oldest = current == null ? 0 : current.number() - ModelRules.SEARCHED_VERSIONS;
    return file.line.newest(
        each -> each.number() >= oldest && !file.line.isWithheld(each) && file.isIn(each));
  }

  private static Decision ignored(long key, String reason, String override, List<Long> keys) {
    String message =
        "The deployment has changed nothing, because %s. To make its files the default, %s."
            .formatted(reason, override);
    return new Decision(keys, new ReleaseNotice(Kind.IGNORED, key, "", message));
  }

  /// Reuses a withheld deployment that has exactly these files and can still be released.
  ///
  /// @param reason why a plain deployment is staged
  /// @param otherKey of the release that is the reason; 0 if none is
  private Decision staged(Kind kind, long newKey, String reason, long otherKey) {
    File first = files.getFirst();
    Version same = first.line.newest(each -> isReusable(each.deploymentKey()));
    long key = same == null ? newKey : same.deploymentKey();
    String message =
        kind == Kind.STAGED
            ? "The files are release %d.".formatted(key)
            : "The deployment was staged as release %d, and gets no instances yet, because %s. To make it the default, %s."
                .formatted(key, reason, promotion(key, otherKey));
    return new Decision(
        same == null ? List.of() : keysOf(file -> file.line.of(key)),
        new ReleaseNotice(kind, key, "", message));
  }

  /// The commands that promote a release.
  ///
  /// @param otherKey of a release whose stop would prevent that; 0 if there is none
  private String promotion(long key, long otherKey) {
    return otherKey != 0 && stateOf(otherKey) == ReleaseState.STOPPED_BY_GUARD
        ? "run 'skep release rollback %d' to confirm the stop, and then 'skep release promote %d'"
            .formatted(otherKey, key)
        : "run 'skep release promote %d'".formatted(key);
  }

  private boolean isReusable(long key) {
    if (!rollouts.hidesFilesOf(key, null)) return false;
    if (!files.stream().allMatch(file -> file.isIn(file.line.of(key)))) return false;
    List<ReleaseMember> members = ReleaseMembers.of(key, state);
    Release release = rollouts.release(key);
    return members.size() == files.size()
        && (release == null || release.size() == members.size())
        && members.stream().noneMatch(ReleaseMember::isSuperseded);
  }

  private List<Long> keysOf(Function<File, @Nullable Version> versionOf) {
    var keys = new ArrayList<Long>();
    for (File file : files) {
      Version version = versionOf.apply(file);
      keys.add(Objects.requireNonNull(version == null ? defaultOf(file) : version).key());
    }
    return keys;
  }

  private ReleaseState stateOf(long key) {
    return ReleaseState.of(key, ReleaseMembers.of(key, state), rollouts);
  }

  private static String phrase(ReleaseState state) {
    return switch (state) {
      case STAGED -> "is staged";
      case ROLLING_OUT -> "is being rolled out";
      case STOPPED_BY_GUARD -> "the guard has stopped";
      case ROLLED_BACK -> "was rolled back";
      case PARTLY_RELEASED, RELEASED -> "was rolled back in part";
      case SUPERSEDED -> "was staged and then superseded";
    };
  }
}
