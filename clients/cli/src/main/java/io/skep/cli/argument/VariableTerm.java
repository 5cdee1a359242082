package io.skep.cli.argument;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.api.Json;
import io.skep.cli.output.Problem;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads a condition on a variable, such as `amount>1000`.
///
/// The console has the same parser in `search/grammar.ts`. The tests of both check every result and
/// error message against `filter-corpus.jsonl`, so a change has to be made in both.
final class VariableTerm {
  private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
  private static final Pattern TERM =
      Pattern.compile("(" + QUOTED + "\\p{Z}*|[^=!<>~≠≤≥\"]*)([=!<>~≠≤≥]+)(.*)", Pattern.DOTALL);
  private static final Pattern QUOTED_TEXT =
      Pattern.compile("(\\*?)(" + QUOTED + ")(\\*?)", Pattern.DOTALL);
  private static final Pattern STRING_OR_SPACE =
      Pattern.compile("(" + QUOTED + ")|[ \\t\\r\\n]+", Pattern.DOTALL);
  private static final Pattern TOKEN =
      Pattern.compile(QUOTED + "|[\\[{]|[^\",\\[{]+", Pattern.DOTALL);
  private static final Pattern OUTER_SPACE =
      Pattern.compile("^[\\t-\\r\\p{Z}]+|[\\t-\\r\\p{Z}]+\\z");
  private static final Pattern SUSPECT_NAME =
      Pattern.compile(
          "[\\p{Cc}\\p{Cf}'`´‘’‚“”„«»,;&|*()\\[\\]{}]|(^|\\p{Z})(and|or|not|where)\\p{Z}|\\p{Z}(and|or|not|is|in)$|^\\$|^-?[\\d.]+$",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern PATH = Pattern.compile("[^.\\\\]+(\\.[^.\\\\]+)+");
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d{1,9})?");

  /// `1.500` is 1500 in much of Europe.
  private static final Pattern THOUSANDS = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d\\d0");

  private static final Map<String, String> ORDERS =
      Map.of(">", "$gt", ">=", "$gte", "<", "$lt", "<=", "$lte");
  private static final String QUOTE_IT = " If it is meant literally, put it in double quotes.";

  private final String term;

  private VariableTerm(String term) {
    this.term = term;
  }

  /// An entry of a filter's `variables`.
  ///
  /// @throws Problem.Misuse if the term is not understood, or could mean something else
  static ObjectNode parse(String term) {
    return new VariableTerm(term).read();
  }

  private ObjectNode read() {
    Matcher parts = TERM.matcher(trim(term));
    if (!parts.matches() || trim(parts.group(1)).isEmpty())
      throw refusal(
          "a variable as name=value, or with != > >= < <=",
          " In a shell, put single quotes around the whole condition.");
    String operator = parts.group(2).equals("==") ? "=" : parts.group(2);
    if (!operator.equals("=") && !operator.equals("!=") && !ORDERS.containsKey(operator))
      throw refusal("a variable as name=value, or with != > >= < <=", "");
    String name = name(trim(parts.group(1)));
    ObjectNode entry = Json.object();
    entry.put(PATH.matcher(name).matches() ? "path" : "name", name);
    return entry.set("value", comparison(operator, trim(parts.group(3))));
  }

  private String name(String typed) {
    String name = typed.startsWith("\"") ? unquote(typed) : typed;
    if (name.isEmpty() || (!typed.startsWith("\"") && SUSPECT_NAME.matcher(name).find()))
      throw refusal("the name of one variable before the operator", QUOTE_IT);
    return name;
  }

  private ObjectNode comparison(String operator, String value) {
    if (value.isEmpty()) throw refusal("a value after the operator, or \"\" for an empty text", "");
    if (value.equals("*") && !ORDERS.containsKey(operator))
      return Json.object().put("$exists", operator.equals("="));
    if (!operator.equals("=") && THOUSANDS.matcher(value).matches())
      throw refusal("a number that cannot be read as thousands, such as 1500 or 1.5", "");
    if (NUMBER.matcher(value).matches()) return literal(operator, value, true);
    if (value.matches("true|false|null")) return literal(operator, value, false);
    if (value.startsWith("{") || value.startsWith("[")) return container(operator, value);
    Matcher quoted = QUOTED_TEXT.matcher(value);
    if (quoted.matches()) {
      String text = unquote(quoted.group(2));
      if (quoted.group(2).equals(value)) return oneOf(operator, quote(text));
      return like(
          operator, quoted.group(1) + text.replaceAll("[\\\\?*]", "\\\\$0") + quoted.group(3));
    }
    String expected = UnquotedValues.objection(operator, value);
    if (expected != null) throw refusal(expected, QUOTE_IT);
    return value.contains("*")
        ? like(operator, value.replaceAll("[\\\\?]", "\\\\$0"))
        : oneOf(operator, quote(value));
  }

  /// `8001` may mean the number or the text.
  private ObjectNode literal(String operator, String value, boolean hasOrder) {
    if (!hasOrder) requireEquality(operator);
    return oneOf(operator, value, quote(value));
  }

  private ObjectNode container(String operator, String value) {
    requireEquality(operator);
    try {
      JsonText.parse(value);
    } catch (JsonText.Broken _) {
      throw refusal("a list or an object in valid JSON", QUOTE_IT);
    }
    String json = STRING_OR_SPACE.matcher(value).replaceAll("$1");
    if (operator.equals("=") || !json.startsWith("[")) return oneOf(operator, json);
    // `state!=["paid","open"]` may mean the list or each of its items, so both are excluded.
    return oneOf(
        operator, Stream.concat(Stream.of(json), scalarItems(json)).toArray(String[]::new));
  }

  /// The items of a compact JSON list as they were typed; none if it holds a list or an object.
  private static Stream<String> scalarItems(String list) {
    List<String> tokens =
        TOKEN.matcher(list).region(1, list.length() - 1).results().map(MatchResult::group).toList();
    boolean isNested = tokens.contains("[") || tokens.contains("{");
    return isNested ? Stream.empty() : tokens.stream();
  }

  private void requireEquality(String operator) {
    if (ORDERS.containsKey(operator)) throw refusal("a number or a text after " + operator, "");
  }

  private ObjectNode like(String operator, String pattern) {
    if (!operator.equals("=")) throw refusal("a value without * after " + operator, QUOTE_IT);
    return Json.object().put("$like", pattern);
  }

  /// @param meanings JSON texts; an order takes the first
  private static ObjectNode oneOf(String operator, String... meanings) {
    ObjectNode condition = Json.object();
    String order = ORDERS.get(operator);
    if (order != null) return condition.put(order, meanings[0]);
    ArrayNode values = condition.putArray(operator.equals("=") ? "$in" : "$notIn");
    for (String meaning : meanings) values.add(meaning);
    return condition;
  }

  private String unquote(String quoted) {
    try {
      return JsonText.parse(quoted).asText();
    } catch (JsonText.Broken _) {
      throw refusal("a quoted text as in JSON, with \\\\ for a backslash", "");
    }
  }

  private static String quote(String text) {
    return TextNode.valueOf(text).toString();
  }

  private static String trim(String text) {
    return OUTER_SPACE.matcher(text).replaceAll("");
  }

  private Problem refusal(String expected, String advice) {
    return new Problem.Misuse(
        "Cannot read '%2$s'. Use %1$s.%3$s".formatted(expected, term, advice));
  }
}
