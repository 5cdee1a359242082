package io.skep.domain.cluster.layout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a broker reports for a forced recovery.
///
/// @param layout the newest that it knows
/// @param order the one that it waits for, `null` if there is none
/// @param reachable the node IDs of the brokers that it hears
/// @param logs those of its replicas that have entries
public record Survivor(
    int nodeId,
    ClusterLayout layout,
    @Nullable RecoveryOrder order,
    List<Integer> reachable,
    List<SurvivingLog> logs) {}
