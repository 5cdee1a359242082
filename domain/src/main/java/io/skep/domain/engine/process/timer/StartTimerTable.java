package io.skep.domain.engine.process.timer;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Kind;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.queue.ProcessLoads;
import io.skep.domain.engine.process.timer.StartTimerEvent.*;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/// Timers that start processes, by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class StartTimerTable implements Journal.Undoable {
  private final TreeMap<Long, Waiting> byKey = new TreeMap<>();

  /// The processes whose start timers are paused, by [Tenants#qualify].
  private final TreeSet<String> paused = new TreeSet<>();

  private final Journal.Undoable pausing = (_, process) -> paused.remove((String) process);
  private final Journal.Undoable resuming = (_, process) -> paused.add((String) process);
  private final Journal journal;
  private final DueIndex due;
  private final ProcessTable processes;
  private final ProcessLoads loads;

  /// Timers that were read from storage, and wait for their definitions to be restored.
  private final List<Unread> unread = new ArrayList<>();

  public StartTimerTable(
      Journal journal, DueIndex due, ProcessTable processes, ProcessLoads loads) {
    this.loads = loads;
    this.journal = journal;
    this.due = due;
    this.processes = processes;
  }

  /// Refers to its definition by key, so that the definition can be evicted.
  ///
  /// @param process by [Tenants#qualify]
  private record Waiting(long definitionKey, String process, Timer.Start start, boolean isPaused) {}

  private record Unread(long key, long definitionKey, Timer.Start start) {
    Unread withRegularTime(long atMs) {
      return new Unread(
          key,
          definitionKey,
          new Timer.Start(
              start.element(), start.dueAtMs(), start.repetitions(), start.interval(), atMs));
    }
  }

  /// The timer, or `null` if there is none.
  public StartTimer get(long key) {
    Waiting waiting = byKey.get(key);
    if (waiting == null) return null;
    return new StartTimer(
        key, processes.ofInstance(waiting.definitionKey), waiting.start, waiting.isPaused);
  }

  /// The keys of all timers, ascending.
  public long[] keys() {
    return byKey.keySet().stream().mapToLong(Long::longValue).toArray();
  }

  /// All of them, in the order of their keys. Loads their definitions.
  public List<StartTimer> all() {
    return byKey.keySet().stream().map(this::get).toList();
  }

  /// The timers of a process, in the order of their keys.
  public List<StartTimer> of(String bpmnProcessId, String tenantId) {
    String process = Tenants.qualify(bpmnProcessId, tenantId);
    return byKey.entrySet().stream()
        .filter(timer -> timer.getValue().process.equals(process))
        .map(timer -> get(timer.getKey()))
        .toList();
  }

  /// Whether the start timers of a process are paused. The process need not be deployed.
  public boolean isPaused(String bpmnProcessId, String tenantId) {
    return paused.contains(Tenants.qualify(bpmnProcessId, tenantId));
  }

  /// How many processes have their start timers paused.
  public int pausedCount() {
    return paused.size();
  }

  public void apply(StartPauseChanged event) {
    String process = Tenants.qualify(event.bpmnProcessId(), event.tenantId());
    if (event.isPaused() ? paused.add(process) : paused.remove(process))
      journal.note(event.isPaused() ? pausing : resuming, 0, process);
  }

  public void apply(StartTimerEvent event) {
    switch (event) {
      case StartTimerCreated(StartTimer timer) -> insert(timer);
      case StartTimerTriggered(StartTimer timer) -> remove(timer.key());
      case StartTimerCanceled(StartTimer timer) -> remove(timer.key());
      case StartTimerEvent.StartTimerPaused _, StartTimerEvent.StartTimerResumed _ -> {
        remove(event.key());
        insert(event.timer());
      }
    }
  }

  private void insert(StartTimer timer) {
    insert(timer.key(), timer.definition().deployed(), timer.start(), timer.isPaused());
  }

  private void insert(long key, DeployedProcess process, Timer.Start start, boolean isPaused) {
    String name = Tenants.qualify(process.bpmnProcessId(), process.tenantId()).intern();
    byKey.put(key, new Waiting(process.key(), name, start, isPaused));
    journal.note(this, key, null);
    loads.register(process);
    if (!isPaused) due.addTimer(start.dueAtMs(), Kind.START, key, process.key(), true);
  }

  private void remove(long key) {
    Waiting timer = byKey.remove(key);
    journal.note(this, key, timer);
    if (!timer.isPaused)
      due.removeTimer(timer.start.dueAtMs(), Kind.START, key, timer.definitionKey, true);
  }

  @Override
  public void undo(long key, Object value) {
    if (value == null) byKey.remove(key);
    else byKey.put(key, (Waiting) value);
  }

  public void write(StateWriter out) {
    out.writeInt(byKey.size());
    for (var timer : byKey.entrySet()) {
      Timer.Start start = timer.getValue().start;
      out.writeLong(timer.getKey())
          .writeLong(timer.getValue().definitionKey)
          .writeInt(start.element())
          .writeLong(start.dueAtMs())
          .writeInt(start.repetitions())
          .writeText(start.interval());
    }
  }

  /// Reads the stored timers. Call [#restored] afterward.
  public void read(StateReader in) {
    int count = in.readCount();
    for (int i = 0; i < count; i++) {
      long key = in.readLong();
      long definitionKey = in.readLong();
      var start = new Timer.Start(in.readInt(), in.readLong(), in.readInt(), in.readText());
      unread.add(new Unread(key, definitionKey, start));
    }
  }

  /// Serializes the operators' changes: pauses, and the regular times of rescheduled cycles.
  public byte[] controls() {
    var out = new StateWriter().writeInt(paused.size());
    paused.forEach(out::writeText);
    for (Waiting timer : byKey.values()) out.writeLong(timer.start().regularAtMs());
    return out.toBytes();
  }

  /// Reads what [#controls] gave, after [#read].
  public void readControls(byte[] controls) {
    var in = new StateReader(controls);
    for (int i = in.readCount(); i > 0; i--) paused.add(in.readText());
    unread.replaceAll(timer -> timer.withRegularTime(in.readLong()));
  }

  /// Completes the table after the state was read.
  public void restored() {
    for (Unread timer : unread) {
      if (!processes.has(timer.definitionKey)) {
        throw new CorruptStateException(
            "Expected process definition %d, which a timer starts, but there is none"
                .formatted(timer.definitionKey));
      }
      DeployedProcess process = processes.restoredVersion(timer.definitionKey);
      insert(
          timer.key, process, timer.start, isPaused(process.bpmnProcessId(), process.tenantId()));
    }
    unread.clear();
  }
}
