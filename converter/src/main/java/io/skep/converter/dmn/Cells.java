package io.skep.converter.dmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.report.Report;
import io.skep.converter.report.Translations;
import io.skep.converter.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The expressions of a DMN file. Until Camunda 7.12 all but input entries were JUEL by default,
/// and FEEL since; a file does not tell which. So text without a language is translated only if it
/// has something that FEEL lacks.
final class Cells {
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern ONLY_JUEL =
      Pattern.compile(
          "[$#]\\{|==|&&|\\|\\||!(?!=)|%|'|\\?.*:|\\.\\w+\\(|\\[0]|\\b(empty|not|eq|ne|lt|gt|le|ge|div|mod) +\\w");
  private static final Pattern TOKEN =
      Pattern.compile(STRING + "|`[^`]*+`|\\.?[\\p{L}_][\\p{L}\\p{N}_]*+\\(?");
  private static final Feel INPUT = Feel.any("?");

  private final String defaultLanguage;
  private final Report report;
  private final Translations translations;

  /// By the id of a decision: where a decision that requires it finds each of its outputs.
  private final Map<String, Map<String, Feel>> outputs = new HashMap<>();

  Cells(Element definitions, Report report) {
    this.report = report;
    translations = new Translations(report);
    defaultLanguage = languageOf(definitions.get("expressionLanguage"));
    Map<String, ResultShape> shapes = ResultShape.of(definitions);
    for (Element decision : definitions.children("decision")) {
      ResultShape shape = shapes.get(decision.id());
      if (shape == null || decision.id().isEmpty()) continue;
      Element variable = decision.child("variable");
      String result = Feel.name(variable == null ? decision.id() : variable.get("name"));
      var paths = new HashMap<String, Feel>();
      for (String output : shape.outputs())
        if (!output.isEmpty())
          paths.put(
              output,
              Feel.any(shape.outputs().size() == 1 ? result : result + "." + Feel.name(output)));
      outputs.put(decision.id(), paths);
    }
  }

  void convertTable(Element table) {
    List<Element> inputs = table.children("input");
    for (int column = 0; column < inputs.size(); column++) {
      Element input = inputs.get(column);
      String named = DmnConversion.take(input, "inputVariable");
      String variable = named.isEmpty() ? "cellInput" : named;
      for (Element expression : input.children("inputExpression")) convertInput(expression, named);
      for (Element rule : table.children("rule")) {
        List<Element> entries = rule.children("inputEntry");
        if (column < entries.size()) convertTest(entries.get(column), variable);
      }
    }
    for (Element rule : table.children("rule"))
      rule.children("outputEntry").forEach(this::convertValue);
    Columns.convert(table, report);
  }

  /// Converts an input expression, an output entry or a literal expression.
  void convertValue(Element expression) {
    String language = takeLanguage(expression);
    Element text = expression.child("text");
    if (text == null || text.text().isEmpty()) return;
    String source = text.text();
    if (language.equals("juel") || (language.isEmpty() && looksLikeJuel(source)))
      text.setText(
          translations
              .translate(expression, source, () -> parse(source), required(expression))
              .feel()
              .text());
    else if (!language.isEmpty() && !language.equals("feel"))
      text.setText(script(expression, language, source));
    else if (!required(expression).isEmpty())
      text.setText(replaceNames(source, required(expression)));
  }

  private void convertInput(Element expression, String inputVariable) {
    convertValue(expression);
    Element text = expression.child("text");
    if (text == null) text = expression.add("text");
    if (text.text().isEmpty()) {
      // Tables that test other variables in their entries need no input.
      text.setText("null");
      expression.take("typeRef");
      if (inputVariable.isEmpty()) return;
      report.review(
          expression,
          "The input has no expression, so its value is null; '%s' only named it for the entries."
              .formatted(inputVariable),
          "If the variable of that name is meant, write it as the expression.");
    }
  }

  private void convertTest(Element entry, String variable) {
    String language = takeLanguage(entry);
    Element text = entry.child("text");
    if (text == null || text.text().isEmpty() || text.text().equals("-")) return;
    String source = text.text();
    var names = required(entry);
    names.put(variable, INPUT);
    if (language.equals("juel")) {
      var translation = translations.translate(entry, source, () -> parse(source), names);
      // Without a ? the value would be compared with the input.
      String test = translation.feel().text();
      if (!translation.variables().contains(variable))
        test = "? = ? and " + translation.feel().within(Feel.Binding.AND);
      text.setText(test);
    } else if (!language.isEmpty() && !language.equals("feel")) {
      text.setText(script(entry, language, source));
    } else {
      // The FEEL of Camunda 7.12 and before took single quotes.
      String quoted = source.contains("\"") ? source : source.replaceAll("'([^']*)'", "\"$1\"");
      String test = replaceNames(quoted, names);
      if (!test.equals(source)) text.setText(test);
    }
  }

  /// Camunda 7 gives a decision the outputs of those that it requires as variables. Here it gets
  /// their results, under the names of their variables or else their ids.
  private Map<String, Feel> required(Element expression) {
    var names = new HashMap<String, Feel>();
    Element decision = expression;
    while (decision != null && !decision.is("decision")) decision = decision.parent();
    if (decision == null) return names;
    for (Element requirement : decision.children("informationRequirement")) {
      for (Element reference : requirement.children("requiredDecision")) {
        String id = reference.get("href").substring(reference.get("href").indexOf('#') + 1);
        names.putAll(outputs.getOrDefault(id, Map.of()));
      }
    }
    return names;
  }

  /// Replaces whole names in FEEL, outside of its strings.
  private static String replaceNames(String feel, Map<String, Feel> names) {
    return TOKEN
        .matcher(feel)
        .replaceAll(
            token -> {
              Feel replacement = names.get(token.group());
              return Matcher.quoteReplacement(
                  replacement == null ? token.group() : replacement.within(Feel.Binding.ATOM));
            });
  }

  private String script(Element at, String language, String source) {
    return translations.failing(at, source, "it is a script in " + language).feel().text();
  }

  private static boolean looksLikeJuel(String source) {
    if (!ONLY_JUEL.matcher(STRING.matcher(source).replaceAll("\"\"")).find()) return false;
    try {
      parse(source);
      return true;
    } catch (UntranslatableException _) {
      return false;
    }
  }

  private static Juel parse(String source) {
    boolean hasBraces = source.startsWith("${") || source.startsWith("#{");
    return hasBraces ? JuelParser.parse(source) : JuelParser.parseBare(source);
  }

  /// Empty if neither it nor the file names one.
  private String takeLanguage(Element expression) {
    String own = languageOf(expression.take("expressionLanguage"));
    return own.isEmpty() && !defaultLanguage.equals("feel") ? defaultLanguage : own;
  }

  private static String languageOf(String name) {
    String lower = name.strip().toLowerCase(Locale.ROOT);
    return lower.contains("feel") ? "feel" : lower;
  }
}
