package io.skep.partition.replica;

import io.skep.domain.expression.ProcessReader;
import io.skep.partition.backup.ContinuousBackup;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.time.GuardedClock;
import io.skep.port.in.LeaderCalls;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.TransferLimit;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SpanSink;
import io.skep.port.out.backup.BackupAddition;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.history.History;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryRetention;
import jakarta.inject.Provider;
import java.util.Optional;
import java.util.Set;

/// What all partitions of a broker share. For wiring only: the broker's constructor and a replica's
/// assemblies hand each part the ports that it uses.
///
/// @param history to be searched, if one is kept
/// @param documents this broker's copies, if it can keep some
/// @param backups where they are kept, if there may be some
/// @param backupCalls what has backups taken; a provider, since it leads back to these partitions
/// @param leaders a provider, since with an embedded gateway they lead back to these partitions
/// @param brokers likewise
/// @param spans where they go, if this broker traces
/// @param continuousBackup if leaders ship their logs
public record PartitionEnvironment(
    PartitionSettings settings,
    ProcessReader reader,
    LogCodec codec,
    GuardedClock clock,
    Scheduler scheduler,
    Membership membership,
    Provider<LeaderCalls> leaders,
    Provider<BrokerClient> brokers,
    PartitionMetrics metrics,
    RecordSink records,
    HistoryFeed feed,
    DiskWatch disk,
    HeapRoom heap,
    TransferLimit transfers,
    OperatorLog log,
    Optional<History> history,
    Optional<DocumentCopies> documents,
    Optional<BackupStore> backups,
    Optional<Provider<Backups>> backupCalls,
    Set<BackupAddition> backupAdditions,
    Optional<HistoryRetention> retention,
    Optional<SpanSink> spans,
    Optional<ContinuousBackup> continuousBackup) {}
