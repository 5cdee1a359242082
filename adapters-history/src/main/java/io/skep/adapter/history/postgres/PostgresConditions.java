package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.Sql;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.FieldType;
import io.skep.domain.search.Operator;
import java.util.List;

/// Conditions as PostgreSQL's expressions.
final class PostgresConditions {
  private final Sql sql;
  private int rows;

  PostgresConditions(Sql sql) {
    this.sql = sql;
  }

  /// Adds a condition.
  ///
  /// @param row the statement's name for the item
  void add(Condition condition, Entity entity, String row) {
    switch (condition) {
      case Condition.All(List<Condition> all) -> addAll(all, " AND ", "true", entity, row);
      case Condition.Any(List<Condition> any) -> addAll(any, " OR ", "false", entity, row);
      case Condition.Compare compare -> compare(compare, entity, row);
      case Condition.Related related -> related(related, row);
      case Condition.Unrelated(var related) -> {
        sql.add("NOT ");
        related(related, row);
      }
    }
  }

  private void addAll(
      List<Condition> conditions, String operator, String ofNone, Entity entity, String row) {
    sql.add("(").add(conditions.isEmpty() ? ofNone : "");
    for (int i = 0; i < conditions.size(); i++) {
      if (i > 0) sql.add(operator);
      add(conditions.get(i), entity, row);
    }
    sql.add(")");
  }

  private void related(Condition.Related related, String row) {
    if (!PostgresTable.ENTITIES.contains(related.entity())) {
      // What has ended has none of these.
      sql.add("false");
      return;
    }
    String other = "r" + ++rows;
    sql.add("EXISTS(SELECT 1 FROM ")
        .add(PostgresTable.name(related.entity()) + " " + other)
        .add(" WHERE ")
        .add(other + "." + related.theirs().name() + " = " + row + "." + related.ours().name())
        .add(" AND ");
    add(related.condition(), related.entity(), other);
    sql.add(")");
  }

  private void compare(Condition.Compare compare, Entity entity, String row) {
    Field field = compare.field();
    String value = row + "." + field.name();
    Operator operator = compare.operator();
    if (operator == Operator.EXISTS) {
      sql.add(value).add((boolean) compare.values().getFirst() ? " IS NOT NULL" : " IS NULL");
      return;
    }
    boolean isNegation = operator == Operator.NOT_EQUAL || operator == Operator.NOT_IN;
    // Without a value the comparison is unknown, which is as good as false but for its opposite.
    sql.add(isNegation ? "NOT coalesce(" : "(");
    Operator positive = isNegation ? Operator.IN : operator;
    if (field.type() == FieldType.TEXTS) {
      String each = "e" + ++rows;
      sql.add("EXISTS(SELECT 1 FROM unnest(").add(value).add(") ").add(each + "(value) WHERE ");
      holds(each + ".value", positive, compare.values());
      sql.add(")");
    } else {
      if (PostgresTable.isIndexed(entity, field)) begins(value, positive, compare.values());
      holds(value, positive, compare.values());
    }
    sql.add(isNegation ? ", false)" : ")");
  }

  /// Lets an index find what begins like the texts that are looked for.
  private void begins(String value, Operator operator, List<Object> texts) {
    if (operator != Operator.EQUAL && operator != Operator.IN) return;
    Object[] starts =
        texts.stream().map(text -> start(TextForm.write((String) text))).toArray(String[]::new);
    sql.add(PostgresTable.start(value)).add(" = ANY(").bind(starts).add(") AND ");
  }

  private static String start(String text) {
    int chars = Math.min(PostgresTable.INDEXED_CHARS, text.codePointCount(0, text.length()));
    return text.substring(0, text.offsetByCodePoints(0, chars));
  }

  private void holds(String value, Operator operator, List<Object> values) {
    sql.add(value);
    switch (operator) {
      case EQUAL -> sql.add(" = ").bind(parameter(values.getFirst()));
      case GREATER -> sql.add(" > ").bind(parameter(values.getFirst()));
      case GREATER_OR_EQUAL -> sql.add(" >= ").bind(parameter(values.getFirst()));
      case LESS -> sql.add(" < ").bind(parameter(values.getFirst()));
      case LESS_OR_EQUAL -> sql.add(" <= ").bind(parameter(values.getFirst()));
      case LIKE -> sql.add(" LIKE ").bind(pattern((String) values.getFirst()));
      case IN -> in(values);
      case NOT_EQUAL, NOT_IN, EXISTS -> throw new IllegalArgumentException(operator.name());
    }
  }

  private void in(List<Object> values) {
    if (values.isEmpty()) {
      sql.add(" IS NULL AND false");
      return;
    }
    sql.add(" = ANY(").bind(array(values)).add(")");
  }

  private static Object[] array(List<Object> values) {
    return switch (values.getFirst()) {
      case Long _ -> values.toArray(Long[]::new);
      case Boolean _ -> values.toArray(Boolean[]::new);
      default -> values.stream().map(PostgresConditions::parameter).toArray(String[]::new);
    };
  }

  static Object parameter(Object value) {
    return value instanceof String text ? TextForm.write(text) : value;
  }

  /// A pattern of [io.skep.domain.search.Wildcards] as one of `LIKE`.
  static String pattern(String wildcards) {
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
    return TextForm.write(like.toString());
  }
}
