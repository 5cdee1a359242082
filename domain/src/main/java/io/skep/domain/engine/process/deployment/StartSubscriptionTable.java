package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.KeyIndex;
import io.skep.domain.engine.process.deployment.DeploymentEvent.*;
import io.skep.domain.engine.process.deployment.ProcessSummary.Start;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.LongHashSet;

/// Start events that wait, by subscription key. Only [io.skep.domain.engine.State#apply] calls
/// apply.
public final class StartSubscriptionTable implements Journal.Undoable {
  private final Map<Long, Waiting> byKey = new TreeMap<>();
  private final KeyIndex<Subject> bySubject;
  private final KeyIndex<String> byProcess;
  private final Journal journal;
  private final ProcessTable processes;

  /// Those that wait for their definitions to be restored.
  private final List<Unread> unread = new ArrayList<>();

  /// The keys of those definitions.
  private LongHashSet awaited = new LongHashSet();

  public StartSubscriptionTable(Journal journal, ProcessTable processes) {
    bySubject = new KeyIndex<>(journal);
    byProcess = new KeyIndex<>(journal);
    this.journal = journal;
    this.processes = processes;
  }

  /// Refers to its definition by key, so that the definition can be evicted.
  private record Waiting(long definitionKey, int startEvent) {}

  private record Unread(long key, long definitionKey, int startEvent) {}

  private record Subject(Trigger trigger, String name, String tenantId) {}

  public int size() {
    return byKey.size();
  }

  /// Those that wait for a message or a signal, in the order of their keys.
  public List<StartSubscription> of(Trigger trigger, String name, String tenantId) {
    return bySubject.at(new Subject(trigger, name, tenantId)).stream().map(this::load).toList();
  }

  /// Those of a process, in the order of their keys.
  public List<StartSubscription> of(String bpmnProcessId, String tenantId) {
    return byProcess.at(Tenants.qualify(bpmnProcessId, tenantId)).stream().map(this::load).toList();
  }

  private StartSubscription load(long key) {
    Waiting waiting = byKey.get(key);
    return new StartSubscription(
        key, processes.ofInstance(waiting.definitionKey), waiting.startEvent);
  }

  public void apply(DeploymentEvent event) {
    switch (event) {
      case StartSubscriptionOpened(var subscription) -> insert(subscription);
      case StartSubscriptionClosed(var subscription) -> remove(subscription);
      case ProcessDeployed _,
          ProcessDeleted _,
          VersionDeployed _,
          VersionDeleted _,
          DecisionDeployed _,
          DecisionDeleted _,
          ResourcesDeployed _,
          ResourceDeleted _,
          FilesWithheld _,
          DistributionStarted _,
          DistributionAcknowledged _,
          DistributionEnded _ -> {}
    }
  }

  private void insert(StartSubscription subscription) {
    insert(
        subscription.key(),
        subscription.definition().deployed(),
        new Start(subscription.startEvent(), subscription.trigger(), subscription.name()));
  }

  private void insert(long key, DeployedProcess process, Start start) {
    byKey.put(key, new Waiting(process.key(), start.element()));
    journal.note(this, key, null);
    bySubject.add(new Subject(start.trigger(), start.name(), process.tenantId()), key, key);
    byProcess.add(processOf(process), key, key);
  }

  private void remove(StartSubscription subscription) {
    long key = subscription.key();
    DeployedProcess process = subscription.definition().deployed();
    journal.note(this, key, byKey.remove(key));
    bySubject.remove(
        new Subject(subscription.trigger(), subscription.name(), process.tenantId()), key);
    byProcess.remove(processOf(process), key);
  }

  private static String processOf(DeployedProcess process) {
    return Tenants.qualify(process.bpmnProcessId(), process.tenantId()).intern();
  }

  @Override
  public void undo(long key, Object value) {
    if (value == null) byKey.remove(key);
    else byKey.put(key, (Waiting) value);
  }

  public void write(StateWriter out) {
    out.writeInt(byKey.size());
    byKey.forEach(
        (key, waiting) ->
            out.writeLong(key).writeLong(waiting.definitionKey).writeInt(waiting.startEvent));
  }

  /// To be followed by [#restored].
  public void read(StateReader in) {
    int count = in.readCount();
    for (int i = 0; i < count; i++)
      unread.add(new Unread(in.readLong(), in.readLong(), in.readInt()));
    for (Unread subscription : unread) awaited.add(subscription.definitionKey);
  }

  /// Whether [#restored] will need the start events of a definition.
  public boolean awaits(long definitionKey) {
    return awaited.contains(definitionKey);
  }

  /// Completes the table after all definitions were restored.
  public void restored() {
    for (Unread subscription : unread) {
      if (!processes.has(subscription.definitionKey)) {
        throw new CorruptStateException(
            "Expected process definition %d, whose start event waits, but there is none"
                .formatted(subscription.definitionKey));
      }
      insert(
          subscription.key,
          processes.restoredVersion(subscription.definitionKey),
          startOf(subscription));
      // The journal would otherwise keep an entry for each subscription.
      journal.begin();
    }
    unread.clear();
    awaited = new LongHashSet();
  }

  private Start startOf(Unread subscription) {
    for (Start start : processes.restoredStarts(subscription.definitionKey))
      if (start.element() == subscription.startEvent) return start;
    throw new CorruptStateException(
        "Expected element %d of process definition %d to be a start event that waits, but it is not"
            .formatted(subscription.startEvent, subscription.definitionKey));
  }
}
