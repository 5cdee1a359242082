package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.process.deployment.DefaultVersions;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The cluster setting with all withheld versions and rollouts. Immutable.
public final class Rollouts {
  private static final RecordForm<Stored> FORM = RecordForm.of(Stored.class);
  public static final Rollouts NONE =
      new Rollouts(new Stored(List.of(), List.of(), List.of(), List.of()));

  public static final ClusterSetting<Rollouts> SETTING =
      ClusterSetting.<Rollouts>of(
              "rollouts",
              NONE,
              (value, out) -> FORM.write(value.stored, out),
              in -> new Rollouts(FORM.read(in)))
          .after(Replayed.NO_ROLLOUTS)
          .followedBy(DefaultVersions::follow)
          .recoveredBy(
              SettingRecovery.<Rollouts>from(Source.NEWEST).delaying(RolloutCommand.class));

  /// The largest stored size that staging, a rollout or a rollback to an older version may cause,
  /// because each change sends the whole value. It is enough for about 10,000 versions.
  public static final int MAX_BYTES = 256 << 10;

  private final Stored stored;
  private final Map<String, ProcessRelease> byName = new HashMap<>();
  private final Map<Long, WithheldDeployment> deployments = new HashMap<>();
  private final Map<Long, Release> releases = new HashMap<>();
  private final Map<String, StagingPolicy> policies = new HashMap<>();
  private final Map<Long, ProcessRelease> runningByDefinition = new HashMap<>();
  private final Map<Long, Rollout> runningById = new TreeMap<>();

  /// The qualified IDs of the withheld processes, by deployment key.
  private final Map<Long, Set<String>> withheldProcesses = new HashMap<>();

  /// By deployment key, whether its rollout is stopped. Has no entry without a rollout.
  private final Map<Long, Boolean> isStopped = new HashMap<>();

  /// A cache that only the engine's thread uses.
  private final Map<String, Expression> conditions = new HashMap<>();

  private record Stored(
      List<ProcessRelease> processes,
      List<WithheldDeployment> deployments,
      List<Release> releases,
      List<StagingPolicy> policies) {}

  private Rollouts(Stored given) {
    for (ProcessRelease each : given.processes) byName.put(each.name(), each);
    byName.values().removeIf(each -> each.withheld().isEmpty() && each.rollout() == null);
    for (WithheldDeployment each : given.deployments) deployments.put(each.key(), each);
    for (Release each : given.releases) releases.put(each.deploymentKey(), each);
    for (StagingPolicy each : given.policies) policies.put(each.name(), each);
    stored =
        new Stored(
            List.copyOf(new TreeMap<>(byName).values()),
            List.copyOf(new TreeMap<>(deployments).values()),
            List.copyOf(new TreeMap<>(releases).values()),
            List.copyOf(new TreeMap<>(policies).values()));
    stored.processes.forEach(this::index);
    for (Release each : stored.releases) {
      if (each.rollout() != null) isStopped.put(each.deploymentKey(), each.isStopped());
      Rollout rollout = each.running();
      if (rollout != null) runningById.put(rollout.id(), rollout);
    }
  }

  /// A copy with other withheld versions and deployments. Leaves out the processes that have
  /// neither a withheld version nor a rollout. Of two entries for one process or deployment, the
  /// later one counts.
  public Rollouts with(List<ProcessRelease> processes, List<WithheldDeployment> withheld) {
    return new Rollouts(new Stored(processes, withheld, stored.releases, stored.policies));
  }

  /// A copy with the entry of a process added or replaced.
  public Rollouts with(ProcessRelease changed) {
    var all = new ArrayList<>(stored.processes);
    all.add(changed);
    return with(all, stored.deployments);
  }

  /// A copy with the entry of a release added or replaced.
  public Rollouts with(Release changed) {
    var all = new ArrayList<>(stored.releases);
    all.add(changed);
    return withReleases(all);
  }

  /// A copy with other releases. Of two entries for one deployment, the later one counts.
  public Rollouts withReleases(List<Release> all) {
    return new Rollouts(new Stored(stored.processes, stored.deployments, all, stored.policies));
  }

  /// A copy with other staging policies.
  public Rollouts withPolicies(List<StagingPolicy> all) {
    return new Rollouts(new Stored(stored.processes, stored.deployments, stored.releases, all));
  }

  private void index(ProcessRelease process) {
    for (WithheldVersion version : process.withheld()) {
      if (version.deploymentKey() == 0) continue;
      withheldProcesses
          .computeIfAbsent(version.deploymentKey(), _ -> new HashSet<>())
          .add(process.name());
      Rollout own = process.rollout();
      if (own != null && own.version() == version.version())
        isStopped.merge(version.deploymentKey(), !own.isRunning(), Boolean::logicalOr);
    }
    Rollout rollout = process.running();
    if (rollout == null) return;
    runningById.put(rollout.id(), rollout);
    runningByDefinition.put(rollout.defaultKey(), process);
    runningByDefinition.put(rollout.candidateKey(), process);
  }

  /// The value on a partition.
  public static Rollouts of(State state) {
    return state.settings().get(SETTING);
  }

  /// Sorted by their qualified IDs.
  public List<ProcessRelease> processes() {
    return stored.processes;
  }

  /// By ascending key.
  public List<WithheldDeployment> deployments() {
    return stored.deployments;
  }

  /// By ascending deployment key.
  public List<Release> releases() {
    return stored.releases;
  }

  /// The entry of a deployment; `null` if it is not handled as a release.
  public @Nullable Release release(long deploymentKey) {
    return releases.get(deploymentKey);
  }

  /// The running rollout of a release itself; `null` if there is none.
  public @Nullable Rollout runningOfRelease(long deploymentKey) {
    Release release = releases.get(deploymentKey);
    return release == null ? null : release.running();
  }

  /// Whether a deployment is a release that [is rolled back][Release#isRolledBack].
  public boolean isRolledBack(long deploymentKey) {
    Release release = releases.get(deploymentKey);
    return release != null && release.isRolledBack();
  }

  /// Whether a plain deployment must not release the withheld versions of a deployment, because it
  /// is a release, or the guard has stopped it and no rollback has confirmed that.
  public boolean protects(long deploymentKey) {
    return releases.containsKey(deploymentKey) || isStopped.getOrDefault(deploymentKey, false);
  }

  /// Whether a deployment or one of its processes has a rollout, running or stopped.
  public boolean hasRollout(long deploymentKey) {
    return isStopped.containsKey(deploymentKey);
  }

  /// Whether a deployment is a release, or something of it is withheld.
  public boolean mentions(long deploymentKey) {
    return releases.containsKey(deploymentKey) || withholdsPartOf(deploymentKey);
  }

  /// Whether a process has a withheld version or a rollout.
  ///
  /// @param name the process ID, qualified with its tenant
  public boolean has(String name) {
    return byName.containsKey(name);
  }

  /// Sorted by the qualified IDs of their processes.
  public List<StagingPolicy> policies() {
    return stored.policies;
  }

  /// Whether a process has a staging policy.
  public boolean hasPolicy(String bpmnProcessId, String tenantId) {
    return policies.containsKey(Tenants.qualify(bpmnProcessId, tenantId));
  }

  /// The entry of a process, which is empty if nothing of it is withheld.
  public ProcessRelease process(String bpmnProcessId, String tenantId) {
    ProcessRelease found = byName.get(Tenants.qualify(bpmnProcessId, tenantId));
    return found != null ? found : new ProcessRelease(tenantId, bpmnProcessId, List.of(), null);
  }

  /// Whether no version and no deployment is withheld.
  public boolean isEmpty() {
    return byName.isEmpty() && deployments.isEmpty();
  }

  /// Whether any candidate gets instances.
  public boolean hasRunning() {
    return !runningById.isEmpty();
  }

  /// The running rollouts of processes and releases, by ascending ID.
  public Collection<Rollout> running() {
    return Collections.unmodifiableCollection(runningById.values());
  }

  /// The running rollout with an ID; `null` if there is none.
  public @Nullable Rollout running(long id) {
    return runningById.get(id);
  }

  /// The running rollout that has a version as its default or its candidate; `null` if none has.
  public @Nullable Rollout runningFor(long processDefinitionKey) {
    if (runningByDefinition.isEmpty()) return null;
    ProcessRelease process = runningByDefinition.get(processDefinitionKey);
    return process == null ? null : process.rollout();
  }

  /// Whether a process version is withheld.
  ///
  /// @param name the process ID, qualified with its tenant
  public boolean withholds(String name, int version, long deploymentKey) {
    ProcessRelease process = byName.get(name);
    return process != null && process.find(version, deploymentKey) != null;
  }

  /// Whether a deployment or any of its process versions is withheld.
  public boolean withholdsPartOf(long deploymentKey) {
    return deployments.containsKey(deploymentKey) || withheldProcesses.containsKey(deploymentKey);
  }

  /// Whether the forms, decisions and other files of a deployment do not count as the latest ones.
  ///
  /// @param caller the process version that needs a file; `null` for a client's request
  public boolean hidesFilesOf(long deploymentKey, @Nullable ProcessDefinition caller) {
    if (caller != null && caller.deploymentKey() == deploymentKey) return false;
    if (deployments.containsKey(deploymentKey)) return true;
    Set<String> names = withheldProcesses.get(deploymentKey);
    return caller != null
        && names != null
        && names.contains(Tenants.qualify(caller.bpmnProcessId(), caller.tenantId()));
  }

  /// Whether nothing of a deployment has been released yet.
  public boolean isStaged(long deploymentKey) {
    WithheldDeployment deployment = deployments.get(deploymentKey);
    return deployment != null && !deployment.wasReleased();
  }

  /// Whether the stored form is larger than [#MAX_BYTES].
  public boolean isTooLarge() {
    return FORM.toBytes(stored).length > MAX_BYTES;
  }

  /// The parsed condition of a rollout, which partition 1 has validated.
  Expression conditionOf(Rollout rollout, ProcessReader reader) {
    return conditions.computeIfAbsent(rollout.condition(), reader::readExpression);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Rollouts that && stored.equals(that.stored);
  }

  @Override
  public int hashCode() {
    return stored.hashCode();
  }

  @Override
  public String toString() {
    return stored.toString();
  }
}
