package io.skep.port.in.admin;

import io.skep.domain.protocol.ExporterProgress;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Controls the exporters of the cluster's partitions.
public interface Exporting {

  /// Lists the exporters in the order of the configuration.
  List<ExporterReport> exporters();

  /// Returns each exporter's progress on each partition that this broker leads. Never blocks.
  List<ExporterProgress> progress();

  /// Enables or disables an exporter on all partitions, from the current position. A disabled
  /// exporter misses the records that follow.
  ///
  /// @return completes within seconds with the reason for a failure, or an empty string on success
  CompletionStage<String> enable(String exporterId, boolean enabled);

  /// Pauses all exporters on all partitions. The records that they have not received are retained.
  ///
  /// @param soft whether they continue to export, while their acknowledgements take effect only
  ///   after [#resume]
  /// @return as for [#enable]
  CompletionStage<String> pause(boolean soft);

  /// Undoes [#pause].
  CompletionStage<String> resume();

  /// The status of an exporter on the partitions that this broker holds.
  ///
  /// @param problem its problem on the partitions that this broker leads, empty if none is known
  record ExporterReport(String id, boolean isEnabled, String problem) {}
}
