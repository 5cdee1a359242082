package io.skep.domain.engine.timer;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.deployment.ProcessDefinition;
import io.skep.domain.engine.deployment.ProcessTable;
import io.skep.domain.engine.store.Journal;
import io.skep.domain.engine.timer.DueIndex.Kind;
import io.skep.domain.engine.timer.StartTimerEvent.*;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/// Timers that start processes, by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class StartTimerTable implements Journal.Undoable {
  private final TreeMap<Long, StartTimer> byKey = new TreeMap<>();

  /// The processes whose start timers are paused, by [Tenants#qualify].
  private final TreeSet<String> paused = new TreeSet<>();

  private final Journal.Undoable pausing = (_, process) -> paused.remove((String) process);
  private final Journal.Undoable resuming = (_, process) -> paused.add((String) process);
  private final Journal journal;
  private final DueIndex due;

  /// Those that wait for their definitions to be restored.
  private final List<Unread> unread = new ArrayList<>();

  public StartTimerTable(Journal journal, DueIndex due) {
    this.journal = journal;
    this.due = due;
  }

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
    return byKey.get(key);
  }

  /// All of them, in the order of their keys.
  public List<StartTimer> all() {
    return List.copyOf(byKey.values());
  }

  /// Those of a process, in the order of their keys.
  public List<StartTimer> of(String bpmnProcessId, String tenantId) {
    return byKey.values().stream()
        .filter(timer -> timer.definition().bpmnProcessId().equals(bpmnProcessId))
        .filter(timer -> Tenants.same(timer.definition().tenantId(), tenantId))
        .toList();
  }

  /// Whether the start timers of a process are paused, which need not be deployed.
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
      case StartTimerTriggered(StartTimer timer) -> remove(timer);
      case StartTimerCanceled(StartTimer timer) -> remove(timer);
      case StartTimerEvent.StartTimerPaused _, StartTimerEvent.StartTimerResumed _ -> {
        remove(byKey.get(event.key()));
        insert(event.timer());
      }
    }
  }

  private void insert(StartTimer timer) {
    byKey.put(timer.key(), timer);
    journal.note(this, timer.key(), null);
    if (!timer.isPaused()) due.add(timer.start().dueAtMs(), Kind.START, timer.key());
  }

  private void remove(StartTimer timer) {
    byKey.remove(timer.key());
    journal.note(this, timer.key(), timer);
    if (!timer.isPaused()) due.remove(timer.start().dueAtMs(), Kind.START, timer.key());
  }

  @Override
  public void undo(long key, Object value) {
    if (value == null) byKey.remove(key);
    else byKey.put(key, (StartTimer) value);
  }

  public void write(StateWriter out) {
    out.writeInt(byKey.size());
    for (StartTimer timer : byKey.values()) {
      Timer.Start start = timer.start();
      out.writeLong(timer.key())
          .writeLong(timer.definition().key())
          .writeInt(start.element())
          .writeLong(start.dueAtMs())
          .writeInt(start.repetitions())
          .writeText(start.interval());
    }
  }

  /// To be followed by [#restored].
  public void read(StateReader in) {
    int count = in.readCount();
    for (int i = 0; i < count; i++) {
      long key = in.readLong();
      long definitionKey = in.readLong();
      var start = new Timer.Start(in.readInt(), in.readLong(), in.readInt(), in.readText());
      unread.add(new Unread(key, definitionKey, start));
    }
  }

  /// What operators have changed: pauses, and the regular times of cycles that were moved.
  public byte[] controls() {
    var out = new StateWriter().writeInt(paused.size());
    paused.forEach(out::writeText);
    for (StartTimer timer : byKey.values()) out.writeLong(timer.start().regularAtMs());
    return out.toBytes();
  }

  /// Reads what [#controls] gave, after [#read].
  public void readControls(byte[] controls) {
    var in = new StateReader(controls);
    for (int i = in.readCount(); i > 0; i--) paused.add(in.readText());
    unread.replaceAll(timer -> timer.withRegularTime(in.readLong()));
  }

  /// Completes the table after the state was read.
  ///
  /// @param processes all that were stored
  public void restored(ProcessTable processes) {
    for (Unread timer : unread) {
      ProcessDefinition definition = processes.resident(timer.definitionKey);
      if (definition == null) {
        throw new CorruptStateException(
            "Expected process definition %d, which a timer starts, but there is none"
                .formatted(timer.definitionKey));
      }
      boolean isPaused = isPaused(definition.bpmnProcessId(), definition.tenantId());
      insert(new StartTimer(timer.key, definition, timer.start, isPaused));
    }
    unread.clear();
  }
}
