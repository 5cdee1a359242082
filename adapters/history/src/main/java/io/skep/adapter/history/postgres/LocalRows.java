package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.Searcher;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.util.Collection;

/// Reads the rows to archive from the local files.
@FunctionalInterface
public interface LocalRows {

  /// Passes each item with one of the given keys to `taker`, with all its fields.
  ///
  /// @param column the column that contains the key
  void each(Entity entity, String column, Collection<Long> keys, Searcher.Taker taker)
      throws SQLException;
}
