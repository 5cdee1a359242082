package io.skep.converter.juel;

import static io.skep.converter.juel.Feel.Type.ANY;
import static io.skep.converter.juel.Feel.Type.BOOLEAN;
import static io.skep.converter.juel.Feel.Type.DOUBLE;
import static io.skep.converter.juel.Feel.Type.LIST;
import static io.skep.converter.juel.Feel.Type.MOMENT;
import static io.skep.converter.juel.Feel.Type.NUMBER;
import static io.skep.converter.juel.Feel.Type.STRING;
import static io.skep.converter.juel.Feel.call;
import static io.skep.converter.juel.Operators.ONE;
import static io.skep.converter.juel.Operators.ZERO;

import io.skep.converter.juel.Feel.Binding;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Members and methods of Java's strings, numbers, lists, maps and dates, and of Spin's JSON.
final class Methods {
  private static final Pattern GETTER = Pattern.compile("(?:get|is)([A-Z])(\\w*)");
  private static final Pattern SHIFT = Pattern.compile("(plus|minus)(\\w+)");
  private static final Map<String, String> UNITS =
      Map.of(
          "Years", "P#Y", "Months", "P#M", "Weeks", "P#D", "Days", "P#D", "Hours", "PT#H",
          "Minutes", "PT#M", "Seconds", "PT#S");

  private final Operators operators;
  private final Set<String> doubts;

  Methods(Operators operators, Set<String> doubts) {
    this.operators = operators;
    this.doubts = doubts;
  }

  /// `target[key]`. Lists count from 0 in JUEL, and from 1 in FEEL.
  Feel member(Feel target, Feel key) {
    if (!key.plainString().isEmpty()) return target.member(key.plainString());
    Feel entry = call(ANY, "get value", target, key).nullable();
    if (key.type() == STRING) return entry;
    if (key.isWholeLiteral())
      return Feel.any(target.within(Binding.ATOM) + "[" + next(key).text() + "]");
    // In brackets a name could mean a member of the items, and a negative index counts from the
    // end.
    Feel item =
        Feel.choice(
            key.compare(">=", ZERO),
            Feel.any(call(LIST, "sublist", target, next(key), ONE).text() + "[1]"),
            Feel.NULL);
    return key.type().isNumber() ? item : Feel.choice(target.isA("context"), entry, item);
  }

  Feel method(Feel target, String name, List<Feel> arguments) {
    return switch (arguments.size()) {
      case 0 -> withoutArgument(target, name);
      case 1 -> withArgument(target, name, arguments.getFirst());
      case 2 -> withTwoArguments(target, name, arguments.getFirst(), arguments.getLast());
      default -> throw unknown(name);
    };
  }

  private Feel withoutArgument(Feel target, String name) {
    return switch (name) {
      case "size" ->
          call(
              NUMBER,
              "count",
              target.type() == LIST
                  ? target
                  : Feel.choice(target.isA("context"), call(LIST, "get entries", target), target));
      case "length" -> call(NUMBER, "string length", target);
      case "isEmpty" -> operators.unary("empty", target);
      case "isBlank" -> call(BOOLEAN, "is blank", target);
      case "toUpperCase" -> call(STRING, "upper case", target);
      case "toLowerCase" -> call(STRING, "lower case", target);
      case "trim", "strip" -> call(STRING, "trim", target);
      case "toString" -> {
        if (target.type() == ANY)
          doubts.add("FEEL prints lists, objects and dates differently from toString()");
        yield operators.asText(new Feel(target.text(), target.type(), false, target.binding()));
      }
      case "intValue", "longValue" -> call(NUMBER, "round down", target, ZERO);
      case "doubleValue" -> target.as(DOUBLE);
      case "numberValue" -> target.as(NUMBER);
      case "stringValue" -> target.as(STRING);
      case "booleanValue", "boolValue" -> target.as(BOOLEAN);
      case "elements" -> target.as(LIST);
      case "value" -> target;
      case "isNull" -> target.compare("=", Feel.NULL);
      case "keySet", "fieldNames" -> call(LIST, "get entries", target).member("key").as(LIST);
      case "values" -> call(LIST, "get entries", target).member("value").as(LIST);
      case "toDate" -> operators.asMoment(target);
      default -> getter(target, name);
    };
  }

  private Feel getter(Feel target, String name) {
    Matcher getter = GETTER.matcher(name);
    if (!getter.matches() || target.type() != ANY || name.equals("getTime")) throw unknown(name);
    String member = getter.group(1).toLowerCase(Locale.ROOT) + getter.group(2);
    doubts.add(
        "%s() is read as the member '%s' of a variable, which is wrong for a bean"
            .formatted(name, member));
    return target.member(member);
  }

  private Feel withArgument(Feel target, String name, Feel argument) {
    return switch (name) {
      // Unlike = it is false for values of different types.
      case "equals" ->
          call(BOOLEAN, "list contains", Feel.any("[" + target.text() + "]"), argument);
      case "equalsIgnoreCase" ->
          call(STRING, "lower case", target)
              .compare("=", call(STRING, "lower case", operators.asText(argument)));
      case "contains" -> contains(target, argument);
      case "containsKey", "hasProp" ->
          call(BOOLEAN, "list contains", withoutArgument(target, "keySet"), argument);
      case "startsWith" -> call(BOOLEAN, "starts with", target, operators.asText(argument));
      case "endsWith" -> call(BOOLEAN, "ends with", target, operators.asText(argument));
      case "concat" -> target.calculate("+", operators.asText(argument), STRING);
      case "substring" -> call(STRING, "substring", target, next(operators.asNumber(argument)));
      case "get", "prop" -> member(target, argument);
      case "matches" -> {
        doubts.add("patterns are those of RE2 here, without lookaround and back references");
        Feel whole = Feel.string("^(?:").calculate("+", argument, STRING);
        yield call(BOOLEAN, "matches", target, whole.calculate("+", Feel.string(")$"), STRING));
      }
      case "split" -> {
        doubts.add("Java's split() drops trailing empty strings, and FEEL's keeps them");
        yield call(LIST, "split", target, argument);
      }
      case "after", "isAfter" ->
          operators.asMoment(target).compare(">", operators.asMoment(argument));
      case "before", "isBefore" ->
          operators.asMoment(target).compare("<", operators.asMoment(argument));
      default -> shifted(target, name, argument);
    };
  }

  private Feel contains(Feel target, Feel part) {
    Feel inList = call(BOOLEAN, "list contains", target, part);
    if (target.type() == LIST) return inList;
    Feel inText = call(BOOLEAN, "contains", target, operators.asText(part));
    return target.type() == STRING ? inText : Feel.choice(target.isA("string"), inText, inList);
  }

  private Feel shifted(Feel target, String name, Feel count) {
    Matcher shift = SHIFT.matcher(name);
    String unit = shift.matches() ? UNITS.get(shift.group(2)) : null;
    if (unit == null) throw unknown(name);
    long factor = shift.group(2).equals("Weeks") ? 7 : 1;
    long times = count.isWholeLiteral() ? Long.parseLong(count.text()) : 1;
    Feel span = call(ANY, "duration", Feel.string(unit.replace("#", "" + times * factor)));
    if (!count.isWholeLiteral()) span = span.calculate("*", operators.asNumber(count), ANY);
    return operators.asMoment(target).calculate(name.startsWith("plus") ? "+" : "-", span, MOMENT);
  }

  private Feel withTwoArguments(Feel target, String name, Feel first, Feel second) {
    return switch (name) {
      case "substring" -> {
        Feel from = operators.asNumber(first);
        Feel length = operators.asNumber(second).calculate("-", from, NUMBER);
        yield call(STRING, "substring", target, next(from), length);
      }
      case "getOrDefault" ->
          Feel.choice(withArgument(target, "containsKey", first), member(target, first), second);
      case "replace" -> {
        // FEEL's takes a pattern, and a replacement in which $ names a group.
        String old = first.plainString();
        if (old.isEmpty() || !second.text().matches("\"[^\"\\\\$]*\"")) throw unknown(name);
        String pattern = old.replaceAll("[.*+?$(){}|\\[]", "[$0]").replace("^", "\\^");
        yield call(STRING, "replace", target, Feel.string(pattern), second);
      }
      default -> throw unknown(name);
    };
  }

  private static Feel next(Feel index) {
    return index.isWholeLiteral()
        ? Feel.atom(String.valueOf(Long.parseLong(index.text()) + 1), NUMBER)
        : index.calculate("+", ONE, NUMBER);
  }

  static UntranslatableException unknown(String method) {
    return new UntranslatableException("it calls the Java method " + method + "()");
  }
}
