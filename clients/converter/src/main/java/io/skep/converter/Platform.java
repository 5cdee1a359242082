package io.skep.converter;

import io.skep.converter.xml.Element;

/// The mark by which the Modeler, a deployment and the converter know a file for Camunda 8.
public final class Platform {
  public static final String NAME = "Camunda Cloud";

  /// The first with all that a conversion may write: business ids, priorities, headers of
  /// listeners.
  public static final String VERSION = "8.10.0";

  private static final String MODELER = "http://camunda.org/schema/modeler/1.0";
  private static final String ATTRIBUTE = "executionPlatform";

  private Platform() {}

  /// The platform that a BPMN or DMN file names; empty if it names none.
  public static String of(Element definitions) {
    for (var attribute : definitions.attributes())
      if (attribute.name().equals(ATTRIBUTE)) return attribute.value();
    return "";
  }

  /// Marks a BPMN or DMN file as one for Camunda 8.
  public static void stamp(Element definitions) {
    // Operaton's modeler has a namespace of its own.
    for (var attribute : definitions.attributes()) {
      if (!attribute.name().startsWith(ATTRIBUTE) || attribute.namespace().equals(MODELER))
        continue;
      definitions.take(attribute.namespace(), attribute.name());
      definitions.undeclare(attribute.namespace());
    }
    definitions.set(MODELER, "modeler", ATTRIBUTE, NAME);
    definitions.set(MODELER, "modeler", ATTRIBUTE + "Version", VERSION);
  }
}
