package io.skep.adapter.export;

import io.skep.adapter.export.host.ExporterSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Settings of the exporters that read the record streams of this broker's partitions.
///
/// @param nodeId the ID of this broker
/// @param clusterName the cluster ID that exporters receive
/// @param directory where records are kept until all exporters have acknowledged them
/// @param brokerVersion the Zeebe version whose protocol the records follow
/// @param backlogBytes the most record bytes that a partition keeps for lagging exporters
/// @param distributionInterval how often the exporters' positions are replicated
public record ExportSettings(
    int nodeId,
    String clusterName,
    Path directory,
    String brokerVersion,
    long backlogBytes,
    Duration distributionInterval,
    List<ExporterSettings> exporters) {}
