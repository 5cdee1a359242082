package io.skep.port.out.history;

import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// The searchable history of this broker's partitions. Each replica has its own.
public interface History {

  /// Looks for what is on one partition, once searches see the record at a position.
  ///
  /// Returns at once, and completes on a thread of the history, which may be used for a while. May
  /// give fewer hits than the page asks for if they get too large together; there is always one if
  /// there is any.
  ///
  /// @param position 0 for what is there
  /// @param cancellation ends the work, wherever it is
  /// @return fails with [HistoryException] if nothing is kept, it cannot be read, or the search was
  ///   cancelled
  CompletionStage<Hits> search(
      int partitionId, long position, Search search, Cancellation cancellation);

  /// The same for a search that runs to its end.
  default CompletionStage<Hits> search(int partitionId, long position, Search search) {
    return search(partitionId, position, search, Cancellation.NEVER);
  }

  /// Counts likewise.
  ///
  /// @return the groups that have any, in no particular order
  CompletionStage<List<Tally.Group>> count(
      int partitionId, long position, Tally tally, Cancellation cancellation);

  /// The same for a count that runs to its end.
  default CompletionStage<List<Tally.Group>> count(int partitionId, long position, Tally tally) {
    return count(partitionId, position, tally, Cancellation.NEVER);
  }

  /// Like [#search], but may leave the partition's archived items to [#searchArchive].
  default CompletionStage<LocalResult<Hits>> searchLocally(
      int partitionId, long position, Search search, Cancellation cancellation) {
    return search(partitionId, position, search, cancellation).thenApply(LocalResult::whole);
  }

  /// Like [#count], but may leave the partition's archived items to [#countArchive].
  default CompletionStage<LocalResult<List<Tally.Group>>> countLocally(
      int partitionId, long position, Tally tally, Cancellation cancellation) {
    return count(partitionId, position, tally, cancellation).thenApply(LocalResult::whole);
  }

  /// Searches the archived items of any partitions, also those of other brokers.
  ///
  /// @return fails with [HistoryException] as [#search] does, and if there is no archive
  default CompletionStage<Hits> searchArchive(
      Reach.Archive reach, Search search, Cancellation cancellation) {
    return CompletableFuture.failedStage(HistoryException.noArchive());
  }

  /// Counts likewise.
  default CompletionStage<List<Tally.Group>> countArchive(
      Reach.Archive reach, Tally tally, Cancellation cancellation) {
    return CompletableFuture.failedStage(HistoryException.noArchive());
  }
}
