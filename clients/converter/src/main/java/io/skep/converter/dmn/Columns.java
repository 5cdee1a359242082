package io.skep.converter.dmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Camunda 7 makes a value fit the type of its column, and FEEL does not: the text "5" would match
/// no rule for numbers, without a word. Runs after the expressions of a table are FEEL.
final class Columns {
  private static final Pattern PATH =
      Pattern.compile("(?!(true|false|null)$)(juel\\()?[\\p{L}_][\\p{L}\\p{N}_.\\[\\]]*+\\)?");
  private static final Pattern SPELLED_VALUE = Pattern.compile("\"(-?\\d+(\\.\\d+)?|true|false)\"");
  private static final Pattern LOCAL_TIME =
      Pattern.compile("\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\"");

  private final Report report;

  Columns(Report report) {
    this.report = report;
  }

  void convertOutputs(Element table) {
    List<Element> outputs = table.children("output");
    boolean isList = outputs.size() == 1 && ResultShape.MANY.contains(table.get("hitPolicy"));
    for (int column = 0; column < outputs.size(); column++) {
      Element output = outputs.get(column);
      for (Element entry : cells(table, "outputEntry", column)) {
        if (isList && textOf(entry).text().isEmpty())
          report.review(
              entry,
              "The rule has no output, and now adds null to the results.",
              "Give it a value, or remove it.");
        convertOutput(textOf(entry), typeOf(output));
      }
      if (!typeOf(output).equals("date")) continue;
      output.set("typeRef", "dateTime");
      report.review(
          output,
          "Dates in this column are now strings without an offset, which timers and due dates do not accept.",
          "Append an offset such as Z to them where the process needs one.");
    }
  }

  /// Gives the value of a decision's literal expression the type of its variable.
  void convertLiteral(Element expression) {
    Element decision = expression.parent();
    Element variable =
        decision != null && decision.is("decision") ? decision.child("variable") : null;
    if (variable == null) return;
    convertOutput(textOf(expression), typeOf(variable));
    // The engine would take this type for a date without a time, and refuse every valid value.
    if (typeOf(variable).equals("date")) variable.take("typeRef");
  }

  private static String typeOf(Element element) {
    return element.get("typeRef").toLowerCase(Locale.ROOT);
  }

  /// @param isWritten false if the original has no expression, so that Camunda 7 checks nothing
  void convertInput(Element expression, List<Element> entries, boolean isWritten) {
    Element text = textOf(expression);
    String type = typeOf(expression);
    boolean isChecked = isWritten && check(text, type, true);
    if (type.equals("date")) {
      expression.set("typeRef", "dateTime");
      if (!isChecked)
        text.setText("date and time(substring(string(%s), 1, 19))".formatted(text.text()));
      report.review(
          expression,
          "Dates are now ISO 8601 strings. This one is compared by its local time, without its offset.",
          "Check that it is written in the time zone of the entries.");
    } else if (isWritten && type.equals("string") && isFeelPath(text.text())) {
      // Camunda 7 gets a whole number from FEEL as a Long, so 10.0 becomes "10".
      if (entries.stream().anyMatch(Columns::spellsValue))
        text.setText(
            "string(if # instance of number and # = floor(#) then floor(#) else #)"
                .replace("#", text.text()));
    } else if (!isChecked
        && (!type.equals("string") || entries.stream().anyMatch(Columns::spellsValue))) {
      fit(text, type);
    }
  }

  /// Adds the check of a type, and returns false if none is needed.
  private boolean check(Element text, String type, boolean converts) {
    String feel = text.text();
    if (!TypeChecks.exist(type) || TypeChecks.alwaysFits(feel, type)) return false;
    text.setText(TypeChecks.around(feel, type, PATH.matcher(feel).matches(), converts));
    return true;
  }

  private static boolean isFeelPath(String feel) {
    return PATH.matcher(feel).matches() && !feel.startsWith("juel(");
  }

  private static boolean spellsValue(Element entry) {
    return entry.children("text").stream()
        .anyMatch(text -> SPELLED_VALUE.matcher(text.text()).find());
  }

  private void convertOutput(Element text, String type) {
    String value = text.text();
    boolean isDate = type.equals("date");
    boolean isLocalTime = isDate && LOCAL_TIME.matcher(value).matches();
    // A date keeps its offset.
    if (!value.isEmpty() && !isLocalTime && check(text, type, !isDate)) return;
    boolean isSpelled = SPELLED_VALUE.matcher(value).matches();
    if (value.isEmpty()) text.setText("null");
    else if (isSpelled && type.matches("integer|long|double|boolean"))
      text.setText(value.replace("\"", ""));
    else if (type.equals("string") && value.matches("-?\\d+|true|false"))
      text.setText(Feel.quote(value));
    else if (isLocalTime) text.setText("date and time(" + value + ")");
    else fit(text, type);
  }

  /// Only a variable's type is open; what is computed has that of its operator.
  private static void fit(Element text, String type) {
    if (!PATH.matcher(text.text()).matches()) return;
    String form =
        switch (type) {
          case "integer", "long", "double" -> "number(string(#))";
          case "boolean" -> "if # instance of string then # = \"true\" else #";
          case "string" -> "string(#)";
          default -> "#";
        };
    if (!form.equals("#")) text.setText(form.replace("#", text.text()));
  }

  static List<Element> cells(Element table, String kind, int column) {
    return table.children("rule").stream()
        .flatMap(rule -> rule.children(kind).stream().skip(column).limit(1))
        .toList();
  }

  static Element textOf(Element expression) {
    Element text = expression.child("text");
    return text == null ? expression.add("text") : text;
  }
}
