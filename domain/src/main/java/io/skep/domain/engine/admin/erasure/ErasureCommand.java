package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import java.util.List;

/// What an erasure asks of partitions, beside the batch operation that deletes the history.
public sealed interface ErasureCommand extends Command {

  /// Deletes the documents of process instances, on the partition that has documents. Answered with
  /// [io.skep.domain.engine.Answer.Done], whose key is how many there were.
  ///
  /// @param documentIds to which their variables refer
  /// @param processInstanceKeys also deletes the documents whose metadata name one of these
  /// @param keptIds stay in any case: something else refers to them
  /// @param tenantIds of the caller; empty for all
  record EraseDocuments(
      List<String> documentIds,
      List<Long> processInstanceKeys,
      List<String> keptIds,
      List<String> tenantIds)
      implements ErasureCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.ERASURES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has every replica get rid of the files from before this command: log, state and records.
  /// Answered with [io.skep.domain.engine.Answer.Done], whose key is the leader's time in epoch
  /// milliseconds.
  record ScrubFiles() implements ErasureCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers("ERASURE", "SCRUB").endingWork().needing(Feature.ERASURES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Takes room in the log and does nothing else. A log is only dropped file by file, and a file
  /// only ends when it is full.
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record PadLog(byte[] zeros) implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().needing(Feature.ERASURES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
