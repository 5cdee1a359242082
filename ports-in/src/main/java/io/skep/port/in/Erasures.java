package io.skep.port.in;

import io.skep.domain.view.field.Condition;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Removes ended process instances with their documents, and gets their values out of all files.
public interface Erasures {
  /// Erases the ended instances that a filter finds, and the ended ones that these have called. The
  /// files are scrubbed also if there are none. It can be repeated after a failure, which is one of
  /// [io.skep.port.in.query.BatchSelection] or [Batches]. It fails with a
  /// [io.skep.port.in.query.ReadForbiddenException], and changes nothing, if the caller may not
  /// delete one of them, or may not read all instances that the filter covers.
  ///
  /// @param filter compares the values of masked variables too, by which people are known, and
  ///   previous values
  CompletionStage<Begun> erase(TenantScope scope, Caller caller, Condition filter);

  /// What [#erase] would take now. Changes nothing.
  CompletionStage<Extent> tryOut(TenantScope scope, Condition filter);

  /// How far the last erasure is, and with it all before. Never fails.
  CompletionStage<Status> status();

  /// What an erasure takes, and what it leaves.
  ///
  /// @param running how many instances that the filter finds have not ended, and stay
  /// @param parents how many instances called an erased one, and stay
  /// @param sharedDocuments how many documents stay because something else refers to them
  record Extent(int instances, long running, int parents, int sharedDocuments) {}

  /// An erasure that is in the logs.
  ///
  /// @param batchKey of the operation that deletes the instances from the history
  /// @param documents how many were deleted
  /// @param atMs epoch milliseconds
  record Begun(Extent extent, long batchKey, long documents, long atMs) {}

  /// Where erased values may still be.
  ///
  /// @param erasedAtMs of the last erasure, epoch milliseconds; 0 if none is known
  /// @param left in the files of brokers; empty if nothing is
  /// @param backupIds of the backups that may have some
  /// @param backupsGoneByMs when the schedule will have deleted these, epoch milliseconds; 0 if it
  ///   will not
  /// @param backupsProblem why backups cannot be listed, empty if they can or there is no store
  record Status(
      long erasedAtMs,
      List<Left> left,
      List<Long> backupIds,
      long backupsGoneByMs,
      String backupsProblem) {}

  /// Files of one replica.
  ///
  /// @param what in words for operators
  record Left(int nodeId, int partitionId, String what) {}
}
