package io.skep.adapter.rest.v1;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.search.VariableTexts;
import io.skep.adapter.rest.v1.OperateObject.Property;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.Use;
import io.skep.domain.view.value.ProcessDefinitionState;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// Reads a query of Operate: `filter`, `size`, `sort` and `searchAfter`, all of which are optional.
final class OperateQuery {
  private static final int USUAL_SIZE = 10;

  private OperateQuery() {}

  /// @throws Problem if it is no query for this object
  static Search read(OperateObject object, JsonBody body) {
    Condition filter = filter(object, body);
    List<Order> orders =
        SearchParts.orders(
            body,
            name -> {
              Property property = object.property(name, Use.SORT);
              return property == null ? null : property.field();
            },
            object.names(Use.SORT));
    var page =
        new Page(
            SearchParts.size(body, "size", USUAL_SIZE),
            0,
            SearchParts.cursor(body, "searchAfter", orders),
            null);
    body.refuseRest();
    return new Search(object.entity, filter, orders, page, false);
  }

  private static Condition filter(OperateObject object, JsonBody body) {
    JsonBody filter = body.child("filter");
    var all = new ArrayList<Condition>();
    // Clients that import processes, such as the connector runtime, must forget deleted ones.
    if (object == OperateObject.PROCESS_DEFINITION)
      all.add(ProcessDefinitionFields.STATE.equalTo(ProcessDefinitionState.ACTIVE));
    for (String name : filter.names()) {
      // Clients send all that their classes have, with null or an empty list for what is not set.
      byte[] value = filter.value(name);
      if (value == null || Arrays.equals(value, new byte[] {'[', ']'})) continue;
      Property property = object.property(name, Use.FILTER);
      if (property == null)
        throw body.unreadable("filter." + name, "one of " + object.names(Use.FILTER));
      all.add(condition(property, filter, name));
    }
    return new Condition.All(all);
  }

  private static Condition condition(Property property, JsonBody filter, String name) {
    Field field = property.field();
    if (field.equals(VariableFields.VALUE))
      return new Condition.Compare(field, Operator.IN, VariableTexts.of(filter.text(name, "")));
    return switch (field.type()) {
      case KEY, INTEGER -> Condition.compare(field, Operator.EQUAL, filter.key(name, 0));
      case BOOLEAN -> Condition.compare(field, Operator.EQUAL, filter.bool(name, false));
      case CHOICE -> choice(property, filter, name);
      case DATE -> date(field, filter, name);
      default -> Condition.compare(field, Operator.EQUAL, filter.text(name, ""));
    };
  }

  private static Condition choice(Property property, JsonBody filter, String name) {
    String word = filter.text(name, "");
    List<String> choices = property.field().choices();
    Object[] meant =
        choices.stream().filter(choice -> property.word(choice).equals(word)).toArray();
    if (meant.length > 0) return Condition.compare(property.field(), Operator.IN, meant);
    throw filter.unreadable(
        name,
        "one of "
            + choices.stream().map(property::word).distinct().collect(Collectors.joining(", ")));
  }

  private static Condition date(Field field, JsonBody filter, String name) {
    try {
      V1Dates.Span span = V1Dates.span(filter.text(name, ""));
      return Condition.all(
          Condition.compare(field, Operator.GREATER_OR_EQUAL, span.fromMs()),
          Condition.compare(field, Operator.LESS, span.untilMs()));
    } catch (DateTimeException _) {
      throw filter.unreadable(
          name,
          "a date such as 2022-03-17T11:50:25.729+0000, optionally followed by ||/ and one of y, M, w, d, h, m, s");
    }
  }
}
