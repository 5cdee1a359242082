package io.skep.domain.engine.admin.export;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Commands that replicate the state of a partition's exporters. It changes nothing of the engine's
/// state: each replica's record stream reads it, in its place among the records.
public sealed interface ExportCommand extends Command {

  /// These exporters have taken records.
  record AcknowledgeRecords(List<Acknowledgement> exporters) implements ExportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The progress of one exporter.
  ///
  /// @param position up to which it has no use for records any more
  /// @param metadata what it wants to find again, which is nobody else's business; may be empty
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Acknowledgement(String exporterId, long position, byte[] metadata) {}

  /// Somebody wants an exporter, or all of them, to go on or to wait.
  ///
  /// @param exporterId empty for all of them
  record SwitchExporting(String exporterId, ExportPhase phase) implements ExportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
