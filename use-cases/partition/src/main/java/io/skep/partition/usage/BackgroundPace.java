package io.skep.partition.usage;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.queue.ProcessLoad;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/// Delays postponed steps, timers and batch items while they outrun the history or the eviction of
/// instances. No client waits for that work, so nothing else would slow it down before it fills the
/// heap, or the history's queue, which blocks the commands of all clients.
public final class BackgroundPace implements LeaderDuty {
  /// How many records of that work the history may lack: those of about two long turns.
  static final int MAX_UNWRITTEN_RECORDS = 4_000;

  private static final long LOOK_MS = 10;

  /// The work of all processes waits, so it continues slowly even if nothing makes room.
  static final long MAX_WAIT_MS = 1_000;

  private final Scheduler scheduler;
  private final BooleanSupplier needsCheckpoint;
  private final Progress history;
  private final Deque<Entry> unwritten = new ArrayDeque<>();
  private long unwrittenRecords;

  private record Entry(long position, long records) {}

  /// How far the history is. Neither method may block.
  public interface Progress {
    /// Whether the history has, or does not need, the turns up to a position.
    boolean isWritten(long position);

    /// Asks it not to wait for more turns before it writes those up to a position.
    void writeSoon(long position);
  }

  /// @param needsCheckpoint whether instances have to be evicted first; must not block
  public BackgroundPace(Scheduler scheduler, BooleanSupplier needsCheckpoint, Progress history) {
    this.scheduler = scheduler;
    this.needsCheckpoint = needsCheckpoint;
    this.history = history;
  }

  @Override
  public synchronized void stop() {
    unwritten.clear();
    unwrittenRecords = 0;
  }

  /// Called after each log entry, with the engine's lock held.
  public void applied(Engine engine) {
    long records = 0;
    for (ProcessLoad load : engine.state().loads().touched())
      if (load.hasBackgroundWork()) records += load.records();
    if (records > 0) add(engine.position(), records);
  }

  synchronized void add(long position, long records) {
    unwritten.add(new Entry(position, records));
    unwrittenRecords += records;
    forgetWritten();
  }

  private void forgetWritten() {
    while (!unwritten.isEmpty() && history.isWritten(unwritten.getFirst().position()))
      unwrittenRecords -= unwritten.removeFirst().records();
  }

  private synchronized boolean mustWait() {
    forgetWritten();
    if (unwrittenRecords <= MAX_UNWRITTEN_RECORDS) return needsCheckpoint.getAsBoolean();
    history.writeSoon(unwritten.getLast().position());
    return true;
  }

  /// Returns a proposer that waits for room before it passes a command on.
  public DueTrigger.Proposer delaying(DueTrigger.Proposer proposer) {
    return (command, listener) -> propose(proposer, command, listener, 0);
  }

  private void propose(
      DueTrigger.Proposer to, Command command, Reply.Listener listener, long waitedMs) {
    if (waitedMs < MAX_WAIT_MS && mustWait())
      scheduler.schedule(LOOK_MS, () -> propose(to, command, listener, waitedMs + LOOK_MS));
    else to.propose(command, listener);
  }
}
