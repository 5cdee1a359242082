package io.skep.port.in.query;

import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Searches the history of all partitions. A search sees every command that was acknowledged before
/// it started, and returns only items that the scope's tenants and grants allow.
///
/// The returned stages complete on any thread. They fail with a [ReadingException] if a partition
/// does not respond within the configured request timeout.
public interface Queries {

  /// Returns one page. A batch operation is returned as one item, not as its parts per partition.
  CompletionStage<Hits> search(TenantScope scope, Search search);

  /// Returns one item by its key, with all fields. Fails with a [QueryRejectedException] if there
  /// is none in the scope's tenants, and with a [ReadForbiddenException] if it may not be read.
  ///
  /// @param key of the type of [Entity#key]
  CompletionStage<Hit> one(TenantScope scope, Entity entity, Object key);

  /// Returns all items that match a condition, from as many pages as needed, ordered by ID.
  ///
  /// @param whole see [Search#whole]
  CompletionStage<List<Hit>> all(
      TenantScope scope, Entity entity, Condition condition, boolean whole);

  /// Counts items by group across the cluster, ordered by the groups' values. A distinct value
  /// counts once even if several partitions have it; items without a value are not counted.
  CompletionStage<List<Tally.Group>> count(TenantScope scope, Tally tally);
}
