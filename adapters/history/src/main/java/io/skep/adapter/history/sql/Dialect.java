package io.skep.adapter.history.sql;

import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The SQL that differs between databases: where items and values are stored, and how to use
/// indexes. [ConditionSql] and [SearchSql] alone define the meaning of a search.
///
/// A `row` parameter is an item's table alias, and a `value` is an SQL expression.
public interface Dialect {

  /// The table of an entity, `null` if the database has no such items.
  @Nullable String table(Entity entity);

  /// The expression for [io.skep.domain.view.field.Hit#id].
  String id(Entity entity, String row);

  /// The expression for a field.
  String value(Entity entity, Field field, String row);

  /// A column that determines a field's value and is faster to group by; `null` if there is none.
  default @Nullable String source(Entity entity, Field field, String row) {
    return null;
  }

  /// An expression that sorts as [io.skep.domain.search.Order] says.
  default String sortValue(Field field, String value) {
    return value;
  }

  /// The result of [#sortValue] for an item with this non-null value.
  default Object sortParameter(Field field, Object value) {
    return parameter(value);
  }

  /// A value of a condition as the database stores it.
  default Object parameter(Object value) {
    return value;
  }

  /// A table with a row for each text of a list, in the column `value`.
  String texts(String value, String alias);

  /// Adds a test whether a value is in a non-empty list.
  void in(Sql sql, String value, List<Object> values);

  /// Adds the test whether a text fits a pattern of [io.skep.domain.search.Wildcards].
  void like(Sql sql, String value, String pattern);

  /// Adds the test whether a text contains a literal.
  void contains(Sql sql, String value, String literal);

  /// The expression for a text after [io.skep.domain.search.CaseFolding].
  ///
  /// @param compared the folded texts that it is compared with. Characters that fold to none of
  ///   theirs may stay as they are
  String folded(String value, List<String> compared);

  /// Like [#folded], for [io.skep.domain.search.Words#fold(String)] and one word.
  String withoutAccents(String value, String compared);

  /// Adds the expression for the JSON text of a member, which is `NULL` if there is none.
  ///
  /// @param path as in [Condition.Member], with at least one name
  void member(Sql sql, String json, List<String> path);

  /// Adds the exact comparison of a JSON text with a number, which is `NULL` for other texts.
  ///
  /// @param sign see [ConditionSql#sign]
  /// @param bound a [io.skep.domain.search.JsonMembers#NUMBER]
  void compareNumber(Sql sql, String json, String sign, String bound);

  /// Whether related items are better tested with `EXISTS` than gathered with `IN`.
  boolean prefersExists();

  /// Adds a test of a field.
  ///
  /// @param test adds the test itself, given the field's value
  default void locate(
      Sql sql, Entity entity, Condition.Compare compare, String row, Consumer<String> test) {
    test.accept(value(entity, compare.field(), row));
  }

  /// Adds a comparison, together with any extra condition that lets an index find the items.
  ///
  /// @param compare neither a negation nor `EXISTS`, and not on a list field
  /// @param plain adds the comparison itself
  void compare(
      Sql sql, Entity entity, String row, Condition.Compare compare, String value, Runnable plain);

  /// Reads the value of a field from a result.
  @Nullable Object read(Field field, ResultSet found, int column) throws SQLException;

  /// How many rows the driver may buffer; 0 if it reads them one by one anyway.
  ///
  /// @param areLarge whether the rows contain long values in full, see [Search#whole]
  default int fetchSize(boolean areLarge) {
    return 0;
  }
}
