package io.skep.devtools.scenario;

import static io.skep.devtools.scenario.Markup.escaped;

import io.skep.devtools.scenario.TestResults.Coverage;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Figure;
import io.skep.domain.expression.ProcessReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes the coverage of a test run as one HTML page without scripts or external files.
final class CoverageReport {
  private static final String HEAD =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <title>Scenario coverage</title>
      <style>
      body { font: 15px/1.5 system-ui, sans-serif; margin: 2rem; color: #1f2328; background: #fff }
      h2 { margin: 2rem 0 0 }
      p { margin: .25rem 0 .75rem }
      svg { display: block; max-width: 100%; margin: 1rem 0; border: 1px solid #d0d7de; border-radius: 6px }
      .other { color: #6e7781; --fill: #fff }
      .covered { color: #1a7f37; --fill: #dafbe1 }
      .missed { color: #cf222e; --fill: #ffebe9; stroke-dasharray: 6 3 }
      rect, circle, polygon { stroke: currentColor; stroke-width: 2; fill: var(--fill) }
      .container { fill: none; stroke-width: 1.5 }
      .end { stroke-width: 4 }
      .inner { stroke-width: 1 }
      polyline { stroke: currentColor; stroke-width: 2; fill: none }
      .link { stroke-width: 1; stroke-dasharray: 2 4 }
      path { fill: currentColor }
      text { font: 12px Arial, sans-serif; fill: #1f2328; text-anchor: middle; dominant-baseline: central }
      .symbol { font-size: 20px; fill: currentColor }
      .count { font-weight: bold; fill: currentColor }
      </style>
      </head>
      <body>
      <h1>Scenario coverage</h1>
      """;

  private CoverageReport() {}

  static String of(TestResults results, ProcessReader reader) {
    var html = new StringBuilder(HEAD);
    html.append("<p>Scenarios: ").append(TextReport.summary(results)).append(".</p>\n");
    html.append(
        """
        <p><b class="covered">Green</b>: reached, with the number of visits. \
        <b class="missed">Red and dashed</b>: not reached by any scenario.</p>
        """);
    for (Coverage coverage : results.coverage())
      append(coverage, reader.describe(coverage.file().content()), html);
    return html.append("</body>\n</html>\n").toString();
  }

  private static void append(Coverage coverage, ModelDescription model, StringBuilder html) {
    html.append(
        "<h2>%s</h2>\n<p>%s: %s</p>\n"
            .formatted(
                escaped(coverage.process().bpmnProcessId()),
                escaped(coverage.file().name()),
                coverage.summary()));
    Map<String, Integer> visits = new LinkedHashMap<>(coverage.elements());
    visits.putAll(coverage.flows());
    List<List<Figure>> planes =
        model.planes().stream()
            .filter(plane -> plane.stream().anyMatch(figure -> visits.containsKey(figure.id())))
            .toList();
    if (planes.isEmpty()) {
      html.append("<p>The file has no diagram, so this one is laid out automatically.</p>\n");
      planes = SimpleLayout.planesOf(coverage.process(), model, coverage.elements().keySet());
    }
    for (List<Figure> plane : planes) html.append(DiagramSvg.of(model, plane, visits));
    listMissed(visits, model, html);
  }

  private static void listMissed(
      Map<String, Integer> visits, ModelDescription model, StringBuilder html) {
    if (!visits.containsValue(0)) return;
    html.append("<h3>Not reached</h3>\n<ul>\n");
    visits.forEach(
        (id, count) -> {
          if (count > 0) return;
          ModelDescription.Element element = model.element(id);
          html.append(
              "<li>%s <code>%s</code> %s</li>\n"
                  .formatted(escaped(element.type()), escaped(id), escaped(element.label())));
        });
    html.append("</ul>\n");
  }
}
