package io.skep.converter.bpmn;

import io.skep.converter.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Draws the few elements that a conversion adds. Nothing that is there moves.
final class Diagram {
  private static final String DC = "http://www.omg.org/spec/DD/20100524/DC";
  private static final String DI = "http://www.omg.org/spec/DD/20100524/DI";
  private static final int GAP = 14;
  private static final int SIZE = 36;

  private final Model model;
  private final Map<String, Element> drawn = new HashMap<>();

  Diagram(Model model) {
    this.model = model;
    for (Element each : model.definitions().tree())
      if (each.is("BPMNShape") || each.is("BPMNEdge")) drawn.put(each.get("bpmnElement"), each);
  }

  /// Draws a node beside another, with the flow between them: below a boundary event, else to the
  /// right. Does nothing if that other one is not drawn.
  ///
  /// @param rerouted flows that now begin at the new node
  void drawNext(Element source, Element flow, Element node, List<Element> rerouted) {
    Element shape = drawn.get(source.id());
    Element bounds = shape == null ? null : part(shape, "Bounds");
    if (shape == null || bounds == null) return;
    boolean isBelow = source.is("boundaryEvent");
    long x = number(bounds, "x") + number(bounds, "width") / (isBelow ? 2 : 1);
    long y = number(bounds, "y") + number(bounds, "height") / (isBelow ? 1 : 2);
    long dx = isBelow ? 0 : 1;
    long dy = isBelow ? 1 : 0;
    Element plane = Model.parentOf(shape);
    point(
            add(plane, "BPMNShape", node).add(DC, "dc", "Bounds"),
            x + dx * GAP - dy * SIZE / 2,
            y + dy * GAP - dx * SIZE / 2)
        .set("width", "" + SIZE)
        .set("height", "" + SIZE);
    Element edge = add(plane, "BPMNEdge", flow);
    point(edge.add(DI, "di", "waypoint"), x, y);
    point(edge.add(DI, "di", "waypoint"), x + dx * GAP, y + dy * GAP);
    for (Element each : rerouted) {
      Element line = drawn.get(each.id());
      Element start = line == null ? null : part(line, "waypoint");
      if (start != null) point(start, x + dx * (GAP + SIZE), y + dy * (GAP + SIZE));
    }
  }

  /// Draws an event above another one, if that is drawn.
  void drawAbove(Element other, Element event) {
    Element bounds = boundsOf(other);
    if (bounds == null) return;
    Element shape = add(Model.parentOf(Model.parentOf(bounds)), "BPMNShape", event);
    point(shape.add(DC, "dc", "Bounds"), number(bounds, "x"), number(bounds, "y") - SIZE - GAP)
        .set("width", "" + SIZE)
        .set("height", "" + SIZE);
  }

  /// Draws a straight flow from the right of one node to the left of another, if both are drawn.
  void drawFlow(Element source, Element flow, Element target) {
    Element from = boundsOf(source);
    Element to = boundsOf(target);
    if (from == null || to == null) return;
    Element edge = add(Model.parentOf(Model.parentOf(from)), "BPMNEdge", flow);
    point(edge.add(DI, "di", "waypoint"), number(from, "x") + number(from, "width"), middle(from));
    point(edge.add(DI, "di", "waypoint"), number(to, "x"), middle(to));
  }

  /// Draws an event in the middle of a flow's last segment, if the flow is drawn.
  ///
  /// @param rest the flow from the event to the former target
  void drawOn(Element flow, Element event, Element rest) {
    Element line = drawn.get(flow.id());
    if (line == null) return;
    List<Element> points = line.children().stream().filter(each -> each.is("waypoint")).toList();
    if (points.size() < 2) return;
    Element from = points.get(points.size() - 2);
    long endX = number(points.getLast(), "x");
    long endY = number(points.getLast(), "y");
    long x = (number(from, "x") + endX) / 2;
    long y = (number(from, "y") + endY) / 2;
    boolean isHorizontal = Math.abs(endX - x) >= Math.abs(endY - y);
    long dx = isHorizontal ? Long.signum(endX - x) * (SIZE / 2L) : 0;
    long dy = isHorizontal ? 0 : Long.signum(endY - y) * (SIZE / 2L);
    Element plane = Model.parentOf(line);
    point(add(plane, "BPMNShape", event).add(DC, "dc", "Bounds"), x - SIZE / 2, y - SIZE / 2)
        .set("width", "" + SIZE)
        .set("height", "" + SIZE);
    point(points.getLast(), x - dx, y - dy);
    Element edge = add(plane, "BPMNEdge", rest);
    point(edge.add(DI, "di", "waypoint"), x + dx, y + dy);
    point(edge.add(DI, "di", "waypoint"), endX, endY);
  }

  private @Nullable Element boundsOf(Element node) {
    Element shape = drawn.get(node.id());
    return shape == null ? null : part(shape, "Bounds");
  }

  private static long middle(Element bounds) {
    return number(bounds, "y") + number(bounds, "height") / 2;
  }

  private Element add(Element plane, String kind, Element of) {
    Element added = model.identify(plane.add(kind), of.id() + "_di").set("bpmnElement", of.id());
    drawn.put(of.id(), added);
    return added;
  }

  private static Element point(Element element, long x, long y) {
    return element.set("x", "" + x).set("y", "" + y);
  }

  private static @Nullable Element part(Element of, String name) {
    return of.children().stream().filter(each -> each.is(name)).findFirst().orElse(null);
  }

  private static long number(Element bounds, String name) {
    try {
      return Math.round(Double.parseDouble(bounds.get(name)));
    } catch (NumberFormatException _) {
      return 0;
    }
  }
}
