package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.setting.SettingTable;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.deployment.DeploymentEvent.DecisionDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.DecisionDeployed;
import io.skep.domain.engine.process.deployment.DeploymentEvent.VersionDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.VersionDeployed;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/// All versions of deployed files that are not processes: decisions, forms and other files. Only
/// [io.skep.domain.engine.State#apply] calls apply.
///
/// Each version is an aggregate of its own, which is cached and evicted like a process version.
public final class ResourceTable implements IndexedTable {
  /// By the keys of decision requirements, forms and files.
  private final Table<ResourceRow> rows;

  /// By decision key.
  private final Table<DecisionRow> decisions;

  private final Map<ResourceKind, Versions> versions = new EnumMap<>(ResourceKind.class);
  private final Versions decisionVersions;
  private final Aggregates aggregates;
  private final SettingTable settings;
  private ProcessReader reader;

  public ResourceTable(Journal journal, Aggregates aggregates, SettingTable settings) {
    this.settings = settings;
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    decisions = new Table<>(journal, aggregates);
    decisionVersions = new Versions(journal);
    for (ResourceKind kind : ResourceKind.values()) versions.put(kind, new Versions(journal));
  }

  /// Never changes.
  private static final class ResourceRow extends Row {
    final DeployedResource resource;

    /// Parsed from the file at the first evaluation; `null` until then.
    DecisionModel model;

    ResourceRow(DeployedResource resource) {
      this.resource = resource;
    }
  }

  /// Never changes.
  private static final class DecisionRow extends Row {
    final DeployedDecision decision;

    DecisionRow(DeployedDecision decision) {
      this.decision = decision;
    }
  }

  /// Sets the reader that parses deployed files.
  ///
  /// @param reader for decisions that are evaluated
  public void use(ProcessReader reader) {
    this.reader = reader;
  }

  /// The version, or `null` if there is none.
  ///
  /// @param key of decision requirements, a form or a file
  public DeployedResource get(long key) {
    ResourceRow row = row(key);
    return row == null ? null : row.resource;
  }

  private ResourceRow row(long key) {
    ResourceRow row = rows.get(key);
    if (row != null) aggregates.used(row.owner());
    return row;
  }

  /// The newest version that is not withheld, or `null` if there is none.
  public DeployedResource latest(ResourceKind kind, String id, String tenantId) {
    return get(find(versions.get(kind), Tenants.qualify(id, tenantId), Binding.LATEST, null));
  }

  /// The newest version, also if it is withheld; `null` if there is none.
  DeployedResource newest(ResourceKind kind, String id, String tenantId) {
    return get(versions.get(kind).newest(Tenants.qualify(id, tenantId)));
  }

  /// Whether a file has the newest version of each of its decisions.
  ///
  /// @param includesWithheld whether withheld versions count
  boolean hasNewestDecisions(DeployedResource file, boolean includesWithheld) {
    for (DeployedDecision decision : file.decisions()) {
      String name = Tenants.qualify(decision.id(), file.tenantId());
      long key =
          includesWithheld
              ? decisionVersions.newest(name)
              : find(decisionVersions, name, Binding.LATEST, null);
      if (key != decision.key()) return false;
    }
    return true;
  }

  /// The key of the version that a binding means, 0 if there is none. A file follows the processes
  /// of its deployment.
  ///
  /// @param caller `null` for a client's request
  private long find(Versions among, String name, Binding binding, ProcessDefinition caller) {
    Rollouts rollouts = settings.get(Rollouts.SETTING);
    long own = caller == null ? 0 : caller.deploymentKey();
    long key =
        among.of(name, binding, own, each -> rollouts.hidesFilesOf(each.deploymentKey(), caller));
    // Other processes may rely on a file whose only version was rolled back.
    return key != 0
        ? key
        : among.of(name, binding, own, each -> rollouts.isStaged(each.deploymentKey()));
  }

  Versions versions(ResourceKind kind) {
    return versions.get(kind);
  }

  Versions decisionVersions() {
    return decisionVersions;
  }

  /// The keys of the deployments that have a version here, as a new set.
  Set<Long> deploymentKeys() {
    var keys = new HashSet<Long>();
    for (Versions each : versions.values()) each.forEach(one -> keys.add(one.deploymentKey()));
    return keys;
  }

  /// The keys of the versions here, by the keys of the deployments that a test accepts. Both are
  /// ascending.
  Map<Long, List<Long>> keysByDeployment(LongPredicate isWanted) {
    var keys = new TreeMap<Long, List<Long>>();
    for (Versions ofKind : versions.values())
      ofKind.forEach(
          each -> {
            if (isWanted.test(each.deploymentKey()))
              keys.computeIfAbsent(each.deploymentKey(), _ -> new ArrayList<>()).add(each.key());
          });
    keys.values().forEach(Collections::sort);
    return keys;
  }

  /// One version, or `null` if there is none.
  public DeployedResource version(ResourceKind kind, String id, int version, String tenantId) {
    return get(versions.get(kind).of(Tenants.qualify(id, tenantId), version));
  }

  /// The version that an element refers to, or `null` if there is none.
  ///
  /// @param caller the element's process
  public DeployedResource bound(
      ResourceKind kind, String id, Binding binding, ProcessDefinition caller) {
    String name = Tenants.qualify(id, caller.tenantId());
    return get(find(versions.get(kind), name, binding, caller));
  }

  /// The decision, or `null` if there is none.
  public DecisionDefinition decision(long decisionKey) {
    DecisionRow decision = decisions.get(decisionKey);
    if (decision == null) return null;
    ResourceRow requirements = row(decision.owner().key());
    if (requirements.model == null) requirements.model = read(requirements.resource);
    return new DecisionDefinition(decision.decision, requirements.resource, requirements.model);
  }

  private DecisionModel read(DeployedResource requirements) {
    Resource file = requirements.resource();
    if (reader.read(file.name(), file.content()) instanceof ProcessReader.Decisions(var model, _))
      return model;
    throw new CorruptStateException(
        "Expected resource '%s' to hold the decisions that were deployed from it as version %d of '%s', but it does not"
            .formatted(file.name(), requirements.version(), requirements.id()));
  }

  /// The newest version of a decision that is not withheld, or `null` if there is none.
  public DecisionDefinition latestDecision(String decisionId, String tenantId) {
    return decision(
        find(decisionVersions, Tenants.qualify(decisionId, tenantId), Binding.LATEST, null));
  }

  /// The version of a decision that an element refers to, or `null` if there is none.
  ///
  /// @param caller the element's process
  public DecisionDefinition boundDecision(
      String decisionId, Binding binding, ProcessDefinition caller) {
    String name = Tenants.qualify(decisionId, caller.tenantId());
    return decision(find(decisionVersions, name, binding, caller));
  }

  /// The next version number. Numbers of deleted versions are not reused.
  int nextVersion(ResourceKind kind, String id, String tenantId) {
    return versions.get(kind).next(Tenants.qualify(id, tenantId));
  }

  int nextDecisionVersion(String decisionId, String tenantId) {
    return decisionVersions.next(Tenants.qualify(decisionId, tenantId));
  }

  /// The lowest key of a version above the given one, [Long#MAX_VALUE] if there is none.
  long keyAbove(long key) {
    long lowest = Long.MAX_VALUE;
    for (Versions each : versions.values()) lowest = Math.min(lowest, each.keyAbove(key));
    return lowest;
  }

  /// How many versions there are.
  public int size() {
    return versions.values().stream().mapToInt(Versions::size).sum();
  }

  /// The number of versions in memory.
  public int residentCount() {
    return rows.size();
  }

  public void apply(DeploymentEvent event) {
    switch (event) {
      case VersionDeployed(DeployedResource resource) -> {
        long key = resource.key();
        rows.insert(key, aggregates.begin(Kind.RESOURCE, key), new ResourceRow(resource));
        versions.get(resource.kind()).add(versionOf(resource));
      }
      case DecisionDeployed(DeployedDecision decision, DeployedResource requirements) -> {
        Aggregate owner = rows.get(requirements.key()).owner();
        decisions.insert(decision.key(), owner, new DecisionRow(decision));
        decisionVersions.add(versionOf(decision, requirements));
      }
      case DecisionDeleted(DeployedDecision decision, DeployedResource requirements) -> {
        decisions.remove(decision.key());
        decisionVersions.remove(versionOf(decision, requirements));
      }
      case VersionDeleted(DeployedResource resource) -> {
        versions.get(resource.kind()).remove(versionOf(resource));
        aggregates.end(rows.remove(resource.key()).owner());
      }
      default -> {}
    }
  }

  private static Version versionOf(DeployedResource resource) {
    return new Version(
        nameOf(resource),
        resource.version(),
        resource.key(),
        resource.versionTag(),
        resource.deploymentKey());
  }

  private static Version versionOf(DeployedDecision decision, DeployedResource requirements) {
    return new Version(
        Tenants.qualify(decision.id(), requirements.tenantId()),
        decision.version(),
        decision.key(),
        decision.versionTag(),
        requirements.deploymentKey());
  }

  private static String nameOf(DeployedResource resource) {
    return Tenants.qualify(resource.id(), resource.tenantId());
  }

  /// Whether this is the newest version. It is looked up by ID, so it stays in memory while there
  /// is room.
  public boolean isLatest(long key) {
    DeployedResource resource = rows.get(key).resource;
    return find(versions.get(resource.kind()), nameOf(resource), Binding.LATEST, null) == key;
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    DeployedResource resource = rows.get(key).resource;
    versionOf(resource).write(out.writeByte(resource.kind().number()));
    for (DeployedDecision decision : resource.decisions()) versionOf(decision, resource).write(out);
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    versions.get(Numbered.of(in.readByte(), ResourceKind.values())).load(Version.read(in));
    while (!in.atEnd()) decisionVersions.load(Version.read(in));
  }

  /// Passes the keys of the resource's decisions, by which the resource can also be looked up.
  public void forEachKey(long key, LongConsumer keys) {
    for (DeployedDecision decision : rows.get(key).resource.decisions())
      keys.accept(decision.key());
  }

  public void forget(long key) {
    forEachKey(key, decisions::forget);
    rows.forget(key);
  }

  public void write(long key, StateWriter out) {
    DeployedResource.FORM.write(rows.get(key).resource, out);
  }

  /// Reads a stored resource into memory.
  ///
  /// @param stays whether it is loaded for use, and not only for indexing
  public void load(Aggregate owner, StateReader in, boolean stays) {
    DeployedResource stored = DeployedResource.FORM.read(in);
    DeployedResource resource = stays ? stored.sharedBy(reader) : stored;
    rows.load(owner.key(), owner, new ResourceRow(resource));
    for (DeployedDecision decision : resource.decisions())
      decisions.load(decision.key(), owner, new DecisionRow(decision));
  }

  /// Writes the state that is not stored with any version: the highest deleted version numbers.
  public void write(StateWriter out) {
    versions.values().forEach(each -> each.write(out));
    decisionVersions.write(out);
  }

  public void read(StateReader in) {
    versions.values().forEach(each -> each.read(in));
    decisionVersions.read(in);
  }
}
