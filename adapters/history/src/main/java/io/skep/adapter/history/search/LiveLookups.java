package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.FieldSource;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;

/// Reads the values that follow from an item's place, and caches them for one search.
final class LiveLookups {
  private final Connection live;
  private final Map<Field, Long2ObjectHashMap<Known.Exactly>> ofPlaces = new HashMap<>();

  LiveLookups(Connection live) {
    this.live = live;
  }

  /// The value of a field for the items at a place.
  ///
  /// @throws UncheckedSqlException if the file cannot be read
  Known.Exactly ofPlace(Entity entity, Field field, long place) {
    var known = ofPlaces.computeIfAbsent(field, _ -> new Long2ObjectHashMap<>());
    Known.Exactly value = known.get(place);
    if (value != null) return value;
    String sql =
        "SELECT "
            + FieldSource.expression(entity, field, "t")
            + " FROM (SELECT "
            + place
            + " AS place) t";
    try {
      Statements.query(
          live,
          sql,
          row -> known.put(place, new Known.Exactly(SqliteDialect.PLAIN.read(field, row, 1))));
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    return requireNonNull(known.get(place));
  }
}
