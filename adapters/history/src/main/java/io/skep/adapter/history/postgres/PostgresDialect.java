package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Dialect;
import io.skep.adapter.history.sql.Sql;
import io.skep.domain.search.CaseFolding;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.search.Wildcards;
import io.skep.domain.search.Words;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The SQL dialect for the tables of [PostgresTable], with texts in [TextForm].
final class PostgresDialect implements Dialect {
  /// Without a fetch size, the driver loads the whole result. A large row may have megabytes.
  private static final int ROWS_AT_ONCE = 32;

  private static final int LARGE_ROWS_AT_ONCE = 4;

  /// The start of Unicode's private use area, whose characters have no assigned meaning.
  private static final int PRIVATE_USE = 0xE000;

  /// Beyond ASCII. Only the first two planes of Unicode have letters with a case or an accent.
  private static final int[] CHANGED_BY_FOLDING =
      IntStream.range(0x80, 0x20000).filter(point -> Words.fold(point) != point).toArray();

  private final TableNames tables;

  PostgresDialect(TableNames tables) {
    this.tables = tables;
  }

  @Override
  public @Nullable String table(Entity entity) {
    return PostgresTable.ENTITIES.contains(entity) ? tables.of(entity) : null;
  }

  @Override
  public String id(Entity entity, String row) {
    return row + "." + PostgresTable.id(entity);
  }

  @Override
  public String value(Entity entity, Field field, String row) {
    // The column is empty in rows that earlier versions have written.
    if (field.equals(ProcessInstanceFields.DURATION))
      return "(%1$s.endDate - %1$s.startDate)".formatted(row);
    if (tables.isShared(entity) && field.name().equals(SharedValues.VALUE))
      return SharedValues.whole(tables.of(entity), row);
    return row + "." + field.name();
  }

  @Override
  public Object parameter(Object value) {
    return value instanceof String text ? TextForm.write(text) : value;
  }

  @Override
  public String texts(String value, String alias) {
    return "unnest(" + value + ") " + alias + "(value)";
  }

  @Override
  public void in(Sql sql, String value, List<Object> values) {
    Object[] array =
        switch (values.getFirst()) {
          case Long _ -> values.toArray(Long[]::new);
          case Boolean _ -> values.toArray(Boolean[]::new);
          default -> values.stream().map(this::parameter).toArray(String[]::new);
        };
    sql.add(value).add(" = ANY(").bind(array).add(")");
  }

  /// The characters 0 and 1 are stored as two characters each, see [TextForm]. If that could affect
  /// the match, they are decoded first. Character 0 becomes a placeholder that the pattern does not
  /// contain, after that placeholder itself is replaced by a second one.
  @Override
  public void like(Sql sql, String value, String pattern) {
    String like = pattern(pattern);
    if (pattern.chars().noneMatch(c -> c == '?' || c <= 2)) {
      sql.add(value).add(" LIKE ").bind(like);
      return;
    }
    int[] used = pattern.codePoints().filter(c -> c >= PRIVATE_USE).distinct().sorted().toArray();
    int zero = unused(used, PRIVATE_USE);
    int other = unused(used, zero + 1);
    sql.add("replace(replace(replace(" + value + ", chr(" + zero + "), chr(" + other + ")), ");
    sql.add("chr(1) || chr(1), chr(" + zero + ")), chr(1) || chr(2), chr(1)) LIKE ");
    sql.bind(like.replace("\0", Character.toString(zero)));
  }

  @Override
  public void contains(Sql sql, String value, String literal) {
    like(sql, value, Wildcards.containing(literal));
  }

  /// PostgreSQL's own rules depend on its version and locale, except for ASCII in the collation C.
  @Override
  public String folded(String value, List<String> compared) {
    return translated(value, compared, CaseFolding::fold);
  }

  @Override
  public String withoutAccents(String value, String compared) {
    return translated(value, List.of(compared), Words::fold);
  }

  private static String translated(String value, List<String> compared, IntUnaryOperator fold) {
    Set<Integer> wanted = new HashSet<>();
    compared.forEach(text -> text.codePoints().forEach(wanted::add));
    var from = new StringBuilder();
    var to = new StringBuilder();
    for (int point : CHANGED_BY_FOLDING) {
      int folded = fold.applyAsInt(point);
      if (folded == point || !wanted.contains(folded)) continue;
      from.appendCodePoint(point);
      to.appendCodePoint(folded);
    }
    String lower = "lower(" + value + " COLLATE \"C\")";
    // No quote or backslash has a case, so the letters need no escaping.
    return from.isEmpty() ? lower : "translate(%s, '%s', '%s')".formatted(lower, from, to);
  }

  private static int unused(int[] used, int from) {
    int c = from;
    while (Arrays.binarySearch(used, c) >= 0) c++;
    return c;
  }

  /// Converts a pattern of [io.skep.domain.search.Wildcards] to a `LIKE` pattern.
  private static String pattern(String wildcards) {
    var like = new StringBuilder(wildcards.length() + 8);
    for (int i = 0; i < wildcards.length(); i++) {
      char c = wildcards.charAt(i);
      boolean isEscaped = c == '\\' && i + 1 < wildcards.length();
      if (isEscaped) c = wildcards.charAt(++i);
      if (!isEscaped && c == '*') like.append('%');
      else if (!isEscaped && c == '?') like.append('_');
      else if (c == '%' || c == '_' || c == '\\') like.append('\\').append(c);
      else like.append(c);
    }
    return like.toString();
  }

  /// PostgreSQL rejects JSON that escapes the character 0 or half of a surrogate pair. Unicode
  /// escapes are therefore masked with a tilde while it parses the text.
  @Override
  public void member(Sql sql, String json, List<String> path) {
    String hidden =
        "replace(replace(replace(%s, '~', '~t'), chr(92) || chr(92), '~b'), chr(92) || 'u', '~u')"
            .formatted(json);
    sql.add("replace(replace(replace(CASE WHEN " + json + " LIKE '{%' THEN (" + hidden + "::json");
    for (String name : path) sql.add(" -> ").bind(name.replace("~", "~t")).add("::text");
    sql.add(")::text END, '~u', chr(92) || 'u'), '~b', chr(92) || chr(92)), '~t', '~')");
    sql.add(" COLLATE \"C\"");
  }

  @Override
  public void compareNumber(Sql sql, String json, String sign, String bound) {
    sql.add("CASE WHEN %1$s ~ '%2$s' THEN %1$s::numeric END".formatted(json, JsonMembers.NUMBER));
    sql.add(sign).add("CAST(").bind(bound).add(" AS NUMERIC)");
  }

  @Override
  public boolean prefersExists() {
    return true;
  }

  /// Adds a comparison of the texts' prefixes, so that an index can be used.
  @Override
  public void compare(
      Sql sql, Entity entity, String row, Condition.Compare compare, String value, Runnable plain) {
    boolean isEquality = compare.operator() == Operator.EQUAL || compare.operator() == Operator.IN;
    if (isEquality && PostgresTable.isIndexed(compare.field())) {
      Object[] starts =
          compare.values().stream()
              .map(text -> start(TextForm.write((String) text)))
              .toArray(String[]::new);
      // The row itself has the prefix of a shared value.
      String column = row + "." + compare.field().name();
      sql.add(PostgresTable.start(column)).add(" = ANY(").bind(starts).add(") AND ");
    }
    plain.run();
  }

  /// The indexed prefix of a text.
  static String start(String text) {
    int chars = Math.min(PostgresTable.INDEXED_CHARS, text.codePointCount(0, text.length()));
    return text.substring(0, text.offsetByCodePoints(0, chars));
  }

  @Override
  public @Nullable Object read(Field field, ResultSet found, int column) throws SQLException {
    return switch (field.type()) {
      case TEXT, JSON, CHOICE -> TextForm.read(found.getString(column));
      case TEXTS -> {
        Array array = found.getArray(column);
        if (array == null) yield List.of();
        yield Arrays.stream((String[]) array.getArray()).map(TextForm::read).toList();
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

  @Override
  public int fetchSize(boolean areLarge) {
    return areLarge ? LARGE_ROWS_AT_ONCE : ROWS_AT_ONCE;
  }
}
