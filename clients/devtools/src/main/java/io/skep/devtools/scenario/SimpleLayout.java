package io.skep.devtools.scenario;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Box;
import io.skep.domain.expression.ModelDescription.Figure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Places the elements of a process that has no diagram on a grid. Each branch gets a row, and
/// flows that leave their row run between the cells, so that they cross no element.
final class SimpleLayout {
  private static final double CELL_WIDTH = 170;
  private static final double CELL_HEIGHT = 160;

  /// @param from the source, or the activity that it is attached to
  private record Edge(String id, String source, String from, String to) {}

  private record Visit(String id, Iterator<Edge> rest) {}

  private final ModelDescription model;
  private final Map<String, String> hosts;
  private final Map<String, List<Edge>> outgoing = new LinkedHashMap<>();
  private final Map<String, Integer> rows = new HashMap<>();
  private final Map<String, Integer> columns = new HashMap<>();
  private final Map<String, Box> boxes = new LinkedHashMap<>();
  private int rowCount;

  private SimpleLayout(ModelDescription model, Map<String, String> hosts) {
    this.model = model;
    this.hosts = hosts;
  }

  /// One plane for the process, and one for each of its sub-processes.
  ///
  /// @param elementIds those to draw
  static List<List<Figure>> planesOf(
      ProcessModel process, ModelDescription model, Collection<String> elementIds) {
    var hosts = new HashMap<String, String>();
    for (ModelDescription.Trigger trigger : model.triggers())
      if (trigger.subProcessId().isEmpty()) hosts.put(trigger.elementId(), trigger.attachedTo());
    var scopes = new LinkedHashMap<String, List<String>>();
    scopes.put(process.bpmnProcessId(), new ArrayList<>());
    for (String id : elementIds)
      scopes.computeIfAbsent(model.element(id).parentId(), _ -> new ArrayList<>()).add(id);
    return scopes.values().stream()
        .map(ids -> new SimpleLayout(model, hosts).plane(ids, process))
        .toList();
  }

  private List<Figure> plane(List<String> ids, ProcessModel process) {
    var own = new HashSet<>(ids);
    for (String id : ids) if (!own.contains(hosts.get(id))) outgoing.put(id, new ArrayList<>());
    var edges = new ArrayList<Edge>();
    for (Flow flow : process.flows()) {
      String source = process.element(flow.source()).id();
      String from = outgoing.containsKey(source) ? source : hosts.getOrDefault(source, "");
      var edge = new Edge(flow.id(), source, from, process.element(flow.target()).id());
      if (!outgoing.containsKey(from) || !outgoing.containsKey(edge.to)) continue;
      edgesFrom(from).add(edge);
      edges.add(edge);
    }
    arrange(edges);
    outgoing.keySet().forEach(id -> boxes.put(id, boxOf(id)));
    var attached = new HashMap<String, Integer>();
    for (String id : ids) {
      if (outgoing.containsKey(id)) continue;
      String hostId = requireNonNull(hosts.get(id));
      Box host = requireNonNull(boxes.get(hostId));
      int before = attached.merge(hostId, 1, Integer::sum) - 1;
      boxes.put(id, new Box(host.x() + 72 - 38 * before, host.y() + host.height() - 18, 36, 36));
    }
    var figures = new ArrayList<Figure>();
    boxes.forEach((id, box) -> figures.add(new Figure(id, false, List.of(), box, null)));
    for (Edge edge : edges) figures.add(new Figure(edge.id, false, route(edge), null, null));
    return figures;
  }

  /// A depth-first search gives the rows, and the longest path without loops the columns.
  private void arrange(List<Edge> edges) {
    var entered = new HashSet<String>();
    edges.forEach(edge -> entered.add(edge.to));
    var finished = new ArrayList<String>();
    var loops = new HashSet<Edge>();
    for (boolean isEntered : List.of(false, true))
      for (String id : outgoing.keySet())
        if (entered.contains(id) == isEntered && !rows.containsKey(id)) search(id, finished, loops);
    for (String id : finished.reversed()) {
      int next = columns.computeIfAbsent(id, _ -> 0) + 1;
      for (Edge edge : edgesFrom(id))
        if (!loops.contains(edge)) columns.merge(edge.to, next, Math::max);
    }
  }

  private void search(String root, List<String> finished, Set<Edge> loops) {
    var path = new ArrayDeque<>(List.of(new Visit(root, edgesFrom(root).iterator())));
    var open = new HashSet<>(Set.of(root));
    var continued = new HashSet<String>();
    rows.put(root, rowCount++);
    while (!path.isEmpty()) {
      Visit at = path.getLast();
      if (!at.rest.hasNext()) {
        finished.add(path.removeLast().id);
        open.remove(at.id);
        continue;
      }
      Edge edge = at.rest.next();
      if (open.contains(edge.to)) loops.add(edge);
      if (rows.containsKey(edge.to)) continue;
      boolean staysInRow = edge.source.equals(at.id) && continued.add(at.id);
      rows.put(edge.to, staysInRow ? row(at.id) : rowCount++);
      open.add(edge.to);
      path.add(new Visit(edge.to, edgesFrom(edge.to).iterator()));
    }
  }

  private Box boxOf(String id) {
    String type = model.element(id).type();
    double width = type.endsWith("Event") ? 36 : type.endsWith("Gateway") ? 50 : 100;
    double height = Math.min(width, 80);
    return new Box(x(id) - width / 2, y(id) - height / 2, width, height);
  }

  private List<Box> route(Edge edge) {
    Box source = requireNonNull(boxes.get(edge.source));
    Box target = requireNonNull(boxes.get(edge.to));
    double y = y(edge.from);
    double after = x(edge.from) + CELL_WIDTH / 2;
    double before = x(edge.to) - CELL_WIDTH / 2;
    double gap = y + CELL_HEIGHT / 2 + 10;
    Box entry = point(before, y(edge.to));
    Box end = point(target.x(), y(edge.to));
    if (!edge.source.equals(edge.from)) {
      double x = source.x() + source.width() / 2;
      return List.of(
          point(x, source.y() + source.height()), point(x, gap), point(before, gap), entry, end);
    }
    Box start = point(source.x() + source.width(), y);
    if (before < after || !isRowFree(edge.from, column(edge.to)))
      return List.of(start, point(after, y), point(after, gap), point(before, gap), entry, end);
    return row(edge.from) == row(edge.to)
        ? List.of(start, end)
        : List.of(start, point(before, y), entry, end);
  }

  /// Whether no element follows one in its row before a column. A row is a chain of flows.
  private boolean isRowFree(String id, int limit) {
    return edgesFrom(id).stream()
        .map(Edge::to)
        .filter(next -> row(next) == row(id))
        .noneMatch(next -> column(next) > column(id) && column(next) < limit);
  }

  private List<Edge> edgesFrom(String id) {
    return requireNonNull(outgoing.get(id));
  }

  private int row(String id) {
    return requireNonNull(rows.get(id));
  }

  private int column(String id) {
    return requireNonNull(columns.get(id));
  }

  private double x(String id) {
    return column(id) * CELL_WIDTH;
  }

  private double y(String id) {
    return row(id) * CELL_HEIGHT;
  }

  private static Box point(double x, double y) {
    return new Box(x, y, 0, 0);
  }
}
