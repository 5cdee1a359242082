package io.skep.domain.search;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/// Draws items, and searches that find some of them.
public final class MadeUpSearches {
  private static final String[] TEXTS = {
    "", "a", "ab", "b*", "\"a\"", "ä", "\uFFEE", "😀", "a?b\\"
  };
  private static final String[] PATTERNS = {"*", "a*", "?", "*b*", "b\\*", "\\", "", "[a]", "%"};

  private final SplittableRandom random;

  public MadeUpSearches(SplittableRandom random) {
    this.random = random;
  }

  /// An item with values out of a few, and some without.
  public Hit item(Entity entity, long id) {
    var values = new Object[entity.fields().size()];
    for (Field field : entity.fields()) values[field.index()] = valueOrNone(field);
    if (entity.key().type() == FieldType.KEY) values[entity.key().index()] = id;
    return new Hit(id, Arrays.asList(values));
  }

  private Object valueOrNone(Field field) {
    if (field.type() == FieldType.TEXTS) {
      var texts = new ArrayList<String>();
      for (int i = random.nextInt(3); i > 0; i--) texts.add(text());
      return List.copyOf(texts);
    }
    return random.nextInt(5) == 0 ? null : value(field);
  }

  private Object value(Field field) {
    return switch (field.type()) {
      case TEXT, TEXTS -> text();
      case JSON -> "{\"a\":%d}".formatted(random.nextInt(9));
      case CHOICE -> field.choices().get(random.nextInt(Math.min(3, field.choices().size())));
      case KEY, INTEGER, DATE -> (long) random.nextInt(-1, 4);
      case BOOLEAN -> random.nextBoolean();
    };
  }

  private String text() {
    return TEXTS[random.nextInt(TEXTS.length)];
  }

  private Field fieldWith(Entity entity, Use use) {
    var fields = entity.fields().stream().filter(field -> field.is(use)).toList();
    return fields.isEmpty() ? null : fields.get(random.nextInt(fields.size()));
  }

  /// A search from the first hit on.
  public Search search(Entity entity) {
    var orders = new ArrayList<Order>();
    for (int i = random.nextInt(3); i > 0; i--) {
      Field field = fieldWith(entity, Use.SORT);
      if (field != null) orders.add(new Order(field, random.nextBoolean()));
    }
    var page = new Page(random.nextInt(1, 9), random.nextInt(3), null, null);
    return new Search(entity, condition(entity, 3), orders, page, random.nextBoolean());
  }

  /// A condition with some parts.
  ///
  /// @param depth of conditions in conditions
  public Condition condition(Entity entity, int depth) {
    return switch (random.nextInt(depth == 0 ? 4 : 8)) {
      case 4 -> new Condition.All(conditions(entity, depth - 1));
      case 5 -> new Condition.Any(conditions(entity, depth - 1));
      case 6 -> related(entity, depth - 1);
      case 7 -> new Condition.Unrelated(related(entity, depth - 1));
      default -> comparison(fieldWith(entity, Use.FILTER));
    };
  }

  private List<Condition> conditions(Entity entity, int depth) {
    var conditions = new ArrayList<Condition>();
    for (int i = random.nextInt(4); i > 0; i--) conditions.add(condition(entity, depth));
    return List.copyOf(conditions);
  }

  private Condition.Related related(Entity entity, int depth) {
    Entity other = random.nextBoolean() ? Entity.VARIABLE : Entity.JOB;
    return new Condition.Related(
        other, other.field("processInstanceKey"), keyOf(entity), condition(other, depth));
  }

  private static Field keyOf(Entity entity) {
    return entity.fields().stream()
        .filter(field -> field.type() == FieldType.KEY)
        .findFirst()
        .orElseThrow();
  }

  private Condition comparison(Field field) {
    boolean isText =
        field.type() == FieldType.TEXT
            || field.type() == FieldType.CHOICE
            || field.type() == FieldType.TEXTS;
    var operators = new ArrayList<>(List.of(Operator.values()));
    if (isText) {
      operators.removeAll(
          List.of(
              Operator.GREATER, Operator.GREATER_OR_EQUAL, Operator.LESS, Operator.LESS_OR_EQUAL));
    } else {
      operators.remove(Operator.LIKE);
      operators.removeIf(Operator::ignoresCase);
    }
    Operator operator = operators.get(random.nextInt(operators.size()));
    return switch (operator) {
      case EXISTS -> Condition.compare(field, operator, random.nextBoolean());
      case LIKE -> Condition.compare(field, operator, PATTERNS[random.nextInt(PATTERNS.length)]);
      case IN, NOT_IN, IN_IGNORING_CASE -> {
        var values = new Object[random.nextInt(4)];
        for (int i = 0; i < values.length; i++) values[i] = value(field);
        yield Condition.compare(field, operator, values);
      }
      default -> Condition.compare(field, operator, value(field));
    };
  }
}
