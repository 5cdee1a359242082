package io.skep.adapter.bpmn.description;

import static io.skep.adapter.bpmn.description.XmlStreams.attribute;

import io.skep.domain.expression.ModelDescription.Box;
import io.skep.domain.expression.ModelDescription.Figure;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLStreamReader;

/// Collects the layout (BPMN DI) of a file for [DescriptionScan].
final class LayoutCollector {
  private final List<List<Figure>> planes = new ArrayList<>();
  private boolean isUnreadable;

  void start(OpenTag tag, XMLStreamReader xml) {
    if (tag.type.equals("BPMNPlane")) planes.add(new ArrayList<>());
    if (planes.isEmpty()) return;
    List<Figure> plane = planes.getLast();
    if (tag.type.equals("BPMNShape") || tag.type.equals("BPMNEdge")) {
      boolean isExpanded = attribute(xml, "isExpanded").equals("true");
      plane.add(
          new Figure(attribute(xml, "bpmnElement"), isExpanded, new ArrayList<>(), null, null));
    }
    if (plane.isEmpty()) return;
    if (tag.type.equals("waypoint")) plane.getLast().waypoints().add(box(xml));
    if (tag.type.equals("Bounds"))
      plane.set(plane.size() - 1, withBounds(plane.getLast(), tag.parent.type, box(xml)));
  }

  private static Figure withBounds(Figure figure, String parentType, Box box) {
    return new Figure(
        figure.id(),
        figure.isExpanded(),
        figure.waypoints(),
        parentType.equals("BPMNShape") ? box : figure.bounds(),
        parentType.equals("BPMNLabel") ? box : figure.labelBounds());
  }

  private Box box(XMLStreamReader xml) {
    return new Box(number(xml, "x"), number(xml, "y"), number(xml, "width"), number(xml, "height"));
  }

  private double number(XMLStreamReader xml, String name) {
    String text = attribute(xml, name);
    try {
      return text.isEmpty() ? 0 : Double.parseDouble(text);
    } catch (NumberFormatException _) {
      isUnreadable = true;
      return 0;
    }
  }

  List<List<Figure>> result() {
    return isUnreadable ? List.of() : planes;
  }
}
