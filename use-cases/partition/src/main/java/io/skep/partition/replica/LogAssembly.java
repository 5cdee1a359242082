package io.skep.partition.replica;

import io.skep.partition.leader.LeaderCommands;
import io.skep.partition.log.ClusterLogicVersion;
import io.skep.partition.log.CommandSkips;
import io.skep.partition.log.InFlightLimit;
import io.skep.partition.log.OutcomeGuard;
import io.skep.partition.log.OverdueCommands;
import io.skep.partition.log.PartitionClock;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.partition.time.PartitionTimeGuard;
import io.skep.partition.usage.EntryWatch;
import io.skep.port.out.backup.BackupStore;
import java.util.function.BooleanSupplier;

/// Builds the parts of a replica that turn commands into log entries.
final class LogAssembly {
  final ReplicaProgress progress = new ReplicaProgress();
  final Withheld withheld = new Withheld();
  final InFlightLimit limit;
  final PartitionClock clock;
  final PartitionTimeGuard time;
  final ClusterLogicVersion logic;
  final Sequencer sequencer;
  final LeaderCommands commands;
  final OutcomeGuard outcomeGuard;
  final EntryWatch watch;
  final CommandSkips skips;

  LogAssembly(int id, PartitionEnvironment env, BooleanSupplier hasTestClock) {
    watch = new EntryWatch(id, env.clock(), env.log());
    limit = new InFlightLimit(env.settings().limit());
    clock = new PartitionClock(env.clock());
    time = new PartitionTimeGuard(env.clock(), clock, env.scheduler(), hasTestClock);
    logic = new ClusterLogicVersion(env.membership());
    BooleanSupplier hasRoom = () -> env.disk().isEnoughToProcess();
    long heap = env.heap().partitionBytes();
    sequencer =
        new Sequencer(
            id,
            env.codec(),
            clock,
            limit,
            hasRoom,
            time::allowsEntries,
            () -> progress.outcomes.take(),
            logic,
            new OverdueCommands(id, env.clock(), env.scheduler(), env.metrics()),
            heap);
    commands =
        new LeaderCommands(
            id,
            env.settings(),
            env.backups().filter(BackupStore::isOpen).isPresent(),
            env.codec(),
            env.clock(),
            env.scheduler(),
            sequencer,
            logic);
    outcomeGuard = new OutcomeGuard(id, env.settings(), env.log());
    skips = new CommandSkips(id, env.settings(), env.log()::warn);
  }
}
