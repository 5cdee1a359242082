package io.skep.domain.cluster.layout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The report of a surviving broker, from which [RecoveryPlan] plans a forced recovery.
///
/// @param layout the newest layout that the broker knows
/// @param order the recovery order that it waits for, `null` if there is none
/// @param reachable the node IDs of the brokers that it hears
/// @param logs of its replicas that have entries
public record Survivor(
    int nodeId,
    ClusterLayout layout,
    @Nullable RecoveryOrder order,
    List<Integer> reachable,
    List<SurvivingLog> logs) {}
