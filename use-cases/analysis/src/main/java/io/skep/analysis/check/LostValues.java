package io.skep.analysis.check;

import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds elements whose results get lost because of how variables propagate between scopes.
final class LostValues {
  /// The start of the job types of the AI agent.
  private static final String AGENT = "io.camunda.agenticai:aiagent";

  private static final Set<String> AGENT_VARIABLES =
      Set.of("provider", "data", "agentContext", "toolCallResults");

  private LostValues() {}

  static List<Finding> of(ProcessModel model, SourceFile source) {
    var findings = new ArrayList<Finding>();
    // Camunda 7 has other rules for variables.
    if (model.camunda7() != null) return findings;
    for (Element element : model.elements())
      for (String message : messages(element, model))
        findings.add(source.finding(Rule.LOST_VALUE, model.bpmnProcessId(), element.id(), message));
    return findings;
  }

  private static List<String> messages(Element element, ProcessModel model) {
    var messages = new ArrayList<String>();
    MultiInstance ownLoop = null;
    for (int at = element.node().scope(); at > 0; at = model.element(at).node().scope()) {
      Element scope = model.element(at);
      if (scope instanceof MultiInstance loop && loop.inner() == element.index()) ownLoop = loop;
      if (returnsCopy(element, scope))
        messages.add(
            "Each called instance returns its copy of '%s', and overwrites the results of the others. Set propagateAllChildVariables=\"false\", and map the result."
                .formatted(scope.results()));
      if (isAgent(scope))
        for (String name : results(element))
          if (AGENT_VARIABLES.contains(name))
            messages.add(
                "The tool overwrites the variable '%s' of the agent. Use another name."
                    .formatted(name));
    }
    if (ownLoop != null)
      for (String name : localOutputs(element, ownLoop))
        messages.add(
            "The output mapping changes only the local variable '%s' of one item, and the value is lost. Map to another name."
                .formatted(name));
    for (String name : localResult(element, ownLoop))
      messages.add(
          "The result stays in the local variable '%s' because of the task's mappings, and is lost. Add an output mapping for it."
              .formatted(name));
    for (String name : compensatedItem(element, model))
      messages.add(
          "The compensation handler runs once for the whole multi-instance activity, and does not see '%s'. Make the handler multi-instance too."
              .formatted(name));
    return messages;
  }

  private static boolean isAgent(Element scope) {
    return scope instanceof AdHocSubProcess agent
        && agent.work() != null
        && agent.work().jobType().text().startsWith(AGENT);
  }

  /// In a sequential loop, the copy is up to date.
  private static boolean returnsCopy(Element element, Element scope) {
    return element instanceof CallActivity call
        && call.givesAll()
        && call.takesAll()
        && call.node().outputs() == null
        && !scope.results().isEmpty()
        && !(scope instanceof MultiInstance loop && loop.sequential());
  }

  /// The variables that the model lets an element set outside itself.
  private static List<String> results(Element element) {
    if (element.node().outputs() != null) return targets(element.node().outputs());
    if (element instanceof ScriptTask task) return List.of(task.resultVariable());
    return element instanceof DecisionTask task ? List.of(task.resultVariable()) : List.of();
  }

  /// The result variable of a script or decision, if it stays local and nothing reads it. A script
  /// that reads no variable may exist only for its mappings.
  private static Set<String> localResult(Element task, @Nullable MultiInstance loop) {
    Node node = task.node();
    var lost = new LinkedHashSet<String>();
    if (task instanceof DecisionTask decision) lost.add(decision.resultVariable());
    if (task instanceof ScriptTask script && !script.script().paths().isEmpty())
      lost.add(script.resultVariable());
    if (!node.listeners().isEmpty()) return Set.of();
    if (node.outputs() == null) lost.retainAll(targets(node.inputs()));
    lost.removeAll(read(node.outputs()));
    if (loop != null) removeCollected(loop, lost);
    return Collections.unmodifiableSet(lost);
  }

  /// The input element of a multi-instance activity, if its compensation handler reads it.
  private static List<String> compensatedItem(Element handler, ProcessModel model) {
    if (!model.isCompensationHandler(handler.index())) return List.of();
    var items = new ArrayList<String>();
    for (Element element : model.elements())
      if (element instanceof BoundaryEvent boundary
          && boundary.event().equals(new CompensationDefinition(handler.index()))
          && model.element(boundary.attachedTo()) instanceof MultiInstance loop
          && read(handler.node().inputs()).contains(loop.item())) items.add(loop.item());
    items.removeAll(targets(handler.node().inputs()));
    return Collections.unmodifiableList(items);
  }

  /// The local variables to which output mappings give a new value that nothing reads.
  private static Set<String> localOutputs(Element activity, MultiInstance loop) {
    if (activity.node().outputs() == null || !activity.node().listeners().isEmpty())
      return Set.of();
    List<String> inputs = targets(activity.node().inputs());
    var lost = new LinkedHashSet<String>();
    for (MappingStep mapping : activity.node().outputs().mappings()) {
      String name = mapping.target().getFirst();
      lost.removeAll(read(mapping.source()));
      boolean changesInput =
          mapping.target().size() == 1
              && inputs.contains(name)
              && !mapping.source().text().strip().equals(name);
      if (changesInput || name.equals(loop.item())) lost.add(name);
    }
    removeCollected(loop, lost);
    return Collections.unmodifiableSet(lost);
  }

  private static void removeCollected(MultiInstance loop, Set<String> names) {
    names.removeAll(read(loop.result()));
    names.removeAll(read(loop.completion()));
  }

  /// The variables that an expression, or the sources of mappings, name.
  private static List<String> read(@Nullable Expression expression) {
    if (expression == null) return List.of();
    return Stream.concat(
            Stream.of(expression), expression.mappings().stream().map(MappingStep::source))
        .flatMap(each -> each.paths().stream())
        .map(List::getFirst)
        .toList();
  }

  private static List<String> targets(@Nullable Expression mappings) {
    if (mappings == null) return List.of();
    return mappings.mappings().stream().map(each -> each.target().getFirst()).distinct().toList();
  }
}
