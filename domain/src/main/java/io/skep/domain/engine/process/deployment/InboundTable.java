package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.InboundVersion.Claim;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/// The process versions that have inbound connectors, and since when each process has claimed a
/// webhook context. Only [io.skep.domain.engine.State#apply] calls apply.
///
/// The versions are an index of [ProcessTable]. The table stores only the age of a claim whose
/// first version was deleted. Without that age, deleting old versions would hand the context to a
/// process that claimed it later.
public final class InboundTable implements Journal.Undoable {
  private static final long ODD = 0x9E3779B97F4A7C15L;

  private final Map<Long, Entry> byKey = new TreeMap<>();

  /// Keys of deleted versions, by [#claimName].
  private final Map<String, Long> inherited = new TreeMap<>();

  private final ToLongFunction<String> latestKey;
  private final LongPredicate isCandidate;
  private final Journal journal;
  private long changes;

  /// Has no reference to the model, which may be evicted.
  private record Entry(
      DeployedProcess process, long deploymentKey, int fileHash, List<ConnectorElement> elements) {
    String name() {
      return Tenants.qualify(process.bpmnProcessId(), process.tenantId());
    }

    List<String> contexts() {
      return elements.stream()
          .map(ConnectorElement::context)
          .filter(context -> !context.isEmpty())
          .distinct()
          .toList();
    }
  }

  /// The value that a change replaced, for undo. Its content is `null` if there was no value.
  private sealed interface Before {}

  private record EntryBefore(Entry entry) implements Before {}

  private record ClaimBefore(String name, Long sinceKey) implements Before {}

  /// A snapshot of all versions.
  ///
  /// @param fingerprint equal for equal content on every replica; never 0
  /// @param versions by ascending key
  public record Listing(long fingerprint, List<InboundVersion> versions) {}

  /// @param latestKey gives the key of the default version for a qualified process ID
  /// @param isCandidate whether a running rollout has the version with a key as its candidate
  InboundTable(Journal journal, ToLongFunction<String> latestKey, LongPredicate isCandidate) {
    this.isCandidate = isCandidate;
    this.journal = journal;
    this.latestKey = latestKey;
  }

  /// Grows whenever the [#listing] for the same argument may have changed.
  public long changes() {
    return changes;
  }

  /// Follows deployments and deletions.
  ///
  /// @param keepsClaims whether a claim keeps its age when its first version is deleted
  public void apply(DeploymentEvent event, boolean keepsClaims) {
    if (event instanceof ProcessDeployed(ProcessDefinition definition)) {
      if (load(definition)) journal.note(this, definition.key(), new EntryBefore(null));
      // Another version may no longer be the newest.
      if (!byKey.isEmpty()) changes++;
    } else if (event instanceof ProcessDeleted(ProcessDefinition definition, _)) {
      if (!byKey.isEmpty()) changes++;
      Entry removed = byKey.remove(definition.key());
      if (removed == null) return;
      journal.note(this, definition.key(), new EntryBefore(removed));
      if (keepsClaims) for (String context : removed.contexts()) passOn(removed, context);
    }
  }

  /// Follows rollouts, promotions and rollbacks.
  public void apply(SettingChanged<?> event) {
    if (event.value() instanceof Rollouts && !byKey.isEmpty()) changes++;
  }

  private boolean load(ProcessDefinition definition) {
    List<ConnectorElement> inbound =
        definition.model().connectors().stream().filter(ConnectorElement::isInbound).toList();
    if (inbound.isEmpty()) return false;
    DeployedProcess process = definition.deployed();
    int fileHash = Arrays.hashCode(process.resource().content());
    byKey.put(
        process.key(),
        new Entry(process.withoutContent(), definition.deploymentKey(), fileHash, inbound));
    return true;
  }

  void restore(IndexedProcess version) {
    List<ConnectorElement> inbound = version.summary().inbound();
    if (inbound.isEmpty()) return;
    byKey.put(
        version.process().key(),
        new Entry(version.process(), version.deploymentKey(), version.fileHash(), inbound));
  }

  private void passOn(Entry removed, String context) {
    String process = removed.name();
    String name = claimName(process, context);
    journal.note(this, 0, new ClaimBefore(name, inherited.get(name)));
    boolean isStillNamed =
        byKey.values().stream()
            .anyMatch(other -> other.name().equals(process) && other.contexts().contains(context));
    if (isStillNamed) inherited.merge(name, removed.process().key(), Math::min);
    else inherited.remove(name);
  }

  private static String claimName(String process, String context) {
    return process.length() + ":" + process + context;
  }

  /// Takes time in proportion to the number of versions that have inbound connectors.
  ///
  /// @param ofOrigin the rules of the versions that have stored none: see [UpgradeOrigin]
  public Listing listing(ModelRules ofOrigin) {
    var since = new HashMap<>(inherited);
    var all = new ArrayList<InboundVersion>(byKey.size());
    long fingerprint = 0;
    // By ascending key, so the first version that names a context comes first.
    for (Entry entry : byKey.values()) {
      DeployedProcess process = entry.process();
      boolean isLatest = latestKey.applyAsLong(entry.name()) == process.key();
      fingerprint =
          mix(mix(fingerprint, process.key()), 2L * entry.fileHash() + (isLatest ? 1 : 0));
      fingerprint = mix(fingerprint, entry.name().hashCode());
      ModelRules rules = process.rules() == null ? ofOrigin : process.rules();
      fingerprint = mix(fingerprint, rules.number());
      boolean isRolledOut = isCandidate.test(process.key());
      if (isRolledOut) fingerprint = mix(fingerprint, process.key());
      var claims = new ArrayList<Claim>();
      for (String context : entry.contexts()) {
        long sinceKey = since.merge(claimName(entry.name(), context), process.key(), Math::min);
        claims.add(new Claim(context, sinceKey));
        fingerprint = mix(fingerprint, sinceKey);
      }
      all.add(
          new InboundVersion(
              process.key(),
              entry.deploymentKey(),
              process.tenantId(),
              process.bpmnProcessId(),
              process.version(),
              isLatest,
              entry.elements().stream()
                  .map(element -> (isRolledOut ? element.asOfCandidate() : element).with(rules))
                  .toList(),
              claims));
    }
    return new Listing(fingerprint | 1, all);
  }

  private static long mix(long hash, long value) {
    return Long.rotateLeft((hash ^ value) * ODD, 31) + ODD;
  }

  @Override
  public void undo(long key, Object before) {
    changes++;
    switch ((Before) before) {
      case EntryBefore(Entry entry) -> byKey.compute(key, (_, _) -> entry);
      case ClaimBefore(String name, Long sinceKey) -> inherited.compute(name, (_, _) -> sinceKey);
    }
  }

  /// Serializes the inherited claims for [#read]. Later changes of the table do not affect the
  /// bytes.
  public byte[] stored() {
    var out = new StateWriter().writeInt(inherited.size());
    inherited.forEach((name, sinceKey) -> out.writeText(name).writeLong(sinceKey));
    return out.toBytes();
  }

  public void read(byte[] stored) {
    var in = new StateReader(stored);
    int count = in.readCount();
    for (int i = 0; i < count; i++) inherited.put(in.readText(), in.readLong());
  }
}
