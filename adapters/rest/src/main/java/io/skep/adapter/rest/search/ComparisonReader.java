package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.domain.json.Json;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.search.Words;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Operator;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reads a filter's condition on one field: a plain value, or an object of operators, all of which
/// must hold. An empty array means that nothing was said.
public final class ComparisonReader {
  /// The search in one value cannot be cancelled, and its time can grow with the length of the
  /// part.
  private static final int MOST_PART_CHARS = 1_000;

  /// Each word is a comparison of its own in the databases.
  private static final int MOST_WORDS = 20;

  private static final long UNUSED_KEY = 0;

  private static final Map<String, Operator> OPERATORS = new LinkedHashMap<>();

  static {
    OPERATORS.put("$eq", Operator.EQUAL);
    OPERATORS.put("$neq", Operator.NOT_EQUAL);
    OPERATORS.put("$exists", Operator.EXISTS);
    OPERATORS.put("$in", Operator.IN);
    OPERATORS.put("$notIn", Operator.NOT_IN);
    OPERATORS.put("$like", Operator.LIKE);
    OPERATORS.put("$containsIgnoreCase", Operator.CONTAINS_IGNORING_CASE);
    OPERATORS.put("$containsWords", Operator.CONTAINS_WORDS);
    OPERATORS.put("$inIgnoreCase", Operator.IN_IGNORING_CASE);
    OPERATORS.put("$gt", Operator.GREATER);
    OPERATORS.put("$gte", Operator.GREATER_OR_EQUAL);
    OPERATORS.put("$lt", Operator.LESS);
    OPERATORS.put("$lte", Operator.LESS_OR_EQUAL);
  }

  private final Field field;
  private final boolean isVariable;
  private final List<String> path;

  /// @param isVariable whether the field has the values of variables, see [VariableTexts]
  public ComparisonReader(Field field, boolean isVariable) {
    this(field, isVariable, List.of());
  }

  /// @param path leads to the member of a variable's value that is compared
  ComparisonReader(Field field, boolean isVariable, List<String> path) {
    this.path = path;
    this.field = field;
    this.isVariable = isVariable;
  }

  /// Reads the comparison that a filter has for the field.
  ///
  /// @param at the property, for errors
  /// @return [Condition#ALWAYS] if nothing was said
  /// @throws Problem if the field cannot be compared so
  public Condition read(JsonNode said, String at) {
    if (isNothing(said)) return Condition.ALWAYS;
    if (said.isObject()) return operators(said, at);
    if (!said.isArray()) return compare(Operator.EQUAL, said, at);
    if (field.type() != FieldType.TEXTS)
      throw SearchProblems.property(at, "a value, or operators such as $in", said);
    return all(said.valueStream().map(each -> compare(Operator.EQUAL, each, at)).toList());
  }

  /// Holds if there is a value.
  Condition present() {
    return comparison(Operator.EXISTS, List.of(true));
  }

  /// Clients send an empty array for what was not set.
  static boolean isNothing(JsonNode said) {
    return said.isNull() || (said.isArray() && said.isEmpty());
  }

  private Condition operators(JsonNode said, String at) {
    List<Condition> conditions = new ArrayList<>();
    for (var each : said.properties()) {
      Operator operator = OPERATORS.get(each.getKey());
      if (operator == null || !fits(operator)) {
        throw SearchProblems.because(
            at + "." + each.getKey(), "expected one of the operators " + fitting());
      }
      JsonNode value = each.getValue();
      if (isNothing(value)) continue;
      conditions.add(compare(operator, value, at + "." + each.getKey()));
    }
    return all(conditions);
  }

  private static Condition all(List<Condition> conditions) {
    return conditions.size() == 1 ? conditions.getFirst() : new Condition.All(conditions);
  }

  private boolean fits(Operator operator) {
    return switch (operator) {
      case EQUAL, NOT_EQUAL, EXISTS, IN, NOT_IN -> true;
      case LIKE, CONTAINS_IGNORING_CASE, CONTAINS_WORDS, IN_IGNORING_CASE ->
          switch (field.type()) {
            case TEXT, TEXTS, CHOICE -> true;
            default -> isVariable || (operator == Operator.LIKE && isBatchKey());
          };
      case GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL ->
          isVariable || ValueReader.isOrdered(field);
    };
  }

  /// Camunda's clients compare the key of a batch operation as a text.
  private boolean isBatchKey() {
    return field.name().equals("batchOperationKey");
  }

  private String fitting() {
    return OPERATORS.entrySet().stream()
        .filter(each -> fits(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.joining(", "));
  }

  private Condition compare(Operator operator, JsonNode value, String at) {
    return switch (operator) {
      case EXISTS -> comparison(operator, List.of(ValueReader.flag(value, at)));
      case LIKE -> like(ValueReader.text(value, "a pattern such as order*", at));
      case CONTAINS_IGNORING_CASE -> comparison(operator, List.of(part(value, at)));
      case CONTAINS_WORDS -> comparison(operator, List.of(words(value, at)));
      case IN, NOT_IN, IN_IGNORING_CASE -> {
        if (!value.isArray()) throw SearchProblems.property(at, "an array of values", value);
        var values = new ArrayList<Object>();
        // The name of a choice may have any case.
        boolean isPlain = operator.ignoresCase() && !isVariable;
        for (JsonNode each : value)
          values.addAll(
              isPlain ? List.of(ValueReader.text(each, "a string", at)) : values(each, at));
        yield comparison(operator, values);
      }
      case EQUAL, NOT_EQUAL -> {
        List<Object> values = values(value, at);
        if (values.size() == 1) yield comparison(operator, values);
        Operator several = operator == Operator.EQUAL ? Operator.IN : Operator.NOT_IN;
        yield comparison(several, values);
      }
      default -> comparison(operator, List.of(bound(value, at)));
    };
  }

  private Condition comparison(Operator operator, List<Object> values) {
    var compare = new Condition.Compare(field, operator, values);
    boolean isOfJson = isVariable && (operator.isOfOrder() || !path.isEmpty());
    return isOfJson ? new Condition.Member(compare, path) : compare;
  }

  /// A part of a text. In the value of a variable, it has the escapes of JSON.
  private String part(JsonNode value, String at) {
    String text = ValueReader.text(value, "a string", at);
    if (text.length() > MOST_PART_CHARS)
      throw SearchProblems.because(
          at,
          "expected at most %d characters, but there are %d"
              .formatted(MOST_PART_CHARS, text.length()));
    return isVariable ? JsonMembers.content(new String(Json.quote(text), UTF_8)) : text;
  }

  private String words(JsonNode value, String at) {
    String text = ValueReader.text(value, "a string", at);
    int count = Words.of(text).size();
    if (count > MOST_WORDS)
      throw SearchProblems.because(
          at, "expected at most %d words, but there are %d".formatted(MOST_WORDS, count));
    // JSON would escape a tab or a line break between the words.
    return part(isVariable ? TextNode.valueOf(text.replaceAll("\\s", " ")) : value, at);
  }

  private Object bound(JsonNode value, String at) {
    if (!isVariable) return ValueReader.read(field, value, at);
    String bound = VariableTexts.bound(given(value, at));
    if (!JsonMembers.isNumber(bound) && !JsonMembers.isText(bound))
      throw SearchProblems.property(at, "a number or a string", value);
    return bound;
  }

  /// What one given value may stand for.
  private List<Object> values(JsonNode value, String at) {
    if (isBatchKey() && value.isTextual()) return List.of(keyOrNone(value.textValue()));
    if (!isVariable) return List.of(ValueReader.read(field, value, at));
    return VariableTexts.of(given(value, at));
  }

  private static long keyOrNone(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      return UNUSED_KEY;
    }
  }

  private static String given(JsonNode value, String at) {
    boolean isJson = value.isNumber() || value.isBoolean();
    return isJson ? value.toString() : ValueReader.text(value, "the value as JSON text", at);
  }

  private Condition like(String pattern) {
    if (!isVariable) return Condition.compare(field, Operator.LIKE, pattern);
    return new Condition.Any(
        Arrays.stream(VariableTexts.patternsOf(pattern))
            .map(each -> comparison(Operator.LIKE, List.of(each)))
            .toList());
  }
}
