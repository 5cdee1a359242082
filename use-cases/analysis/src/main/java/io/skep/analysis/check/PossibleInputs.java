package io.skep.analysis.check;

import io.skep.analysis.check.PathStep.Action;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/// Lists the inputs that the search has to try in a state.
final class PossibleInputs {
  private final ProcessModel model;
  private final Map<Integer, List<String>> errorCodes = new HashMap<>();

  /// The events and ad-hoc sub-processes that wait for a condition which no variables fulfill.
  private final BitSet inVain = new BitSet();

  PossibleInputs(ProcessModel model, LongConsumer budget) {
    this.model = model;
    for (Element element : model.elements())
      inVain.set(element.index(), waitsInVain(element, budget));
  }

  /// Whether an element waits for a condition that can never hold.
  static boolean waitsInVain(Element element, LongConsumer budget) {
    Expression condition =
        switch (element) {
          case IntermediateCatchEvent(_, ConditionDefinition event) -> event.condition();
          case AttachedEvent attached when attached.event() instanceof ConditionDefinition event ->
              event.condition();
          case AdHocSubProcess adHoc when adHoc.work() == null -> adHoc.completion();
          default -> null;
        };
    return condition != null && !new Assumptions(budget).allows(0, condition, true);
  }

  List<Input> of(SteeredRun run) {
    List<ElementInstance> instances = run.instances();
    var inputs = new ArrayList<Input>();
    for (int at = 0; at < instances.size(); at++) {
      ElementInstance holder = instances.get(at);
      int index = holder.element().index();
      if (isIndependent(holder, run)) return List.of(new Input(Action.COMPLETE, at, index));
      if (holder.part(PartKind.JOB) != 0) addJobResults(holder, at, inputs);
      for (int event : run.awaitedEvents(holder)) {
        if (inVain.get(event)) continue;
        List<Integer> call = List.of(holder.element().node().scope());
        inputs.add(
            event < model.elements().size()
                ? new Input(Action.TRIGGER, at, event)
                : new Input(Action.ESCALATE, at, call, run.escalationAfter(event)));
      }
    }
    return Collections.unmodifiableList(inputs);
  }

  private void addJobResults(ElementInstance holder, int at, List<Input> inputs) {
    Node node = holder.element().node();
    int index = node.index() < model.elements().size() ? node.index() : node.scope();
    Element element = model.element(index);
    if (!inVain.get(index)) inputs.add(new Input(Action.COMPLETE, at, index));
    if (element instanceof AdHocSubProcess adHoc && !holder.hasChildren())
      for (List<Integer> activities : activations(adHoc))
        inputs.add(new Input(Action.ACTIVATE, at, activities, ""));
    for (String code : errorCodes(element))
      inputs.add(new Input(Action.THROW_ERROR, at, List.of(index), code));
  }

  /// Each activity alone, and all of them together if a gateway joins their paths.
  private List<List<Integer>> activations(AdHocSubProcess adHoc) {
    List<Element> inside =
        model.elements().stream().filter(each -> each.node().scope() == adHoc.inner()).toList();
    List<Integer> activities =
        inside.stream()
            .filter(each -> each.node().incoming().isEmpty() && !(each instanceof BoundaryEvent))
            .map(Element::index)
            .filter(index -> !model.isCompensationHandler(index))
            .toList();
    var activations = new ArrayList<List<Integer>>();
    for (int activity : activities) activations.add(List.of(activity));
    if (activities.size() > 1 && inside.stream().anyMatch(Element::isJoin))
      activations.add(activities);
    return activations;
  }

  /// The errors that an element's worker or called process can throw, and the process catches.
  private List<String> errorCodes(Element element) {
    if (element instanceof NativeUserTask
        || (element instanceof AdHocSubProcess adHoc && adHoc.work() == null)) return List.of();
    return errorCodes.computeIfAbsent(
        element.index(), _ -> CaughtCodes.from(element, model, ErrorDefinition.class).examples());
  }

  /// Whether completing a task before anything else happens loses no behavior. Its token then only
  /// moves to another place where it waits. This keeps parallel branches from multiplying the
  /// states.
  private boolean isIndependent(ElementInstance holder, SteeredRun run) {
    if (holder.element().index() >= model.elements().size()) return false;
    Element task = model.element(holder.element().index());
    if (!isPlainTask(task) || holder.part(PartKind.JOB) == 0) return false;
    Flow flow = task.node().outgoing().getFirst();
    Element next = model.element(flow.target());
    if (isPlainTask(next))
      return next.node().incoming().size() == 1 && errorCodes(next).containsAll(errorCodes(task));
    if (!(next instanceof ParallelGateway) || !errorCodes(task).isEmpty()) return false;
    // The join must still need another task, whose completion the search can delay instead.
    ElementInstance scope = run.instance(holder.scopeKey());
    List<Flow> missing =
        next.node().incoming().stream()
            .filter(each -> each.index() != flow.index() && scope.tokensOn(each) == 0)
            .toList();
    return !missing.isEmpty()
        && scope.tokensOn(flow) == 0
        && missing.stream().allMatch(each -> isPlainTask(model.element(each.source())));
  }

  private static boolean isPlainTask(Element element) {
    return FlowGraph.isTask(element)
        && element.node().boundaryEvents().isEmpty()
        && element.node().outgoing().size() == 1;
  }
}
