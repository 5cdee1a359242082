package io.skep.adapter.history.sql;

import io.skep.domain.search.CaseFolding;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.search.Words;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Operator;
import java.util.List;

/// Translates search conditions to SQL. Each becomes an expression that is true if the condition
/// holds, and otherwise false or `NULL`.
public record ConditionSql(Sql sql, Dialect dialect) {

  /// Adds a condition.
  ///
  /// @param row the item's table alias
  public void add(Condition condition, Entity entity, String row) {
    switch (condition) {
      case Condition.All(List<Condition> all) -> {
        sql.add("(");

        addAll(all, " AND ", "TRUE", entity, row);
        sql.add(")");
      }
      case Condition.Any(List<Condition> any) -> {
        sql.add("(");
        addAll(any, " OR ", "FALSE", entity, row);
        sql.add(")");
      }
      case Condition.Compare compare ->
          dialect.locate(sql, entity, compare, row, value -> compare(compare, entity, row, value));
      case Condition.Member member -> member(member, entity, row);
      case Condition.Related related -> related(related, entity, row);
      case Condition.Unrelated(var related) -> {
        // EXISTS is never NULL, and query planners optimize a plain NOT EXISTS.
        sql.add(isTestedByRow(related) ? "NOT (" : "NOT coalesce(");
        related(related, entity, row);
        sql.add(isTestedByRow(related) ? ")" : ", FALSE)");
      }
    }
  }

  /// Builds a balanced tree: SQLite accepts any number of conditions, but only 1,000 nested levels.
  private void addAll(
      List<Condition> conditions, String operator, String ofNone, Entity entity, String row) {
    int count = conditions.size();
    if (count == 0) {
      sql.add(ofNone);
    } else if (count == 1) {
      add(conditions.getFirst(), entity, row);
    } else {
      sql.add("(");
      addAll(conditions.subList(0, count / 2), operator, ofNone, entity, row);
      sql.add(operator);
      addAll(conditions.subList(count / 2, count), operator, ofNone, entity, row);
      sql.add(")");
    }
  }

  private boolean isTestedByRow(Condition.Related related) {
    return dialect.prefersExists() || isOfProcesses(related);
  }

  /// Whether a relation only restricts the process ID of an item's instance. That is one lookup per
  /// item, whereas collecting those instances would read most of the history for one variable.
  public static boolean isOfProcesses(Condition.Related related) {
    return related.theirs().equals(ProcessInstanceFields.PROCESS_INSTANCE_KEY)
        && related.condition() instanceof Condition.Compare compare
        && compare.field().equals(ProcessInstanceFields.PROCESS_DEFINITION_ID)
        && compare.operator() == Operator.IN;
  }

  private void related(Condition.Related related, Entity entity, String row) {
    String table = dialect.table(related.entity());
    if (table == null) {
      sql.add("FALSE");
      return;
    }
    String other = sql.alias();
    String ours = dialect.value(entity, related.ours(), row);
    String theirs = dialect.value(related.entity(), related.theirs(), other);
    sql.add(
        isTestedByRow(related)
            ? "(EXISTS(SELECT 1 FROM %s %s WHERE %s = %s AND ".formatted(table, other, theirs, ours)
            : "(%s IN (SELECT %s FROM %s %s WHERE ".formatted(ours, theirs, table, other));
    add(related.condition(), related.entity(), other);
    sql.add("))");
  }

  private void compare(Condition.Compare compare, Entity entity, String row, String value) {
    switch (compare.operator()) {
      case EXISTS -> exists(compare, value);
      case NOT_EQUAL, NOT_IN -> {
        sql.add("NOT coalesce(");
        var opposite = new Condition.Compare(compare.field(), Operator.IN, compare.values());
        holds(opposite, entity, row, value);
        sql.add(", FALSE)");
      }
      case EQUAL,
          GREATER,
          GREATER_OR_EQUAL,
          LESS,
          LESS_OR_EQUAL,
          IN,
          LIKE,
          CONTAINS_IGNORING_CASE,
          CONTAINS_WORDS,
          IN_IGNORING_CASE ->
          holds(compare, entity, row, value);
    }
  }

  private void member(Condition.Member member, Entity entity, String row) {
    String json = dialect.value(entity, member.compare().field(), row);
    if (member.path().isEmpty()) {
      json(member.compare(), json);
      return;
    }
    String found = sql.alias();
    sql.add("EXISTS(SELECT 1 FROM (SELECT ");
    dialect.member(sql, json, member.path());
    sql.add(" AS value) " + found + " WHERE ");
    json(member.compare(), found + ".value");
    sql.add(")");
  }

  private void json(Condition.Compare compare, String json) {
    sql.add("(" + json + " IS NOT NULL AND ");
    switch (compare.operator()) {
      case EXISTS -> exists(compare, json);
      case LIKE, CONTAINS_IGNORING_CASE, CONTAINS_WORDS -> plain(compare, json);
      case IN_IGNORING_CASE -> oneOfIgnoringCase(compare.values(), json);
      case EQUAL, IN -> oneOf(compare.values(), json);
      case NOT_EQUAL, NOT_IN -> {
        sql.add("NOT ");
        oneOf(compare.values(), json);
      }
      case GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL -> inOrder(compare, json);
    }
    sql.add(")");
  }

  private void oneOf(List<Object> values, String value) {
    sql.add("(");
    if (values.isEmpty()) sql.add("FALSE");
    else dialect.in(sql, value, values);
    sql.add(")");
  }

  private void oneOfIgnoringCase(List<Object> values, String value) {
    List<String> folded = values.stream().map(each -> CaseFolding.fold((String) each)).toList();
    oneOf(List.copyOf(folded), dialect.folded(value, folded));
  }

  private void containsWords(List<String> words, String value) {
    sql.add("(" + value + " IS NOT NULL");
    for (String word : words) {
      sql.add(" AND ");
      dialect.contains(sql, dialect.withoutAccents(value, word), word);
    }
    sql.add(")");
  }

  private void inOrder(Condition.Compare compare, String json) {
    String bound = (String) compare.values().getFirst();
    String sign = sign(compare.operator());
    if (JsonMembers.isText(bound)) {
      sql.add(
          "substr(%1$s, 1, 1) = '\"' AND substr(%1$s, 2, abs(length(%1$s) - 2))".formatted(json));
      sql.add(sign).bind(dialect.parameter(JsonMembers.content(bound)));
    } else if (JsonMembers.isNumber(bound)) {
      dialect.compareNumber(sql, json, sign, bound);
    } else {
      sql.add("FALSE");
    }
  }

  /// The SQL operator for equality or an order, with spaces around it.
  public static String sign(Operator operator) {
    return switch (operator) {
      case EQUAL -> " = ";
      case GREATER -> " > ";
      case GREATER_OR_EQUAL -> " >= ";
      case LESS -> " < ";
      case LESS_OR_EQUAL -> " <= ";
      case NOT_EQUAL,
          EXISTS,
          IN,
          NOT_IN,
          LIKE,
          CONTAINS_IGNORING_CASE,
          CONTAINS_WORDS,
          IN_IGNORING_CASE ->
          throw new IllegalArgumentException(operator.name());
    };
  }

  private void exists(Condition.Compare compare, String value) {
    boolean isWanted = (boolean) compare.values().getFirst();
    if (compare.field().type() == FieldType.TEXTS) {
      sql.add(isWanted ? "" : "NOT ").add("EXISTS(SELECT 1 FROM ");
      sql.add(dialect.texts(value, sql.alias())).add(")");
    } else {
      sql.add(value).add(isWanted ? " IS NOT NULL" : " IS NULL");
    }
  }

  private void holds(Condition.Compare compare, Entity entity, String row, String value) {
    if (compare.values().isEmpty()) {
      sql.add("FALSE");
      return;
    }
    if (compare.field().type() == FieldType.TEXTS) {
      String each = sql.alias();
      sql.add("EXISTS(SELECT 1 FROM ").add(dialect.texts(value, each)).add(" WHERE ");
      plain(compare, each + ".value");
    } else {
      sql.add("(");
      dialect.compare(sql, entity, row, compare, value, () -> plain(compare, value));
    }
    sql.add(")");
  }

  private void plain(Condition.Compare compare, String value) {
    Object first = compare.values().getFirst();
    switch (compare.operator()) {
      case EQUAL, GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL ->
          sql.add(value).add(sign(compare.operator())).bind(dialect.parameter(first));
      case IN -> dialect.in(sql, value, compare.values());
      case LIKE -> {
        boolean isKey = compare.field().type() == FieldType.KEY;
        dialect.like(sql, isKey ? "CAST(" + value + " AS TEXT)" : value, (String) first);
      }
      case CONTAINS_IGNORING_CASE -> {
        String folded = CaseFolding.fold((String) first);
        dialect.contains(sql, dialect.folded(value, List.of(folded)), folded);
      }
      case CONTAINS_WORDS -> containsWords(Words.of((String) first), value);
      case IN_IGNORING_CASE -> oneOfIgnoringCase(compare.values(), value);
      case NOT_EQUAL, NOT_IN, EXISTS ->
          throw new IllegalArgumentException(compare.operator().name());
    }
  }
}
