package io.skep.adapter.history.search;

import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.ValueIndex;
import io.skep.domain.json.Json;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.FieldType;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Operator;
import io.skep.domain.search.Wildcards;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Conditions as SQL, each an expression that is true or not.
final class ConditionSql {
  /// SQLite takes some thousand parameters at most.
  private static final int FEW = 50;

  private static final Field INSTANCE_STATE = Entity.PROCESS_INSTANCE.field("state");

  private final Sql sql;
  private final boolean isFrequent;
  private int rows;

  /// @param isFrequent whether the condition holds so often that it is better to go through all
  ///   items in their order than to gather those for which it holds
  ConditionSql(Sql sql, boolean isFrequent) {
    this.sql = sql;
    this.isFrequent = isFrequent;
  }

  /// Adds a condition.
  ///
  /// @param row the statement's name for the item
  void add(Condition condition, Entity entity, String row) {
    switch (condition) {
      case Condition.All(List<Condition> all) -> {
        sql.add("(");
        if (entity == Entity.VARIABLE) among(ValueSought.hashes(all), row);
        addAll(all, " AND ", "1", entity, row);
        sql.add(")");
      }
      case Condition.Any(List<Condition> any) -> addAll(any, " OR ", "0", entity, row);
      case Condition.Compare compare -> compare(compare, entity, row);
      case Condition.Related related -> related(related, entity, row);
      case Condition.Unrelated(var related) -> {
        sql.add("coalesce(NOT ");
        related(related, entity, row);
        sql.add(", 1)");
      }
    }
  }

  /// Limits variables to those that have had one of some values, if there are any.
  private void among(List<Integer> hashes, String row) {
    if (hashes.isEmpty()) return;
    String list = hashes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    sql.add(row).add(".id IN ").add(ValueIndex.find(list)).add(" AND ");
  }

  /// In halves: SQLite takes any number of conditions, but only a thousand in each other.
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

  private void related(Condition.Related related, Entity entity, String row) {
    String other = "r" + ++rows;
    sql.add("(")
        .add(FieldSource.expression(entity, related.ours(), row))
        .add(" IN (SELECT ")
        .add(FieldSource.expression(related.entity(), related.theirs(), other))
        .add(" FROM ")
        .add(Table.of(related.entity()).name())
        .add(" " + other + " WHERE ");
    add(related.condition(), related.entity(), other);
    sql.add("))");
  }

  private void compare(Condition.Compare compare, Entity entity, String row) {
    Field field = compare.field();
    String ofPlace = FieldSource.placeColumn(entity, field);
    if (ofPlace == null) {
      compare(
          compare,
          FieldSource.expression(entity, field, row),
          FieldSource.ifTrue(entity, field, row));
      return;
    }
    // There are few places, and an index by them.
    String place = "p" + ++rows;
    // A sign keeps SQLite from using the index.
    sql.add(isFrequent ? "+" : "")
        .add(row)
        .add(".place IN (SELECT ")
        .add(place)
        .add(".id FROM place ")
        .add(place);
    sql.add(" WHERE ");
    compare(compare, place + "." + ofPlace, null);
    sql.add(")");
  }

  /// @param ifTrue what holds if the value is true, or `null`
  private void compare(Condition.Compare compare, String value, String ifTrue) {
    Operator operator = compare.operator();
    if (operator == Operator.EXISTS) {
      sql.add(value).add((boolean) compare.values().getFirst() ? " IS NOT NULL" : " IS NULL");
      return;
    }
    boolean isNegation = operator == Operator.NOT_EQUAL || operator == Operator.NOT_IN;
    if (isNegation) sql.add("coalesce(NOT ");
    if (compare.field().type() == FieldType.TEXTS) {
      // They are kept as JSON, and one of them is enough.
      String each = "e" + ++rows;
      sql.add("EXISTS(SELECT 1 FROM json_each(").add(value).add(") ").add(each).add(" WHERE ");
      holds(compare, isNegation ? Operator.IN : operator, each + ".value", null);
      sql.add(")");
    } else {
      holds(compare, isNegation ? Operator.IN : operator, value, ifTrue);
    }
    if (isNegation) sql.add(", 1)");
  }

  /// Adds an expression that is true if the comparison holds, and unknown if there is no value.
  private void holds(Condition.Compare compare, Operator operator, String value, String ifTrue) {
    Field field = compare.field();
    switch (field.type()) {
      case CHOICE -> {
        String numbers = numbersOf(field.choices(), compare, operator);
        isOneOf(value, numbers);
        if (field.equals(INSTANCE_STATE) && Schema.areRunning(numbers))
          sql.add(" AND ").add(value).add(" IN (" + Schema.RUNNING + ")");
      }
      case BOOLEAN -> {
        String numbers = numbersOf(List.of(false, true), compare, operator);
        isOneOf(value, numbers);
        if (ifTrue != null && numbers.equals("1")) sql.add(" AND ").add(ifTrue);
      }
      case TEXT, TEXTS, JSON, KEY, INTEGER, DATE -> byValue(value, operator, compare.values());
    }
    sql.add(")");
  }

  /// Of a single number SQLite sees that it is what an index is limited to.
  private void isOneOf(String value, String numbers) {
    boolean isSingle = !numbers.isEmpty() && numbers.indexOf(',') < 0;
    sql.add("(").add(value).add(isSingle ? " = " + numbers : " IN (" + numbers + ")");
  }

  /// The numbers by which those values are written for which a comparison holds. They stand in the
  /// text, so that indexes of a part of a table can be used.
  private static String numbersOf(List<?> all, Condition.Compare compare, Operator operator) {
    return IntStream.range(0, all.size())
        .filter(i -> holds(all.get(i), operator, compare.values()))
        .mapToObj(Integer::toString)
        .collect(Collectors.joining(", "));
  }

  private static boolean holds(Object value, Operator operator, List<Object> with) {
    return switch (operator) {
      case EQUAL, IN -> with.contains(value);
      case GREATER -> HitOrder.compareValues(value, with.getFirst()) > 0;
      case GREATER_OR_EQUAL -> HitOrder.compareValues(value, with.getFirst()) >= 0;
      case LESS -> HitOrder.compareValues(value, with.getFirst()) < 0;
      case LESS_OR_EQUAL -> HitOrder.compareValues(value, with.getFirst()) <= 0;
      case LIKE -> Wildcards.matches((String) with.getFirst(), (String) value);
      case NOT_EQUAL, NOT_IN, EXISTS -> throw new IllegalArgumentException(operator.name());
    };
  }

  private void byValue(String value, Operator operator, List<Object> values) {
    if (operator == Operator.LIKE) {
      like(value, (String) values.getFirst());
      return;
    }
    sql.add("(").add(value);
    switch (operator) {
      case EQUAL -> sql.add(" = ").bind(values.getFirst());
      case GREATER -> sql.add(" > ").bind(values.getFirst());
      case GREATER_OR_EQUAL -> sql.add(" >= ").bind(values.getFirst());
      case LESS -> sql.add(" < ").bind(values.getFirst());
      case LESS_OR_EQUAL -> sql.add(" <= ").bind(values.getFirst());
      case IN -> {
        if (values.size() > FEW) {
          sql.add(" IN (SELECT value FROM json_each(").bind(array(values)).add("))");
          return;
        }
        sql.add(" IN (");
        for (int i = 0; i < values.size(); i++) sql.add(i == 0 ? "" : ", ").bind(values.get(i));
        sql.add(")");
      }
      case LIKE, NOT_EQUAL, NOT_IN, EXISTS -> throw new IllegalArgumentException(operator.name());
    }
  }

  private void like(String value, String pattern) {
    if (Globs.isSimple(pattern)) sql.add("(").add(value).add(" GLOB ").bind(Globs.of(pattern));
    else sql.add(Fits.NAME).add("(").bind(pattern).add(", ").add(value);
  }

  /// Any number of values as one parameter.
  private static String array(List<Object> values) {
    var array = new StringBuilder();
    for (Object value : values) {
      array.append(array.isEmpty() ? '[' : ',');
      if (value instanceof String text) Json.appendQuoted(array, text);
      else array.append(value);
    }
    return array.append(']').toString();
  }
}
