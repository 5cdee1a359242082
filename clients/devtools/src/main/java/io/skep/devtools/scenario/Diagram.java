package io.skep.devtools.scenario;

import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// The labels and the layout (BPMN DI) of a BPMN file, which the engine's model does not keep.
final class Diagram {

  /// An element of the file.
  static final class Part {
    final String tag;
    String label;

    /// Of an event, such as `timer`; otherwise empty.
    String trigger = "";

    private Part(String tag, String label) {
      this.tag = tag;
      this.label = label;
    }
  }

  record Box(double x, double y, double width, double height) {}

  /// A shape or an edge.
  static final class Figure {
    final String id;
    final boolean isExpanded;

    /// Of an edge; they have no size.
    final List<Box> waypoints = new ArrayList<>();

    @Nullable Box bounds;
    @Nullable Box labelBounds;

    private Figure(String id, boolean isExpanded) {
      this.id = id;
      this.isExpanded = isExpanded;
    }
  }

  private static final String EVENT_DEFINITION = "EventDefinition";
  private static final Part UNKNOWN = new Part("", "");

  private final Map<String, Part> parts = new HashMap<>();
  private final List<List<Figure>> planes = new ArrayList<>();

  private Diagram() {}

  /// Reads a file that can be deployed. A layout that cannot be read is left out.
  static Diagram read(byte[] bpmn) {
    var diagram = new Diagram();
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try {
      diagram.read(factory.createXMLStreamReader(new ByteArrayInputStream(bpmn)));
    } catch (XMLStreamException | NumberFormatException _) {
      diagram.planes.clear();
    }
    return diagram;
  }

  private void read(XMLStreamReader xml) throws XMLStreamException {
    Deque<Part> open = new ArrayDeque<>(List.of(UNKNOWN));
    Figure figure = null;
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.END_ELEMENT) open.pop();
      if (event != XMLStreamConstants.START_ELEMENT) continue;
      String tag = xml.getLocalName();
      Part parent = open.element();
      if (tag.equals("text") && parent.tag.equals("textAnnotation")) {
        parent.label = xml.getElementText();
        continue;
      }
      var part = new Part(tag, attribute(xml, "name"));
      open.push(part);
      parts.putIfAbsent(attribute(xml, "id"), part);
      if (tag.endsWith(EVENT_DEFINITION)) parent.trigger = tag.replace(EVENT_DEFINITION, "");
      if (tag.equals("BPMNPlane")) planes.add(new ArrayList<>());
      if (!planes.isEmpty() && (tag.equals("BPMNShape") || tag.equals("BPMNEdge"))) {
        figure =
            new Figure(attribute(xml, "bpmnElement"), attribute(xml, "isExpanded").equals("true"));
        planes.getLast().add(figure);
      }
      if (figure == null) continue;
      if (tag.equals("waypoint")) figure.waypoints.add(box(xml));
      if (tag.equals("Bounds") && parent.tag.equals("BPMNLabel")) figure.labelBounds = box(xml);
      if (tag.equals("Bounds") && parent.tag.equals("BPMNShape")) figure.bounds = box(xml);
    }
  }

  private static Box box(XMLStreamReader xml) {
    return new Box(number(xml, "x"), number(xml, "y"), number(xml, "width"), number(xml, "height"));
  }

  private static double number(XMLStreamReader xml, String name) {
    String text = attribute(xml, name);
    return text.isEmpty() ? 0 : Double.parseDouble(text);
  }

  private static String attribute(XMLStreamReader xml, String name) {
    return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
  }

  Part part(String id) {
    return parts.getOrDefault(id, UNKNOWN);
  }

  /// The main diagram, and one for each collapsed sub-process. Empty if the file has no layout.
  List<List<Figure>> planes() {
    return planes;
  }
}
