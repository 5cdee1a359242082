package io.skep.port.in;

import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Searches what happened on all partitions. What was acknowledged before is found.
///
/// Answers come on any thread. They fail with [ReadingException] if a partition cannot be asked.
public interface Reading {

  /// @param patienceMs how long the client waits at most, 1 or more
  CompletionStage<Hits> search(Search search, long patienceMs);

  /// One by its key, with all that is known of it.
  ///
  /// @param key of the type of [Entity#key]
  CompletionStage<Optional<Hit>> get(Entity entity, Object key, long patienceMs);

  /// The groups of all partitions, those of equal values added up, in the order in which their
  /// values sort.
  CompletionStage<List<Tally.Group>> count(Tally tally, long patienceMs);
}
