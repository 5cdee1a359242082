package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.admin.document.Document;
import java.util.HashSet;
import java.util.List;

/// Commands that erase personal data from a partition's state and files. They complement the batch
/// operation that deletes the history.
public sealed interface ErasureCommand extends Command {

  /// Deletes the documents of process instances, on the partition that stores documents. Answered
  /// with [io.skep.domain.engine.Answer.Done], whose key is the number of deleted documents.
  ///
  /// @param documentIds the documents that the instances' variables refer to
  /// @param processInstanceKeys also deletes the documents whose metadata name one of these
  /// @param keptIds documents that are never deleted, because something else refers to them
  /// @param tenantIds the caller's tenants; empty for all
  record EraseDocuments(
      List<String> documentIds,
      List<Long> processInstanceKeys,
      List<String> keptIds,
      List<String> tenantIds)
      implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }

    /// Returns those of the given documents that this command deletes.
    public List<Document> select(List<Document> documents) {
      var named = new HashSet<>(documentIds);
      var instances = new HashSet<>(processInstanceKeys);
      var kept = new HashSet<>(keptIds);
      return documents.stream()
          .filter(
              each ->
                  named.contains(each.id())
                      || instances.contains(each.metadata().processInstanceKey()))
          .filter(each -> !kept.contains(each.id()) && each.isVisibleTo(tenantIds))
          .toList();
    }
  }

  /// Puts the key of a process instance into the metadata of documents that name no instance, so
  /// that they are erased with it. A draft needs this, because its references end with its task.
  ///
  /// @param tenantIds of the caller; empty for all
  record AttachDocuments(List<String> documentIds, long processInstanceKey, List<String> tenantIds)
      implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Removes values from the state, before [ScrubFiles] rewrites it. The command contains only
  /// keys, because it is written to the log. Unknown keys are ignored.
  ///
  /// @param messageKeys messages to expire and to delete from the history
  /// @param processInstanceKeys instances whose values are removed from the responses that are
  ///   stored for idempotency keys
  /// @param decisionRows decision instances whose values are removed from those responses
  record EraseItems(List<Long> messageKeys, List<Long> processInstanceKeys, List<Long> decisionRows)
      implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Removes responses that are stored with idempotency keys. The keys stay, so that a repeat does
  /// not run again. Unknown IDs are ignored.
  ///
  /// @param ids as [StateSearch] has found them
  record EraseResponses(List<Long> ids) implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Makes every replica delete its log, state and record files from before this command. Answered
  /// with [io.skep.domain.engine.Answer.Done], whose key is the leader's time in epoch
  /// milliseconds.
  record ScrubFiles() implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers("ERASURE", "SCRUB").endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Fills the log with padding, and does nothing else. A log is truncated only in whole files, and
  /// a file is closed only when it is full.
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record PadLog(byte[] zeros) implements ErasureCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
