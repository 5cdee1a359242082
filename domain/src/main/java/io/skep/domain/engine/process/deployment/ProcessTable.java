package io.skep.domain.engine.process.deployment;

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
import io.skep.domain.engine.process.deployment.DeploymentEvent.*;
import io.skep.domain.engine.process.deployment.ProcessSummary.Start;
import io.skep.domain.engine.process.deployment.Versions.Version;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StartForm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// All versions of all processes. Only [io.skep.domain.engine.State#apply] calls apply.
///
/// Each version is an aggregate of its own. It is evicted when it is not used or memory is short,
/// and is parsed again when it is needed. A restored partition has none in memory.
public final class ProcessTable implements Journal.Undoable, IndexedTable {
  /// By key, also those that were deleted while instances of them run.
  private final Table<Definition> rows;

  /// Those that were not deleted.
  private final Versions versions;

  /// How many instances have not ended of versions that were deleted while instances of them ran.
  private final Map<Long, Integer> retired = new TreeMap<>();

  private final InboundTable inbound;
  private final FileTable files;
  private final Aggregates aggregates;
  private final SettingTable settings;
  private final Journal journal;
  private ProcessReader reader;

  /// The index entries of all versions by key, until [#restored].
  private Map<Long, IndexedProcess> restoring = new HashMap<>();

  /// The restored versions that wait for the index entries of their files, until [#joinFiles].
  private List<StoredProcess> awaitingFiles = new ArrayList<>();

  public ProcessTable(Journal journal, Aggregates aggregates, SettingTable settings) {
    this.settings = settings;
    this.journal = journal;
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    versions = new Versions(journal);
    files = new FileTable(journal, aggregates);
    inbound = new InboundTable(journal, this::latestKey, this::isCandidate);
  }

  /// Those versions that have inbound connectors.
  public InboundTable inbound() {
    return inbound;
  }

  /// The files that several processes share.
  public FileTable files() {
    return files;
  }

  /// The sorted ids of a tenant's processes. Looks at the processes of all tenants.
  public List<String> idsOf(String tenantId) {
    int prefix = Tenants.qualify("", tenantId).length();
    return versions.ids().stream()
        .filter(id -> Tenants.ofQualified(id).equals(tenantId))
        .map(id -> id.substring(prefix))
        .sorted()
        .toList();
  }

  /// Never changes.
  private static final class Definition extends Row {
    final ProcessDefinition definition;

    /// As in [StoredProcess].
    final long fileKey;

    Definition(ProcessDefinition definition, long fileKey) {
      this.definition = definition;
      this.fileKey = fileKey;
    }

    StoredProcess stored() {
      return new StoredProcess(definition.deployed(), definition.deploymentKey(), fileKey);
    }
  }

  /// @param reader for those that come back to memory
  public void use(ProcessReader reader) {
    this.reader = reader;
    files.use(reader);
  }

  /// The definition, or `null` if there is none.
  public ProcessDefinition get(long key) {
    return retired.containsKey(key) ? null : ofInstance(key);
  }

  /// The definition that an instance runs by, which may have been deleted; `null` if there is none.
  public ProcessDefinition ofInstance(long key) {
    Definition row = rows.get(key);
    if (row == null) return null;
    aggregates.used(row.owner());
    return row.definition;
  }

  /// The definition if it is in memory; else `null`.
  public ProcessDefinition resident(long key) {
    Definition row = rows.resident(key);
    return row == null ? null : row.definition;
  }

  /// Whether there is a version with this key, which may have been deleted. Loads nothing.
  public boolean has(long key) {
    return retired.containsKey(key) || versions.keyAbove(key - 1) == key;
  }

  /// A version that [#has] finds, with its file. It is not parsed and does not stay in memory.
  public DeployedProcess deployed(long key) {
    return stored(key).deployed();
  }

  /// The start form that such a version names. Loads no model.
  public Optional<StartForm> startForm(long key) {
    DeployedProcess process = deployed(key);
    return reader.startForm(process.resource(), process.bpmnProcessId());
  }

  /// Like [#deployed(long)], by the version's number; `null` if there is none.
  DeployedProcess deployed(String bpmnProcessId, int version, String tenantId) {
    long key = versions.of(Tenants.qualify(bpmnProcessId, tenantId), version);
    return key == 0 ? null : deployed(key);
  }

  /// A version that [#has] finds, with its file.
  StoredProcess stored(long key) {
    return stored(key, null);
  }

  /// @param known another version, whose file is not read again if they share it; may be `null`
  StoredProcess stored(long key, StoredProcess known) {
    Definition resident = rows.resident(key);
    if (resident != null) return resident.stored();
    var in = new StateReader(aggregates.bytesOf(key));
    return withFile(StoredProcess.read(Aggregate.layoutOf(in.readByte()), in), known);
  }

  private StoredProcess withFile(StoredProcess version, StoredProcess known) {
    long fileKey = version.fileKey();
    if (fileKey == 0) return version;
    boolean isKnown = known != null && known.fileKey() == fileKey;
    return version.with(isKnown ? known.deployed().resource() : files.get(fileKey));
  }

  /// The default version, which is the newest that is not withheld; `null` if there is none.
  public ProcessDefinition latest(String bpmnProcessId, String tenantId) {
    long key = latestKey(Tenants.qualify(bpmnProcessId, tenantId));
    return key == 0 ? null : ofInstance(key);
  }

  private long latestKey(String name) {
    Rollouts rollouts = settings.get(Rollouts.SETTING);
    if (rollouts.isEmpty()) return versions.newest(name);
    Version latest = versions.latest(name, rollouts);
    return latest == null ? 0 : latest.key();
  }

  /// The newest version, also if it is withheld; `null` if there is none.
  public ProcessDefinition newest(String bpmnProcessId, String tenantId) {
    long key = versions.newest(Tenants.qualify(bpmnProcessId, tenantId));
    return key == 0 ? null : ofInstance(key);
  }

  private boolean isCandidate(long key) {
    Rollout rollout = settings.get(Rollouts.SETTING).runningFor(key);
    return rollout != null && rollout.candidateKey() == key;
  }

  private boolean isWithheld(Version version) {
    return settings
        .get(Rollouts.SETTING)
        .withholds(version.id(), version.number(), version.deploymentKey());
  }

  /// The versions of a process in ascending order. Loads no model.
  public List<ListedVersion> listed(String bpmnProcessId, String tenantId) {
    return versions.above(Tenants.qualify(bpmnProcessId, tenantId), 0).stream()
        .map(each -> new ListedVersion(each.number(), each.key(), each.tag(), each.deploymentKey()))
        .toList();
  }

  Versions versions() {
    return versions;
  }

  /// The definition, or `null` if there is none.
  public ProcessDefinition version(String bpmnProcessId, int version, String tenantId) {
    long key = versions.of(Tenants.qualify(bpmnProcessId, tenantId), version);
    return key == 0 ? null : ofInstance(key);
  }

  /// The newest version with a tag, preferring those that are not withheld; `null` if none has it.
  public ProcessDefinition tagged(String bpmnProcessId, String tag, String tenantId) {
    long key =
        versions.of(
            Tenants.qualify(bpmnProcessId, tenantId), Binding.taggedWith(tag), 0, this::isWithheld);
    return key == 0 ? null : ofInstance(key);
  }

  /// The version that an element refers to, or `null` if there is none.
  ///
  /// @param caller the element's process
  public ProcessDefinition bound(String bpmnProcessId, Binding binding, ProcessDefinition caller) {
    String name = Tenants.qualify(bpmnProcessId, caller.tenantId());
    long key = versions.of(name, binding, caller.deploymentKey(), this::isWithheld);
    // A new process that was staged together with its caller has no default version yet.
    if (key == 0 && binding.kind() == Binding.Kind.LATEST)
      key = versions.of(name, Binding.DEPLOYMENT, caller.deploymentKey(), this::isWithheld);
    return key == 0 ? null : ofInstance(key);
  }

  /// The version of a process that is deployed next, also if others were deleted.
  public int nextVersion(String bpmnProcessId, String tenantId) {
    return versions.next(Tenants.qualify(bpmnProcessId, tenantId));
  }

  /// The lowest key above the given one of those that were not deleted, [Long#MAX_VALUE] if there
  /// is none.
  long keyAbove(long key) {
    return versions.keyAbove(key);
  }

  /// How many there are that were not deleted.
  public int size() {
    return versions.size();
  }

  /// How many are in memory, deleted ones included.
  public int residentCount() {
    return rows.size();
  }

  /// How many instances still run of a version that was deleted; 0 if it was not.
  public int drainingInstances(long key) {
    return retired.getOrDefault(key, 0);
  }

  /// How many deleted versions are kept for the sake of their instances.
  public int retiredCount() {
    return retired.size();
  }

  public void apply(DeploymentEvent event) {
    switch (event) {
      case ProcessDeployed(ProcessDefinition definition) -> {
        long key = definition.key();
        long fileKey = definition.sharesFile() ? files.refer(definition.deployed()) : 0;
        rows.insert(
            key, aggregates.begin(Kind.DEFINITION, key), new Definition(definition, fileKey));
        versions.add(versionOf(definition));
      }
      case ProcessDeleted(ProcessDefinition definition, int running) -> {
        versions.remove(versionOf(definition));
        if (running > 0) retire(definition.key(), running);
        else end(definition.key());
      }
      case VersionDeployed _,
          VersionDeleted _,
          DecisionDeployed _,
          DecisionDeleted _,
          ResourcesDeployed _,
          ResourceDeleted _,
          FilesWithheld _,
          StartSubscriptionOpened _,
          StartSubscriptionClosed _,
          DistributionStarted _,
          DistributionAcknowledged _,
          DistributionEnded _ -> {}
    }
  }

  public void apply(ElementEvent event) {
    if (retired.isEmpty()) return;
    switch (event) {
      case ElementEvent.ElementCompleted(Place place) -> ended(place);
      case ElementEvent.ElementTerminated(Place place) -> ended(place);
      case ElementEvent.ElementMigrated migrated -> ended(migrated.before());
      default -> {}
    }
  }

  private void ended(Place place) {
    long key = place.definition().key();
    Integer running = retired.get(key);
    if (running == null || place.scopeKey() != 0) return;
    retire(key, running - 1);
    if (running == 1) end(key);
  }

  private void end(long key) {
    Definition row = rows.remove(key);
    aggregates.end(row.owner());
    if (row.fileKey != 0) files.release(row.fileKey);
  }

  private static Version versionOf(ProcessDefinition definition) {
    return versionOf(
        definition.deployed(), definition.model().versionTag(), definition.deploymentKey());
  }

  private static Version versionOf(DeployedProcess process, String tag, long deploymentKey) {
    return new Version(nameOf(process), process.version(), process.key(), tag, deploymentKey);
  }

  private static String nameOf(DeployedProcess process) {
    return Tenants.qualify(process.bpmnProcessId(), process.tenantId());
  }

  private void retire(long key, int running) {
    Integer before = running == 0 ? retired.remove(key) : retired.put(key, running);
    journal.note(this, key, before);
  }

  /// @param before how many instances there were, `null` if the version was not deleted
  @Override
  public void undo(long key, Object before) {
    if (before == null) retired.remove(key);
    else retired.put(key, (Integer) before);
  }

  /// Whether new instances are made of it: then it stays in memory while there is room.
  public boolean isLatest(long key) {
    if (latestKey(nameOf(rows.get(key).definition.deployed())) == key) return true;
    return settings.get(Rollouts.SETTING).runningFor(key) != null;
  }

  /// The entry starts with the layout of the record. A version that shares its file repeats the
  /// record, and any other has an [IndexedProcess].
  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    Definition row = rows.get(key);
    if (writeSharedEntry(row.stored(), out)) return;
    ProcessDefinition definition = row.definition;
    IndexedProcess.write(
        definition.deployed(),
        definition.deploymentKey(),
        ProcessSummary.of(definition.model()),
        out);
  }

  /// Writes the index entry of a stored version without loading it. Its file is parsed only if a
  /// scan is not enough.
  ///
  /// @param layout as for [#load]
  /// @param needsStarts whether the entry must have the start events
  public void writeIndexEntry(int layout, StateReader in, boolean needsStarts, StateWriter out) {
    StoredProcess stored = StoredProcess.read(layout, in);
    if (writeSharedEntry(stored, out)) return;
    DeployedProcess process = stored.deployed();
    String tag =
        needsStarts
            ? null
            : reader.scanVersionTag(process.resource(), process.bpmnProcessId()).orElse(null);
    ProcessSummary summary =
        tag == null ? stored.summarize(reader) : new ProcessSummary(tag, List.of(), List.of());
    IndexedProcess.write(process, stored.deploymentKey(), summary, out);
  }

  /// @return whether the entry is complete
  private static boolean writeSharedEntry(StoredProcess version, StateWriter out) {
    out.writeByte(version.layout());
    if (version.fileKey() != 0) version.write(out);
    return version.fileKey() != 0;
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    int layout = in.readByte();
    if (layout == StoredProcess.SHARED_LAYOUT) awaitingFiles.add(StoredProcess.read(layout, in));
    else restore(IndexedProcess.read(key, in));
  }

  /// Indexes the restored versions that share a file, once all index entries are restored.
  public void joinFiles() {
    for (StoredProcess version : awaitingFiles) restore(files.restoreReference(version));
    awaitingFiles = new ArrayList<>();
    files.restored();
  }

  private void restore(IndexedProcess version) {
    long key = version.process().key();
    restoring.put(key, version);
    if (retired.containsKey(key)) return;
    inbound.restore(version);
    versions.load(
        versionOf(version.process(), version.summary().versionTag(), version.deploymentKey()));
  }

  /// A version that [#has] finds, without its file. Only until [#restored].
  public DeployedProcess restoredVersion(long key) {
    return restoring.get(key).process();
  }

  /// The start events of such a version that have subscriptions while it is the newest.
  List<Start> restoredStarts(long key) {
    List<Start> starts = restoring.get(key).summary().starts();
    // A version that was only scanned becomes the newest when later ones are deleted.
    return starts.isEmpty() ? stored(key).summarize(reader).starts() : starts;
  }

  /// Ends a restore.
  public void restored() {
    restoring = new HashMap<>();
  }

  public void forget(long key) {
    rows.forget(key);
  }

  /// The layout in which [#write(long, StateWriter)] writes a version.
  public int layoutOf(long key) {
    return rows.get(key).stored().layout();
  }

  public void write(long key, StateWriter out) {
    rows.get(key).stored().write(out);
  }

  /// @param layout 0 if it does not know its deployment, 2 if it shares its file, else 1
  public void load(Aggregate owner, int layout, StateReader in) {
    StoredProcess stored = withFile(StoredProcess.read(layout, in), null);
    rows.load(owner.key(), owner, new Definition(stored.parse(reader), stored.fileKey()));
  }

  /// Writes what no version knows of itself.
  public void write(StateWriter out) {
    out.writeInt(retired.size());
    retired.forEach((key, running) -> out.writeLong(key).writeInt(running));
    versions.write(out);
  }

  /// To be read before the versions are indexed.
  public void read(StateReader in) {
    int retiredCount = in.readCount();
    for (int i = 0; i < retiredCount; i++) retired.put(in.readLong(), in.readInt());
    versions.read(in);
  }
}
