package io.skep.cli.argument;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds unquoted values in a [VariableTerm] that were probably not meant as literal text.
///
/// A misread value matches nothing with `=`, but everything with `!=` and an arbitrary part with
/// `<` or `>`. So the rules are stricter for those operators.
final class UnquotedValues {
  private static final Set<String> ANY = Set.of("=", "!=", ">", ">=", "<", "<=");
  private static final Set<String> WIDE = Set.of("!=", ">", ">=", "<", "<=");
  private static final Set<String> ORDER = Set.of(">", ">=", "<", "<=");
  private static final Set<String> UNEQUAL = Set.of("!=");
  private static final String ONE_CONDITION = "one --where per condition, with one value each";
  private static final String DATE =
      "a date or a time as it is stored, such as 2026-03-01 or 2026-03-01T12:00";

  private record Rule(Set<String> operators, Pattern suspect, String expected) {
    Rule(Set<String> operators, String suspect, String expected) {
      this(operators, Pattern.compile(suspect, Pattern.CASE_INSENSITIVE), expected);
    }
  }

  private static final List<Rule> RULES =
      List.of(
          new Rule(
              ANY,
              "[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]",
              "a value without line breaks or invisible characters"),
          new Rule(
              ANY,
              "^[-+]?[1-9]\\d{0,2}([,'’_\\p{Z}]\\d{3})+(\\.\\d+)?$|^[-+]?[\\d.]+,\\d+$",
              "a number without separators and with a decimal point, such as 1000 or 2.5"),
          new Rule(
              ANY,
              "[\"“”„«»＂「」]|(^|\\p{Z})['`´‘’‚‹›]|['`´‘’‚‹›]$",
              "straight double quotes around the whole value, or no quotes"),
          new Rule(ANY, "^[=!~]", "one of the operators = != > >= < <="),
          new Rule(
              ANY,
              "[\\p{Z})](and|or|xor)([\\p{Z}(]|$)|^(and|or)\\p{Z}|[,;|，；<>≠≤≥]|!=|&&|&\\p{Z}|\\p{Z}&",
              ONE_CONDITION),
          new Rule(ANY, "^(?![a-z][a-z\\d+.-]*://\\P{Z}*$)(?=.*=[^=]).*[\\p{Z}&+]", ONE_CONDITION),
          new Rule(WIDE, "^(?![a-z][a-z\\d+.-]*://).*=[^=]", ONE_CONDITION),
          new Rule(
              ANY,
              "^\\([^()]*\\)$|^[^(]*\\)|\\([^)]*$",
              "a value without enclosing or unbalanced parentheses"),
          new Rule(
              WIDE,
              "^\\$[{(a-z_]|^%\\w+%$|^\\\\",
              "a value, not a placeholder or an escape that the shell has left as it is"),
          new Rule(UNEQUAL, "^(true|false|null)$", "true, false or null in lower case"),
          new Rule(
              UNEQUAL,
              "^([+−]\\d+(\\.\\d+)?|-?\\.\\d+|-?\\d+\\.|[1-9]\\d{0,2}(\\.\\d{3}){2})$",
              "a number such as 1000, -5 or 0.5"),
          new Rule(
              ORDER,
              "^(?!\\p{L}|\\d{4}-[\\dWQ]|\\d\\d:\\d\\d)",
              "a number such as 1000 or 2.5, a date such as 2026-03-01, or a word"),
          new Rule(
              WIDE,
              "\\p{Z}(but|except|without|nor|und|oder|eq|ne|gt|ge|lt|le)\\p{Z}|\\p{Z}(--[a-z]|#\\p{Z})",
              ONE_CONDITION),
          new Rule(WIDE, "^\\^|^/[^/]+/i?$|\\p{L}%$", "a value, not a pattern"),
          new Rule(
              WIDE,
              "^([$€£¥]|eur|usd|chf|gbp)\\p{Z}?-?\\d[\\d.]*$|^-?\\d[\\d.]*\\p{Z}?(([$€£¥]|eur|usd|chf|gbp)|[%k])$|^-?\\d[\\d.]*\\.\\.-?\\d[\\d.]*$",
              "one number without a unit, such as 1000 or 2.5"),
          new Rule(WIDE, "^(now|today|yesterday|tomorrow)($|[-+(\\p{Z}])", DATE),
          new Rule(
              ORDER,
              "^(last|next|this)\\p{Z}|^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\\.?\\p{Z}\\d|^pt?\\d+[ymwdhs]|\\(",
              DATE),
          new Rule(
              ORDER,
              "^(?=\\d{4}-)(?!\\d{4}-(Q[1-4]|W\\d\\d(-\\d)?|(0[1-9]|1[0-2])(-(0[1-9]|[12]\\d|3[01])(T\\d\\d\\P{Z}*)?)?)$)",
              DATE));

  private UnquotedValues() {}

  /// What was expected instead of a value that is no JSON; `null` if it is plainly a text.
  static @Nullable String objection(String operator, String value) {
    for (Rule rule : RULES)
      if (rule.operators().contains(operator) && rule.suspect().matcher(value).find())
        return rule.expected();
    return null;
  }
}
