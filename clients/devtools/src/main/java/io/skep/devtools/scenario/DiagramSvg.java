package io.skep.devtools.scenario;

import static io.skep.devtools.scenario.Markup.escaped;
import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.FormatMethod;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Box;
import io.skep.domain.expression.ModelDescription.Element;
import io.skep.domain.expression.ModelDescription.Figure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Draws a plane of a diagram as SVG, with the number of visits at each element. [CoverageReport]
/// has the style sheet.
final class DiagramSvg {
  private static final double MARGIN = 24;
  private static final double LINE_HEIGHT = 14;

  /// The average at the font size of the style sheet, for wrapping labels.
  private static final double CHARACTER_WIDTH = 6.3;

  private static final double LABEL_WIDTH = 90;
  private static final Set<String> LANES = Set.of("participant", "lane");
  private static final Map<String, String> GATEWAYS =
      Map.of(
          "exclusiveGateway",
          "×",
          "parallelGateway",
          "+",
          "inclusiveGateway",
          "○",
          "eventBasedGateway",
          "◎");
  private static final Map<String, String> TRIGGERS =
      Map.of(
          "timer", "◷",
          "message", "✉",
          "signal", "△",
          "error", "ϟ",
          "escalation", "⋀",
          "compensate", "«",
          "conditional", "≡",
          "link", "⇨",
          "terminate", "●");

  private final ModelDescription model;
  private final Map<String, Integer> visits;
  private final StringBuilder svg = new StringBuilder();
  private final List<Box> drawn = new ArrayList<>();

  private DiagramSvg(ModelDescription model, Map<String, Integer> visits) {
    this.model = model;
    this.visits = visits;
  }

  /// @param visits by ID, for the elements and sequence flows of one process
  static String of(ModelDescription model, List<Figure> plane, Map<String, Integer> visits) {
    var drawing = new DiagramSvg(model, visits);
    plane.stream()
        .sorted(Comparator.comparingDouble(DiagramSvg::area).reversed())
        .forEach(drawing::draw);
    List<Box> all = drawing.drawn;
    double left = all.stream().mapToDouble(Box::x).min().orElse(0) - MARGIN;
    double top = all.stream().mapToDouble(Box::y).min().orElse(0) - MARGIN;
    double width =
        all.stream().mapToDouble(box -> box.x() + box.width()).max().orElse(0) + MARGIN - left;
    double height =
        all.stream().mapToDouble(box -> box.y() + box.height()).max().orElse(0) + MARGIN - top;
    return format(
        "<svg role=\"img\" aria-label=\"Diagram with coverage\" width=\"%.0f\" viewBox=\"%.0f %.0f %.0f %.0f\">\n%s</svg>\n",
        width, left, top, width, height, drawing.svg);
  }

  /// Large shapes are drawn first, so that they do not cover their contents.
  private static double area(Figure figure) {
    Box box = figure.bounds();
    return box == null ? 0 : box.width() * box.height();
  }

  private void draw(Figure figure) {
    Integer count = visits.get(figure.id());
    String state = count == null ? "other" : count > 0 ? "covered" : "missed";
    String id = escaped(figure.id());
    svg.append(format("<g class=\"%s\" data-id=\"%s\"><title>%s</title>", state, id, id));
    Element element = model.element(figure.id());
    Box box = figure.bounds();
    if (box == null) drawEdge(figure, element);
    else {
      drawn.add(box);
      drawShape(figure, element, box);
      if (count != null && count > 0)
        text("count", box.x() + box.width() + 4, box.y() - 4, "" + count);
    }
    svg.append("</g>\n");
  }

  private void drawEdge(Figure figure, Element element) {
    List<Box> points = figure.waypoints();
    if (points.size() < 2) return;
    drawn.addAll(points);
    String line =
        points.stream()
            .map(point -> format("%.0f,%.0f", point.x(), point.y()))
            .collect(joining(" "));
    boolean isFlow = element.type().equals("sequenceFlow");
    svg.append(format("<polyline class=\"%s\" points=\"%s\"/>", isFlow ? "flow" : "link", line));
    Box end = points.getLast();
    Box before = points.get(points.size() - 2);
    if (isFlow)
      svg.append(
          format(
              "<path d=\"M0 0l-10 -5v10z\" transform=\"translate(%.0f %.0f) rotate(%.0f)\"/>",
              end.x(),
              end.y(),
              Math.toDegrees(Math.atan2(end.y() - before.y(), end.x() - before.x()))));
    Box from = points.get(points.size() / 2 - 1);
    Box to = points.get(points.size() / 2);
    outerLabel(figure, element, (from.x() + to.x()) / 2, (from.y() + to.y()) / 2 - LINE_HEIGHT - 4);
  }

  private void drawShape(Figure figure, Element element, Box box) {
    double x = box.x() + box.width() / 2;
    double y = box.y() + box.height() / 2;
    double radius = box.width() / 2;
    if (element.type().endsWith("Event")) {
      String kind = element.type().equals("endEvent") ? "end" : "";
      svg.append(
          format("<circle class=\"%s\" cx=\"%.0f\" cy=\"%.0f\" r=\"%.0f\"/>", kind, x, y, radius));
      if (kind.isEmpty() && !element.type().equals("startEvent"))
        svg.append(
            format(
                "<circle class=\"inner\" cx=\"%.0f\" cy=\"%.0f\" r=\"%.0f\"/>",
                x, y, Math.max(0, radius - 4)));
      text("symbol", x, y, TRIGGERS.getOrDefault(element.eventType(), ""));
      outerLabel(figure, element, x, y + radius + 4);
    } else if (element.type().endsWith("Gateway")) {
      svg.append(
          format(
              "<polygon points=\"%.0f,%.0f %.0f,%.0f %.0f,%.0f %.0f,%.0f\"/>",
              x, y - radius, x + radius, y, x, y + radius, x - radius, y));
      text("symbol", x, y, GATEWAYS.getOrDefault(element.type(), ""));
      outerLabel(figure, element, x, y + radius + 4);
    } else drawBox(figure, element, box);
  }

  private void drawBox(Figure figure, Element element, Box box) {
    boolean isLane = LANES.contains(element.type());
    String kind =
        isLane || figure.isExpanded() || element.type().equals("group") ? "container" : "";
    svg.append(
        format(
            "<rect class=\"%s\" x=\"%.0f\" y=\"%.0f\" width=\"%.0f\" height=\"%.0f\" rx=\"%d\"/>",
            kind, box.x(), box.y(), box.width(), box.height(), isLane ? 0 : 10));
    double x = box.x() + box.width() / 2;
    double y = box.y() + box.height() / 2;
    if (isLane) {
      svg.append(
          format(
              "<text transform=\"translate(%.0f %.0f) rotate(-90)\">%s</text>",
              box.x() + LINE_HEIGHT, y, escaped(element.label())));
      return;
    }
    List<String> lines =
        wrapped(
            element.label().isEmpty() && visits.containsKey(figure.id())
                ? figure.id()
                : element.label(),
            box.width() - 8);
    lines(lines, x, figure.isExpanded() ? box.y() + 4 : y - lines.size() * LINE_HEIGHT / 2);
  }

  /// Draws a label where the layout has it, or else below the given point.
  private void outerLabel(Figure figure, Element element, double defaultX, double defaultTop) {
    if (element.label().isBlank()) return;
    Box box = figure.labelBounds();
    double x = box == null ? defaultX : box.x() + box.width() / 2;
    double top = box == null ? defaultTop : box.y();
    double width = Math.max(LABEL_WIDTH, box == null ? 0 : box.width());
    List<String> lines = wrapped(element.label(), width);
    drawn.add(new Box(x - width / 2, top, width, lines.size() * LINE_HEIGHT));
    lines(lines, x, top);
  }

  private void lines(List<String> lines, double x, double top) {
    for (int i = 0; i < lines.size(); i++)
      text("label", x, top + (i + 0.5) * LINE_HEIGHT, lines.get(i));
  }

  private void text(String kind, double x, double y, String text) {
    if (text.isEmpty()) return;
    svg.append(
        format("<text class=\"%s\" x=\"%.0f\" y=\"%.0f\">%s</text>", kind, x, y, escaped(text)));
  }

  private static List<String> wrapped(String label, double width) {
    var lines = new ArrayList<String>();
    for (String word : label.strip().split("\\s+", -1)) {
      String longer = lines.isEmpty() ? "" : lines.getLast() + " " + word;
      if (lines.isEmpty() || longer.length() * CHARACTER_WIDTH > width) lines.add(word);
      else lines.set(lines.size() - 1, longer);
    }
    return lines;
  }

  @FormatMethod
  private static String format(String pattern, Object... arguments) {
    return String.format(Locale.ROOT, pattern, arguments);
  }
}
