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
import java.util.function.LongPredicate;

/// Delays postponed steps, timers and batch items while they outrun the history or the eviction of
/// instances. No client waits for that work, so nothing else would slow it down before it fills the
/// heap, or the history's queue, which blocks the commands of all clients.
public final class BackgroundPace implements LeaderDuty {
  /// How many records of that work the history may lack: less than half of its queue.
  static final int MAX_UNWRITTEN_RECORDS = 4_000;

  private static final long LOOK_MS = 10;

  /// The work of all processes waits, so it continues slowly even if nothing makes room.
  static final long MAX_WAIT_MS = 1_000;

  private final Scheduler scheduler;
  private final BooleanSupplier needsCheckpoint;
  private final LongPredicate isWritten;
  private final Deque<Entry> unwritten = new ArrayDeque<>();
  private long unwrittenRecords;

  private record Entry(long position, long records) {}

  /// @param needsCheckpoint whether instances have to be evicted first
  /// @param isWritten whether the history has, or does not need, the turns up to a position.
  ///   Neither function may block
  public BackgroundPace(
      Scheduler scheduler, BooleanSupplier needsCheckpoint, LongPredicate isWritten) {
    this.scheduler = scheduler;
    this.needsCheckpoint = needsCheckpoint;
    this.isWritten = isWritten;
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
    while (!unwritten.isEmpty() && isWritten.test(unwritten.getFirst().position()))
      unwrittenRecords -= unwritten.removeFirst().records();
  }

  private synchronized boolean mustWait() {
    forgetWritten();
    return unwrittenRecords > MAX_UNWRITTEN_RECORDS || needsCheckpoint.getAsBoolean();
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
