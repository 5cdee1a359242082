package io.skep.converter.bpmn;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Code that ran in the engine, as the job of a worker.
///
/// @param description what it was, for findings
/// @param headers what the worker needs to know
record Implementation(String jobType, String description, Map<String, String> headers) {

  /// That of a task or a listener; null if it has neither a class nor an expression.
  ///
  /// @param attributes gives the value of an attribute, or an empty text
  /// @param fallback the job type for an expression that names no bean
  static @Nullable Implementation of(UnaryOperator<String> attributes, String fallback) {
    Implementation found = null;
    for (String kind : List.of("expression", "delegateExpression", "class")) {
      String value = attributes.apply(kind).strip();
      if (value.isEmpty()) continue;
      String type = kind.equals("class") ? value : beanOf(value, fallback);
      var headers = new LinkedHashMap<>(Map.of(kind, value));
      found = new Implementation(type, "The " + kind + " " + Report.quote(value), headers);
    }
    return found;
  }

  static Implementation script(String language, String source, String resource) {
    var headers = new LinkedHashMap<String, String>();
    headers.put("language", language);
    headers.put(resource.isEmpty() ? "script" : "resource", resource.isEmpty() ? source : resource);
    return new Implementation("script", "The script in " + language, headers);
  }

  /// The text or the expression of an injected field.
  static String valueOf(Element field) {
    for (Element value : field.children()) return value.text();
    return field.get("stringValue") + field.get("expression");
  }

  static boolean isExpression(Element field) {
    boolean isGiven = !field.get("expression").isEmpty() || field.child("expression") != null;
    return isGiven && JuelParser.hasExpression(valueOf(field));
  }

  /// Adds its headers to `zeebe:taskHeaders`.
  void writeHeaders(Element taskHeaders, String keyPrefix) {
    headers.forEach((key, value) -> addHeader(taskHeaders, keyPrefix + key, value));
  }

  /// The first with a key counts, and one without a value is left out: both would be refused.
  static void addHeader(Element taskHeaders, String key, String value) {
    boolean isTaken = taskHeaders.children().stream().anyMatch(each -> each.get("key").equals(key));
    if (!isTaken && !key.isBlank() && !value.isEmpty())
      taskHeaders.add("header").set("key", key).set("value", value);
  }

  /// Whether it is a class, an expression or a script, which the Spring Boot starter can run.
  boolean isApplicationCode() {
    return !headers.isEmpty();
  }

  /// Adds the header from which the starter injects fields. It evaluates their expressions itself.
  void listFields(List<Element> fields) {
    ArrayNode list = JsonNodeFactory.instance.arrayNode();
    for (Element field : fields)
      list.addObject()
          .put("name", field.get("name"))
          .put(isExpression(field) ? "expression" : "string", valueOf(field));
    headers.put("fields", list.toString());
  }

  void report(Report report, Element at, boolean isForStarter) {
    if (isForStarter && isApplicationCode()) {
      report.note(
          at,
          "%s is now a job of the type '%s', which the starter runs."
              .formatted(description, jobType),
          "Nothing.");
      return;
    }
    report.handwork(
        at,
        "%s ran in the engine, and is now a job of the type '%s'.".formatted(description, jobType),
        isApplicationCode()
            ? "Run the application with Skep's Spring Boot starter, or move the code into a worker."
            : "Move the code into a worker for that type.");
  }

  private static String beanOf(String expression, String fallback) {
    try {
      String path = path(JuelParser.parse(expression));
      return path.isEmpty() || path.matches("(execution|task)\\b.*") ? fallback : path;
    } catch (UntranslatableException _) {
      return fallback;
    }
  }

  /// `bean` or `bean.method`; empty for all else.
  private static String path(Juel expression) {
    return switch (expression) {
      case Juel.Name(String name) -> name;
      case Juel.Member(Juel target, Juel.Text(String name)) -> extended(target, name);
      case Juel.Method(Juel target, String name, _) -> extended(target, name);
      default -> "";
    };
  }

  private static String extended(Juel target, String name) {
    String path = path(target);
    return path.isEmpty() ? "" : path + "." + name;
  }
}
