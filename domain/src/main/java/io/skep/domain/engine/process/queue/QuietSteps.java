package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.PassingElement;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.StaticText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds out from the models whether waiting steps only lead to jobs and user tasks. Such steps
/// read variables, but change nothing outside the elements that they enter.
final class QuietSteps {
  private final Turn turn;
  private final Set<Entry> visited = new HashSet<>();

  private record Entry(long definitionKey, int element) {}

  QuietSteps(Turn turn) {
    this.turn = turn;
  }

  /// Whether entering an element does no more outside it than set variables.
  static boolean staysInScope(Element element) {
    return isQuiet(element) || element instanceof ScriptTask;
  }

  /// Whether entering an element changes nothing outside it.
  private static boolean isQuiet(Element element) {
    if (isWork(element)) return true;
    return element.node().outputs() == null
        && (element instanceof StartEvent
            || element instanceof EndEvent
            || element instanceof PassThrough
            || element instanceof ExclusiveGateway
            || element instanceof ParallelGateway
            || element instanceof SubProcess
            || element instanceof MultiInstance
            || element instanceof CallActivity);
  }

  private static boolean isWork(Element element) {
    return element instanceof JobTask
        || element instanceof UserJobTask
        || element instanceof NativeUserTask;
  }

  /// @param at the step's element instance
  boolean leadsToWork(Command step, ElementInstance at) {
    if (step instanceof ActivateElement next) return leadsToWork(at.definition(), next.element());
    boolean continues =
        step instanceof ContinueLoop
            || step instanceof ResumeElement
            || (step instanceof CompleteElement && at.element() instanceof PassingElement);
    return continues && leadsToWork(at.definition(), at.element().index());
  }

  private boolean leadsToWork(ProcessDefinition definition, int index) {
    if (index < 0) return false;
    if (!visited.add(new Entry(definition.key(), index))) return true;
    Element element = definition.model().element(index);
    if (isWork(element)) return true;
    if (!isQuiet(element) && !(element instanceof ProcessRoot)) return false;
    if (element instanceof MultiInstance loop) return leadsToWork(definition, loop.inner());
    if (element instanceof Container scope) return leadsToWork(definition, scope.startEvent());
    if (element instanceof CallActivity call) {
      ProcessDefinition called =
          call.processId() instanceof StaticText id
              ? turn.state().processes().bound(id.text(), call.binding(), definition)
              : null;
      return called != null && leadsToWork(called, called.model().root().index());
    }
    List<Flow> outgoing = element.node().outgoing();
    return !outgoing.isEmpty()
        && outgoing.stream().allMatch(flow -> leadsToWork(definition, flow.target()));
  }
}
