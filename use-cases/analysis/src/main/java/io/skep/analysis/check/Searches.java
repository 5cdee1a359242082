package io.skep.analysis.check;

import io.skep.analysis.check.CheckReport.Exploration;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/// Explores the processes of a [ModelCheck].
final class Searches {
  private record Located(ProcessModel model, SourceFile source) {}

  private final int maxSteps;
  private final LongConsumer budget;
  private final Deque<Located> open = new ArrayDeque<>();

  /// By ID. They are explored only if an explored process calls them, to find recursions.
  private final Map<String, Located> others = new HashMap<>();

  private final List<Exploration> explorations = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private final Recursions recursions = new Recursions();

  /// @param budget see [FlowSearch]
  Searches(int maxSteps, LongConsumer budget) {
    this.maxSteps = maxSteps;
    this.budget = budget;
  }

  void add(ProcessModel model, SourceFile source, boolean isWanted) {
    if (isWanted) open.add(new Located(model, source));
    else others.put(model.bpmnProcessId(), new Located(model, source));
  }

  /// Call it once.
  List<Finding> run() {
    while (!open.isEmpty()) {
      Located next = open.remove();
      explore(next.model(), next.source());
      findings.addAll(LostValues.of(next.model(), next.source()));
      for (Element element : next.model().elements()) {
        Located called =
            element instanceof CallActivity call ? others.remove(call.processId().text()) : null;
        if (called != null) open.add(called);
      }
    }
    findings.addAll(recursions.findings());
    return findings;
  }

  List<Exploration> explorations() {
    return List.copyOf(explorations);
  }

  private void explore(ProcessModel model, SourceFile source) {
    FlowSearch search = null;
    try {
      search = new FlowSearch(model, source, maxSteps, budget);
      Exploration exploration = search.run();
      findings.addAll(search.findings());
      explorations.add(exploration);
      if (exploration.isComplete()) recursions.add(model, source, search.states());
    } catch (Sandbox.OutOfRoom e) {
      if (search != null) findings.addAll(search.findingsSoFar());
      String id = model.bpmnProcessId();
      int states = search == null ? 0 : search.states().size();
      explorations.add(
          new Exploration(
              source.name(), source.line(id), id, states, String.valueOf(e.getMessage())));
    }
  }
}
