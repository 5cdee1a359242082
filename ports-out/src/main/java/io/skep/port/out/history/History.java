package io.skep.port.out.history;

import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Searches and counts the history of this broker's partitions. Each replica has its own history,
/// which [HistoryFeed] writes.
public interface History {

  /// Searches one partition, as soon as the record at a position is visible to searches.
  ///
  /// Does not block. Completes on a thread of the history, which the caller may use for a while.
  /// May return fewer hits than the page asks for if they are too large together, but returns at
  /// least one if any match.
  ///
  /// @param position 0 to search what is already written
  /// @param cancellation stops the search at any stage
  /// @return fails with [HistoryException] if no history is kept, it cannot be read, or the search
  ///   was cancelled
  CompletionStage<Hits> search(
      int partitionId, long position, Search search, Cancellation cancellation);

  /// Searches without a cancellation.
  default CompletionStage<Hits> search(int partitionId, long position, Search search) {
    return search(partitionId, position, search, Cancellation.NEVER);
  }

  /// Counts items by group, under the same rules as [#search].
  ///
  /// @return the groups that are not empty, in no particular order
  CompletionStage<List<Tally.Group>> count(
      int partitionId, long position, Tally tally, Cancellation cancellation);

  /// Counts without a cancellation.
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

  /// Counts archived items, under the same rules as [#searchArchive].
  default CompletionStage<List<Tally.Group>> countArchive(
      Reach.Archive reach, Tally tally, Cancellation cancellation) {
    return CompletableFuture.failedStage(HistoryException.noArchive());
  }
}
