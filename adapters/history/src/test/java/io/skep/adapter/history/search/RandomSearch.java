package io.skep.adapter.history.search;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Generates random searches, and values that they may find.
///
/// @param isWithinInstances whether related items are always those of the same process instance
public record RandomSearch(SplittableRandom random, boolean isWithinInstances) {
  private static final List<String> TEXTS =
      List.of(
          "", "a", "ab", "abc", "A", "a*", "?", "[a]", "]", "a\\", "'; --", "ä", "\uFFFD", "😀b",
          "\0", "a\0", "a\0b", "\1", "\0\2", "\1\2", "\uE000", "\uFFFF", "%", "_", "a\nb", "\"",
          "1", "1.0", "01", "10", "9", "null", " a", "a ", "Ä", "aÄB", "ς", "Σ", "\u212A", "k", "İ",
          "𐐀", "𐐨");

  /// Values of variables around the length at which they are cut. They are JSON, so they have no
  /// control characters.
  private static final List<String> LONG_TEXTS =
      Stream.of(
              "a".repeat(Field.CUT_CHARS - 1),
              "😀".repeat(Field.CUT_CHARS - 1),
              "😀".repeat(Field.CUT_CHARS / 2))
          .flatMap(
              start ->
                  Stream.of("", "a", "ab", "aa", "b", "😀", "😀a", "\uFFFD").map(start::concat))
          .toList();

  private static final List<String> PATTERNS =
      List.of(
          "*",
          "a*",
          "*b",
          "?",
          "??",
          "a\\*",
          "\\?",
          "[a]",
          "*]",
          "a\\",
          "*a*b*c*d*",
          "\\a*",
          "😀?",
          "a?",
          "a?b",
          "?\2",
          "*\0*",
          "*\1",
          "*\2",
          "\0",
          "\uE000",
          "?\uE000*",
          "\uFFFD",
          "%",
          "_",
          "1*",
          "a",
          "*" + "a".repeat(200) + "?");
  private static final Operator[] OPERATORS = Operator.values();

  public RandomSearch(SplittableRandom random) {
    this(random, false);
  }

  public <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  public String text() {
    return oneOf(TEXTS);
  }

  /// A text that a field may have.
  public String text(Field field) {
    if (!field.is(Use.CUT)) return text();
    String text = random.nextBoolean() ? oneOf(LONG_TEXTS) : text();
    return text.chars().anyMatch(c -> c < ' ') ? text(field) : text;
  }

  /// A number that a field may have. Keys are few, so that items are related.
  public long number(Field field) {
    if (field.type() != FieldType.INTEGER || random.nextInt(4) > 0) return random.nextInt(8);
    return oneOf(List.of(-1L, 10L, (1L << 53) + 1, Long.MIN_VALUE, Long.MAX_VALUE));
  }

  private Field field(Entity entity, Predicate<Field> fitting) {
    return oneOf(entity.fields().stream().filter(fitting).toList());
  }

  private Object value(Field field) {
    return switch (field.type()) {
      case TEXT, TEXTS, JSON -> text(field);
      case CHOICE -> oneOf(field.choices());
      case KEY, INTEGER, DATE -> number(field);
      case BOOLEAN -> random.nextBoolean();
    };
  }

  Condition condition(Entity entity, int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 6)) {
      case 3 -> new Condition.All(conditions(entity, depth - 1));
      case 4 -> new Condition.Any(conditions(entity, depth - 1));
      case 5 -> {
        Entity other = oneOf(List.of(Entity.VARIABLE, Entity.INCIDENT, Entity.JOB));
        Predicate<Field> isKey =
            field ->
                field.type() == FieldType.KEY
                    && field.is(Use.FILTER)
                    && (!isWithinInstances || field.name().equals("processInstanceKey"));
        // Entries are not kept where their instance is.
        if (isWithinInstances && entity == Entity.AUDIT_LOG) yield Condition.ALWAYS;
        if (entity.fields().stream().noneMatch(isKey)) yield Condition.ALWAYS;
        var related =
            new Condition.Related(
                other, field(other, isKey), field(entity, isKey), condition(other, depth - 1));
        // The engine keeps a variable in the instance of its scope, and random keys do not.
        if (ItemRelation.isInOwnInstance(entity, related)) yield condition(entity, depth);
        yield random.nextBoolean() ? related : new Condition.Unrelated(related);
      }
      default -> comparison(field(entity, field -> field.is(Use.FILTER)));
    };
  }

  private List<Condition> conditions(Entity entity, int depth) {
    var conditions = new ArrayList<Condition>();
    for (int left = random.nextInt(4); left > 0; left--) conditions.add(condition(entity, depth));
    return conditions;
  }

  private Condition comparison(Field field) {
    Operator operator = OPERATORS[random.nextInt(OPERATORS.length)];
    boolean isText = value(field) instanceof String;
    var values = new ArrayList<Object>();
    switch (operator) {
      case EXISTS -> values.add(random.nextBoolean());
      case LIKE -> {
        if (!isText) return comparison(field);
        values.add(oneOf(PATTERNS));
      }
      case CONTAINS_IGNORING_CASE, CONTAINS_WORDS -> {
        if (!isText) return comparison(field);
        values.add(inOtherCase(random.nextBoolean() ? text() : (String) value(field)));
      }
      case IN_IGNORING_CASE -> {
        if (!isText) return comparison(field);
        int count = random.nextInt(10) == 0 ? 100 : random.nextInt(4);
        for (int i = 0; i < count; i++) values.add(inOtherCase((String) value(field)));
      }
      case IN, NOT_IN -> {
        int count = random.nextInt(10) == 0 ? 100 : random.nextInt(4);
        for (int i = 0; i < count; i++) values.add(value(field));
      }
      default -> values.add(value(field));
    }
    return new Condition.Compare(field, operator, values);
  }

  private String inOtherCase(String text) {
    return random.nextBoolean() ? text.toUpperCase(Locale.ROOT) : text.toLowerCase(Locale.ROOT);
  }

  /// A value of a variable that is JSON, as real ones are.
  public String json() {
    return new RandomJson(this).value(2);
  }

  /// A search for the variables whose [#json] has some member.
  public Search ofMembers() {
    return new Search(
        Entity.VARIABLE, new RandomJson(this).member(), List.of(), Page.first(100), true);
  }

  /// Draws a search.
  ///
  /// @param all what there is to be found
  public Search search(Entity entity, List<Hit> all) {
    var orders = new ArrayList<Order>();
    if (entity.fields().stream().anyMatch(field -> field.is(Use.SORT)))
      for (int left = random.nextInt(4); left > 0; left--)
        orders.add(new Order(sorted(entity), random.nextBoolean()));
    Cursor place = all.isEmpty() ? null : Cursor.of(oneOf(all), orders);
    int limit = random.nextInt(20);
    var page =
        switch (random.nextInt(3)) {
          case 0 -> new Page(limit, random.nextInt(5), null, null);
          case 1 -> new Page(limit, 0, place, null);
          default -> new Page(limit, 0, null, place);
        };
    return new Search(
        entity,
        random.nextInt(3) == 0 ? Condition.ALWAYS : condition(entity, 2),
        orders,
        page,
        random.nextBoolean());
  }

  /// Prefers those that are hard to sort by.
  private Field sorted(Entity entity) {
    Field field = field(entity, each -> each.is(Use.SORT));
    boolean isHard = field.is(Use.CUT) || field.type() == FieldType.DATE;
    return isHard || random.nextInt(3) == 0 ? field : sorted(entity);
  }

  public Tally tally(Entity entity) {
    var by = new ArrayList<Field>();
    Predicate<Field> plain = field -> !field.is(Use.DETAIL) && field.type() != FieldType.TEXTS;
    for (int left = 1 + random.nextInt(2); left > 0; left--) by.add(field(entity, plain));
    List<Field> dates =
        entity.fields().stream().filter(field -> field.type() == FieldType.DATE).toList();
    if (!dates.isEmpty() && random.nextBoolean()) {
      Bins bins =
          random.nextBoolean()
              ? new Bins.OfDate(oneOf(dates), -random.nextInt(3), 1 + random.nextInt(3))
              : new Bins.OfDuration(oneOf(dates), oneOf(dates));
      return Tally.histogram(entity, condition(entity, 1), by.subList(1, by.size()), bins);
    }
    Field distinct = random.nextBoolean() ? null : field(entity, plain);
    return new Tally(entity, condition(entity, 1), by, distinct);
  }
}
