package io.skep.converter.dmn;

import io.skep.converter.xml.Element;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Raises DMN 1.1 and 1.2 to 1.3, which the Modeler edits. DMN 1.1 has no diagram of its own: the
/// Modeler kept it in extension elements.
final class Versions {
  private static final String MODEL = "https://www.omg.org/spec/DMN/20191111/MODEL/";
  private static final String DMNDI = "https://www.omg.org/spec/DMN/20191111/DMNDI/";
  private static final String DC = "http://www.omg.org/spec/DMN/20180521/DC/";
  private static final String DI = "http://www.omg.org/spec/DMN/20180521/DI/";
  private static final String BIODI = "http://bpmn.io/schema/dmn/biodi/1.0";

  private final Element definitions;
  private final Set<String> ids = new HashSet<>();
  private @Nullable Element diagram;

  private Versions(Element definitions) {
    this.definitions = definitions;
    for (Element each : definitions.tree()) ids.add(each.id());
  }

  static void upgrade(Element definitions) {
    String former = definitions.namespace();
    if (!former.contains("/20151101/") && !former.contains("/20180521/")) return;
    definitions.replaceNamespace(former, MODEL);
    definitions.replaceNamespace("http://www.omg.org/spec/DMN/20180521/DMNDI/", DMNDI);
    var versions = new Versions(definitions);
    definitions.children().forEach(versions::moveDrawing);
    definitions.undeclare(BIODI);
  }

  private void moveDrawing(Element element) {
    Element extensions = element.child("extensionElements");
    if (extensions == null) return;
    for (Element drawing : extensions.children()) {
      if (!drawing.namespace().equals(BIODI)) continue;
      drawing.remove();
      if (drawing.is("bounds")) {
        copy(drawing, draw("DMNShape", element).add(DC, "dc", "Bounds"));
        continue;
      }
      Element connection =
          element.is("association") ? element : requirement(element, drawing.get("source"));
      if (connection == null) continue;
      Element edge = draw("DMNEdge", connection);
      for (Element point : drawing.children()) copy(point, edge.add(DI, "di", "waypoint"));
    }
    if (extensions.isEmpty()) extensions.remove();
  }

  private static @Nullable Element requirement(Element element, String source) {
    for (Element each : element.tree())
      if (each.get("href").equals("#" + source)) return each.parent();
    return null;
  }

  private Element draw(String kind, Element of) {
    if (diagram == null) diagram = definitions.add(DMNDI, "dmndi", "DMNDI").add("DMNDiagram");
    for (int i = ids.size(); of.id().isEmpty(); i++)
      if (ids.add("Requirement_" + i)) of.set("id", "Requirement_" + i);
    return diagram.add(kind).set("dmnElementRef", of.id());
  }

  private static void copy(Element from, Element to) {
    for (var attribute : from.attributes()) to.set(attribute.name(), attribute.value());
  }
}
