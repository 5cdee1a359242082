package io.skep.domain.engine.admin.export;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Commands that replicate the state of a partition's exporters. They do not change the engine's
/// state: each replica's record stream reads them in order with the other records.
public sealed interface ExportCommand extends Command {

  /// Reports the positions up to which exporters have processed records.
  record AcknowledgeRecords(List<Acknowledgement> exporters) implements ExportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The progress of one exporter.
  ///
  /// @param position the position up to which the exporter no longer needs records
  /// @param metadata opaque data that the exporter wants to read back later; may be empty
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Acknowledgement(String exporterId, long position, byte[] metadata) {}

  /// Resumes, pauses or disables one exporter or all exporters.
  ///
  /// @param exporterId empty for all exporters
  record SwitchExporting(String exporterId, ExportPhase phase) implements ExportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
