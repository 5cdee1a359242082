package io.skep.domain.engine.admin.audit;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.operation.batch.BatchStatus;
import java.util.List;

/// Commands that only write audit log entries, for actions that only a gateway knows about.
public sealed interface AuditCommand extends Command {
  /// Writes an entry for each request that a gateway has refused or answered itself.
  record NoteAttempts(int partitionId, List<Attempt> attempts) implements AuditCommand {
    private static final CommandKind KIND =
        CommandKind.<NoteAttempts>to(null, null, note -> new Destination.Fixed(note.partitionId()))
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Writes a single entry for a change of a batch operation, whose parts are spread over the
  /// partitions.
  ///
  /// @param isDone `false` if no part was running
  record NoteBatchChange(int partitionId, long batchKey, BatchStatus status, boolean isDone)
      implements AuditCommand {
    private static final CommandKind KIND =
        CommandKind.<NoteBatchChange>to(
                null, null, note -> new Destination.Fixed(note.partitionId()))
            .roleOnly()
            .audited(c -> c.status().auditEntry(c.batchKey()))
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork()
            .byKey()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
