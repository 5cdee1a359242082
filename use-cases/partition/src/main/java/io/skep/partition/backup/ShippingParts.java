package io.skep.partition.backup;

import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;

/// The dependencies that [LogShipper] and its helper classes share for one partition.
public record ShippingParts(
    int partitionId,
    ContinuousBackup backup,
    ShippedReplica replica,
    LogNotes notes,
    LogCodec codec,
    Clock clock,
    Scheduler scheduler,
    OperatorLog operatorLog) {}
