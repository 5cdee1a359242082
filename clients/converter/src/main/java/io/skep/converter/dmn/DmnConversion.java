package io.skep.converter.dmn;

import io.skep.converter.ConversionOptions;
import io.skep.converter.Platform;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import io.skep.converter.xml.UnreadableException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Converts one DMN file in place, to DMN 1.3 with FEEL.
public final class DmnConversion {
  static final List<String> SOURCES =
      List.of("http://operaton.org/schema/1.0/dmn", "http://camunda.org/schema/1.0/dmn");

  private static final String ZEEBE = "http://camunda.org/schema/zeebe/1.0";

  private final Element definitions;
  private final Report report;

  /// @throws UnreadableException if the element is not the root of a DMN file
  public DmnConversion(Element definitions, Report report) throws UnreadableException {
    if (!definitions.is("definitions") || !definitions.namespace().contains("omg.org/spec/DMN/"))
      throw new UnreadableException(
          definitions.line(),
          "Expected the definitions of DMN, but found '%s' of the namespace '%s'"
              .formatted(definitions.name(), definitions.namespace()));
    this.definitions = definitions;
    this.report = report;
  }

  /// Converts the file, and returns whether it changed.
  public boolean convert(ConversionOptions options) {
    if (Platform.of(definitions).equals(Platform.NAME)) return false;
    var columns = new Columns(report);
    var cells = new Cells(definitions, columns, options.starter(), report);
    for (Element element : definitions.tree()) {
      if (!element.namespace().equals(definitions.namespace())) continue;
      switch (element.name()) {
        case "decision" -> convertDecision(element);
        case "decisionTable" -> cells.convertTable(element);
        case "literalExpression" -> cells.convertLiteral(element);
        default -> {}
      }
    }
    definitions.tree().forEach(DmnConversion::convertType);
    if (definitions.id().isEmpty()) definitions.set("id", "definitions");
    definitions.take("expressionLanguage");
    take(definitions, "diagramRelationId");
    Versions.upgrade(definitions);
    SOURCES.forEach(definitions::undeclare);
    Platform.stamp(definitions);
    return true;
  }

  /// An attribute of Camunda 7; empty if there is none.
  static String take(Element element, String attribute) {
    String found = "";
    for (String namespace : SOURCES) {
      String value = element.take(namespace, attribute).strip();
      if (found.isEmpty()) found = value;
    }
    return found;
  }

  private void convertDecision(Element decision) {
    String tag = take(decision, "versionTag");
    if (!tag.isEmpty()) {
      Element extensions = decision.child("extensionElements");
      if (extensions == null)
        extensions = decision.add("extensionElements").moveBehind(Set.of("description"));
      extensions.add(ZEEBE, "zeebe", "versionTag").set("value", tag);
    }
    if (!take(decision, "historyTimeToLive").isEmpty()) {
      report.reviewOnce(
          decision,
          "historyTimeToLive is removed: the history has one retention period for all decisions.",
          "Set it in the broker's configuration.");
    }
    if (decision.get("name").isEmpty()) decision.set("name", decision.id());
  }

  private static void convertType(Element element) {
    String type = element.get("typeRef");
    switch (type.toLowerCase(Locale.ROOT).replaceFirst("^feel:", "")) {
      case "integer", "long", "double", "number" -> element.set("typeRef", "number");
      case "string" -> element.set("typeRef", "string");
      case "boolean" -> element.set("typeRef", "boolean");
      default -> {}
    }
  }
}
