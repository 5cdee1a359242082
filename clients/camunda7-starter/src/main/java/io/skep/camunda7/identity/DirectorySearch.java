package io.skep.camunda7.identity;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.query.Query;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What `UserQuery` and `GroupQuery` have in common. Criteria become SQL, and results are the
/// engine's own entities.
abstract class DirectorySearch extends Query<Map<String, Object>> {
  private final Directory directory;
  private final String table;
  private final Map<String, Object> clauses = new LinkedHashMap<>();

  DirectorySearch(EngineApi api, Directory directory, String table) {
    super(api);
    this.directory = directory;
    this.table = table;
  }

  /// Adds a condition with one parameter.
  final Object where(String clause, @Nullable Object value) {
    clauses.put(clause, required(value));
    return this;
  }

  final Object whereLike(String column, String pattern) {
    return keepLike(column, row -> text(row, column), pattern);
  }

  final Object whereIdIn(String[] ids) {
    return keepIn("ids", row -> text(row, "id_"), ids);
  }

  final Object orderByColumn(String column) {
    return orderBy(row -> text(row, column));
  }

  static @Nullable String text(Map<String, Object> row, String column) {
    return (String) row.get(column);
  }

  static int number(Map<String, Object> row, String column) {
    return row.get(column) instanceof Number number ? number.intValue() : 0;
  }

  /// Returns an entity with the row's ID and revision.
  ///
  /// @param columns by setter
  final Object entity(String type, Map<String, Object> row, Map<String, String> columns) {
    Object entity = api.create(IdentityCalls.ENTITIES + type, text(row, "id_"));
    EngineApi.call(entity, "setRevision", number(row, "rev_"));
    columns.forEach((setter, column) -> EngineApi.call(entity, setter, text(row, column)));
    return entity;
  }

  @Override
  protected final List<Map<String, Object>> candidates() {
    String condition = clauses.isEmpty() ? "" : " where " + String.join(" and ", clauses.keySet());
    return directory.rows(
        "select * from " + table + condition + " order by id_", clauses.values().toArray());
  }
}
