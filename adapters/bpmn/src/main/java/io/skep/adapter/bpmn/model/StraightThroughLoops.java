package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.Process;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.expression.StaticText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;

/// Finds loops in which nothing ever waits: an instance that gets into one would keep its partition
/// busy for ever.
final class StraightThroughLoops {
  private enum Mark {
    NEW,
    ON_PATH,
    DONE
  }

  /// @param next indexes of the elements behind it
  private record Step(Element element, Iterator<Integer> next) {}

  private final ProcessModel model;
  private final Mark[] marks;
  private final List<Step> path = new ArrayList<>();

  private StraightThroughLoops(ProcessModel model) {
    this.model = model;
    this.marks = new Mark[model.elements().size()];
    java.util.Arrays.fill(marks, Mark.NEW);
  }

  static void refuse(ProcessModel model, Process source, Problems problems) {
    var loops = new StraightThroughLoops(model);
    for (var element : model.elements()) {
      var loop = loops.from(element);
      if (loop != null) {
        problems.addToProcess(
            source,
            "Processes are not allowed to contain a straight-through processing loop: " + loop);
        return;
      }
    }
  }

  /// The loop that can be reached from here, as ids from its first to its first element; `null` if
  /// there is none.
  private String from(Element start) {
    if (!enter(start)) return null;
    while (!path.isEmpty()) {
      var step = path.getLast();
      if (!step.next().hasNext()) {
        marks[step.element().index()] = Mark.DONE;
        path.removeLast();
        continue;
      }
      var target = model.element(step.next().next());
      if (marks[target.index()] == Mark.ON_PATH) return describe(target);
      enter(target);
    }
    return null;
  }

  private boolean enter(Element element) {
    if (marks[element.index()] != Mark.NEW || !isStraightThrough(element)) return false;
    marks[element.index()] = Mark.ON_PATH;
    path.add(new Step(element, behind(element).iterator()));
    return true;
  }

  private List<Integer> behind(Element element) {
    if (element instanceof LinkThrowEvent link) return List.of(link.target());
    if (callsItself(element)) return List.of(model.root().startEvent());
    return element.node().outgoing().stream().map(Flow::target).toList();
  }

  /// Whether it begins the same process anew, whatever the variables say.
  private boolean callsItself(Element element) {
    return element instanceof CallActivity call
        && call.processId() instanceof StaticText id
        && id.text().equals(model.bpmnProcessId())
        && model.root().startEvent() >= 0
        && !isBehindChoice(element);
  }

  /// Whether a condition may keep the process from getting there: then the calls can come to an
  /// end.
  private boolean isBehindChoice(Element element) {
    var seen = new HashSet<Integer>();
    var left = new ArrayDeque<>(List.of(element));
    while (!left.isEmpty()) {
      for (var flow : left.remove().node().incoming()) {
        if (flow.condition() != null) return true;
        if (seen.add(flow.source())) left.add(model.element(flow.source()));
      }
    }
    return false;
  }

  private boolean isStraightThrough(Element element) {
    return element instanceof PassThrough
        || element instanceof StartEvent
        || callsItself(element)
        || element instanceof SignalThrowEvent
        || element instanceof EscalationThrowEvent
        || element instanceof LinkThrowEvent
        || element instanceof ExclusiveGateway
        || element instanceof InclusiveGateway
        || element instanceof ParallelGateway;
  }

  private String describe(Element first) {
    var ids = path.stream().map(step -> step.element().id()).toList();
    return String.join(" > ", ids.subList(ids.indexOf(first.id()), ids.size()))
        + " > "
        + first.id();
  }
}
