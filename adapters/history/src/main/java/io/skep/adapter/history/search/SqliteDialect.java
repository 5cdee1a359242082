package io.skep.adapter.history.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.sql.Dialect;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Table;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The SQL dialect for the tables of a partition's files. Enum values are stored as numbers and
/// lists as JSON, and [FieldSource] defines where each value is.
enum SqliteDialect implements Dialect {
  PLAIN;

  /// Longer lists are bound as one JSON array, because SQLite limits the number of parameters.
  private static final int FEW = 50;

  /// Far more than the relative error with which SQLite converts a text to a float.
  private static final double FLOAT_ERROR = 1e-12;

  @Override
  public String table(Entity entity) {
    return Table.of(entity).name();
  }

  @Override
  public String id(Entity entity, String row) {
    return row + ".id";
  }

  @Override
  public String value(Entity entity, Field field, String row) {
    return FieldSource.expression(entity, field, row);
  }

  /// Groups by the place, so that it is looked up once per group instead of once per item.
  @Override
  public @Nullable String source(Entity entity, Field field, String row) {
    return FieldSource.placeColumn(entity, field) == null ? null : row + "." + Table.PLACE;
  }

  /// Choices are sorted by name.
  @Override
  public String sortValue(Field field, String value) {
    if (field.type() != FieldType.CHOICE) return value;
    var ranks = new StringBuilder("CASE ").append(value);
    for (int i = 0; i < field.choices().size(); i++)
      ranks.append(" WHEN ").append(i).append(" THEN ").append(rank(field, field.choices().get(i)));
    return ranks.append(" END").toString();
  }

  @Override
  public Object sortParameter(Field field, Object value) {
    return field.type() == FieldType.CHOICE ? (Object) rank(field, (String) value) : value;
  }

  private static long rank(Field field, String choice) {
    return field.choices().stream().filter(other -> other.compareTo(choice) < 0).count();
  }

  @Override
  public String texts(String value, String alias) {
    return "json_each(" + value + ") " + alias;
  }

  @Override
  public void in(Sql sql, String value, List<Object> values) {
    sql.add(value).add(" IN (");
    if (values.size() > FEW) sql.add("SELECT value FROM json_each(").bind(array(values)).add(")");
    else for (int i = 0; i < values.size(); i++) sql.add(i == 0 ? "" : ", ").bind(values.get(i));
    sql.add(")");
  }

  /// Encodes any number of values as one JSON parameter.
  private static String array(List<Object> values) {
    var array = new StringBuilder();
    for (Object value : values) {
      array.append(array.isEmpty() ? '[' : ',');
      if (value instanceof String text) Json.appendQuoted(array, text);
      else array.append(value);
    }
    return array.append(']').toString();
  }

  @Override
  public void like(Sql sql, String value, String pattern) {
    boolean isSimple = Globs.isSimple(pattern);
    if (isSimple) {
      // GLOB takes the character 0 for the end of the text.
      sql.add("CASE WHEN instr(" + value + ", char(0)) = 0 THEN " + value + " GLOB ");
      sql.bind(Globs.of(pattern)).add(" ELSE ");
    }
    sql.add(WildcardFunction.NAME + "(")
        .bind(pattern)
        .add(", " + value + (isSimple ? ") END" : ")"));
  }

  @Override
  public void contains(Sql sql, String value, String literal) {
    sql.add("instr(" + value + ", ").bind(literal).add(") > 0");
  }

  @Override
  public String folded(String value, List<String> compared) {
    return FoldFunction.CASE + "(" + value + ")";
  }

  @Override
  public String withoutAccents(String value, String compared) {
    return FoldFunction.ACCENTS + "(" + value + ")";
  }

  /// Validates the JSON first, because SQLite fails on JSON that is nested too deeply.
  @Override
  public void member(Sql sql, String json, List<String> path) {
    sql.add("CASE WHEN %1$s GLOB '{*' AND json_valid(%1$s) THEN %1$s -> ".formatted(json));
    sql.bind("$.\"" + String.join("\".\"", path) + '"').add(" END");
  }

  /// Floats decide unless a number is close to the bound, because they are much faster.
  @Override
  public void compareNumber(Sql sql, String json, String sign, String bound) {
    double near = Math.clamp(Double.parseDouble(bound), -Double.MAX_VALUE, Double.MAX_VALUE);
    double margin = Math.abs(near) * FLOAT_ERROR + Double.MIN_NORMAL;
    sql.add("CASE WHEN " + json + " NOT GLOB '[-0-9]*' THEN NULL");
    sql.add(" WHEN CAST(" + json + " AS REAL) < ").bind(near - margin).add(" THEN -1");
    sql.add(" WHEN CAST(" + json + " AS REAL) > ").bind(near + margin).add(" THEN 1");
    sql.add(" ELSE " + NumberOrderFunction.NAME + "(" + json + ", ").bind(bound);
    sql.add(") END" + sign + "0");
  }

  /// Tests a field of `place` on that small table, and then finds the items by their place index.
  @Override
  public void locate(
      Sql sql, Entity entity, Condition.Compare compare, String row, Consumer<String> test) {
    Field field = compare.field();
    String ofPlace = FieldSource.placeColumn(entity, field);
    if (ofPlace == null) {
      test.accept(value(entity, field, row));
      return;
    }
    String place = sql.alias();

    sql.add(row + ".place IN (SELECT " + place + ".id FROM place " + place + " WHERE ");
    test.accept(place + "." + ofPlace);
    sql.add(")");
  }

  @Override
  public void compare(
      Sql sql, Entity entity, String row, Condition.Compare compare, String value, Runnable plain) {
    switch (compare.field().type()) {
      case CHOICE -> isOneOf(sql, value, compare.field().choices(), compare);
      case BOOLEAN -> isOneOf(sql, value, List.of(false, true), compare);
      case TEXT, TEXTS, JSON, KEY, INTEGER, DATE -> plain.run();
    }
  }

  @Override
  public boolean prefersExists() {
    return false;
  }

  /// Adds a test for the numbers of the values that match a comparison. They are literals, and a
  /// single one uses `=`, so that partial indexes apply.
  private static void isOneOf(Sql sql, String value, List<?> all, Condition.Compare compare) {
    String numbers =
        IntStream.range(0, all.size())
            .filter(i -> ConditionCheck.compare(all.get(i), compare.operator(), compare.values()))
            .mapToObj(Integer::toString)
            .collect(Collectors.joining(", "));
    boolean isSingle = !numbers.isEmpty() && numbers.indexOf(',') < 0;
    sql.add(value).add(isSingle ? " = " + numbers : " IN (" + numbers + ")");
  }

  @Override
  public @Nullable Object read(Field field, ResultSet found, int column) throws SQLException {
    return switch (field.type()) {
      case TEXT, JSON -> found.getString(column);
      case TEXTS -> {
        String array = found.getString(column);
        yield array == null ? List.of() : JsonArray.texts(array.getBytes(UTF_8));
      }
      case CHOICE -> {
        int number = found.getInt(column);
        yield found.wasNull() ? null : field.choices().get(number);
      }
      case KEY, INTEGER, DATE -> {
        long number = found.getLong(column);
        yield found.wasNull() ? null : number;
      }
      case BOOLEAN -> {
        boolean flag = found.getBoolean(column);
        yield found.wasNull() ? null : flag;
      }
    };
  }
}
