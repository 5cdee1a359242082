package io.skep.partition.backup;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.partition.log.CommandSkips;
import io.skep.partition.log.OutcomeChecks;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.LogCodec;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Replica;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.util.List;

/// The replica for a [Rehearsal]: applies log entries and compares their digests. It never leads,
/// and discards all effects.
final class RehearsedReplica implements Replica {
  private final int partitionId;
  private final EngineTurns turns;
  private final LogCodec codec;
  private final CommandSkips skips;
  private final OutcomeChecks outcomes = new OutcomeChecks();
  private long entries;
  private long digests;

  RehearsedReplica(int partitionId, EngineTurns turns, LogCodec codec, CommandSkips skips) {
    this.skips = skips;
    this.partitionId = partitionId;
    this.turns = turns;
    this.codec = codec;
  }

  Rehearsal.Replayed result() {
    return new Rehearsal.Replayed(partitionId, entries, digests, turns.engine().position());
  }

  @Override
  public void apply(long index, byte[] content, PartitionLog.Proposal own) {
    LogCodec.Entry entry = codec.decodeEntry(content);
    LogCodec.Batch stamp = entry.batch();
    if (stamp.logicVersion() > Engine.LOGIC_VERSION)
      throw new IllegalStateException(
          "Expected log entry %d of partition %d to need logic version %d at most, but it needs %d: use a newer version of Skep"
              .formatted(index, partitionId, Engine.LOGIC_VERSION, stamp.logicVersion()));
    turns.inTurn(() -> run(index, entry));
    entries++;
    if (outcomes.canCompare(stamp.outcomes())) digests++;
    long differing = outcomes.firstDifference(stamp.outcomes());
    if (differing >= 0)
      throw new IllegalStateException(
          "Expected log entry %d of partition %d to have the digest that the cluster recorded, but its result differs here. Use the version of Skep, the JDK and the JVM options of the brokers, and their skep.broker.data.skipCommands if they have skipped a command"
              .formatted(differing, partitionId));
  }

  private void run(long index, LogCodec.Entry entry) {
    LogCodec.Batch stamp = entry.batch();
    List<Command> commands = entry.commands();
    Engine engine = turns.engine();
    engine.enter(index);
    for (int i = 0; i < commands.size(); i++) {
      if (skips.skips(index, entry, i)) continue;
      engine.limitTo(stamp.heapMegabytes());
      Outcome outcome =
          engine.process(
              commands.get(i),
              stamp.logicVersion(),
              stamp.timeMs(),
              stamp.seedOf(i),
              stamp.firstRequest() + i);
      outcomes.add(outcome.events(), engine.position());
      turns.large().turn(commands.get(i), outcome.events());
    }
    outcomes.applied(index);
    turns.applied();
  }

  @Override
  public void failed(Throwable cause) {
    throw new IllegalStateException(
        "Expected to replay partition %d, but: %s".formatted(partitionId, cause.getMessage()),
        cause);
  }

  @Override
  public void use(Archive archive) {
    turns.use(archive);
  }

  @Override
  public void restore(StoredState stored) throws IOException {
    turns.restore(stored);
  }

  @Override
  public Checkpoint checkpoint() {
    return turns.checkpoint(_ -> {});
  }

  @Override
  public boolean wantsCheckpoint() {
    return turns.wantsCheckpoint();
  }

  @Override
  public boolean needsCheckpoint() {
    return turns.needsCheckpoint();
  }

  @Override
  public void committed(long index) {}

  @Override
  public void leading(long term) {}

  @Override
  public void notLeading() {}

  @Override
  public void hold() {}

  @Override
  public void release() {}

  @Override
  public boolean isDrained() {
    return true;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }
}
