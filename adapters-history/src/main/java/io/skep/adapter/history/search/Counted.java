package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Sql;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// The number of items that a search matches, up to the count limit.
///
/// @param ids the row IDs of the counted items as a JSON array; `null` if they were not collected
record Counted(long total, @Nullable String ids) {
  /// The aggregates of a statement that only counts.
  static final String TOTAL = "count(*), NULL";

  /// The aggregates that also collect the IDs, for a condition too expensive to evaluate twice.
  static final String WITH_IDS = "count(*), json_group_array(id)";

  /// Runs a statement that selects [#TOTAL] or [#WITH_IDS].
  static Counted read(ResultReader reader, Sql sql) throws SQLException {
    return reader.one(sql, row -> new Counted(row.getLong(1), row.getString(2)));
  }

  /// The condition for the items with the given row IDs.
  ///
  /// @param ids a JSON array
  static SearchSql.Where among(String ids) {
    return sql ->
        sql.add(SearchSql.ROW + ".id IN (SELECT value FROM json_each(").bind(ids).add("))");
  }
}
