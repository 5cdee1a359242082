package io.skep.camunda7.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A node of the [ProcessGraph]. Its edges lead to what can run next in the same transaction.
final class Point {
  private final List<Point> next = new ArrayList<>();
  private final List<Point> previous = new ArrayList<>();
  private final List<Point> deferred = new ArrayList<>();
  private final @Nullable Origin origin;
  private final boolean isCode;

  /// Whether several paths of one transaction start here.
  boolean isFork;

  // The results of the analysis, as in Step.
  final Set<Origin> origins = new LinkedHashSet<>();
  final Set<Origin> continuations = new LinkedHashSet<>();
  int depth;
  boolean isInLoop;

  Point(@Nullable Origin origin, boolean isCode) {
    this.origin = origin;
    this.isCode = isCode;
  }

  /// Adds an edge, and returns its target.
  Point to(Point target) {
    next.add(target);
    target.previous.add(this);
    return target;
  }

  /// Adds an edge to a path of the same transaction that waits until this one has ended.
  void defer(Point target) {
    deferred.add(target);
  }

  /// Computes the results for all points of a graph.
  static void analyze(List<Point> points) {
    for (Point each : points) if (each.origin != null) each.spread(each.origin);
    // Kosaraju's algorithm finds the loops, in topological order.
    var assigned = new HashSet<Point>();
    for (Point root : lastFinishedFirst(points)) {
      if (!assigned.add(root)) continue;
      var loop = new ArrayList<>(List.of(root));
      for (int i = 0; i < loop.size(); i++)
        for (Point before : loop.get(i).previous) if (assigned.add(before)) loop.add(before);
      measure(loop);
    }
  }

  private record Visit(Point point, Origin origin, boolean isFirst) {}

  private void spread(Origin start) {
    var seen = new HashSet<Visit>();
    var open = new ArrayDeque<>(List.of(new Visit(this, start, start.isJob())));
    while (!open.isEmpty()) {
      Visit visit = open.pop();
      if (!seen.add(visit)) continue;
      Point at = visit.point();
      at.origins.add(visit.origin());
      if (visit.isFirst()) at.continuations.add(start);
      // The paths of one transaction ran one after the other, even in a job that is not exclusive.
      Origin further = at.isFork ? start.exclusive() : visit.origin();
      boolean isFirst = visit.isFirst() && !at.isCode;
      for (List<Point> targets : List.of(at.next, at.deferred))
        for (Point each : targets)
          if (each.origin == null) open.add(new Visit(each, further, isFirst));
    }
  }

  private static Collection<Point> lastFinishedFirst(List<Point> points) {
    record Frame(Point point, Iterator<Point> rest) {}
    Deque<Point> order = new ArrayDeque<>();
    var seen = new HashSet<Point>();
    var stack = new ArrayDeque<Frame>();
    for (Point root : points) {
      if (seen.add(root)) stack.push(new Frame(root, root.next.iterator()));
      while (!stack.isEmpty()) {
        Iterator<Point> rest = stack.getFirst().rest();
        Point child = rest.hasNext() ? rest.next() : null;
        if (child == null) order.push(stack.pop().point());
        else if (seen.add(child)) stack.push(new Frame(child, child.next.iterator()));
      }
    }
    return order;
  }

  /// The first code of a continuation has the depth 0, and that of a caller's transaction 1,
  /// because Camunda 7 ran a continuation after the transaction that had reached it.
  private static void measure(List<Point> loop) {
    int depth = 0;
    boolean hasCode = false;
    for (Point each : loop) {
      depth = Math.max(depth, each.depth);
      if (each.origin != null && !each.origin.isJob()) depth = Math.max(depth, 1);
      hasCode |= each.isCode;
    }
    int after = hasCode ? Math.max(2, depth + 1) : depth;
    for (Point each : loop)
      for (Point later : each.next) later.depth = Math.max(later.depth, after);
    for (Point each : loop) {
      each.depth = depth;
      each.isInLoop = loop.size() > 1;
    }
  }
}
