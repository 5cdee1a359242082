package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeVersionTag;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.adapter.bpmn.model.ProcessOutline.Role;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.RetryPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Makes the elements that the engine runs of an outline.
final class ProcessCompiler {
  private final ProcessOutline outline;
  private final Problems problems;
  private final MappingReader mappings;
  private final ListenerReader listeners;
  private final ElementCompiler elements;
  private final FlowReader flows;

  ProcessCompiler(ProcessOutline outline, Problems problems) {
    this.outline = outline;
    this.problems = problems;
    var expressions = new Expressions(problems);
    this.mappings = new MappingReader(expressions, problems);
    this.listeners = new ListenerReader(expressions);
    var timers = new TimerReader(expressions, problems);
    var events = new EventReader(expressions, timers, problems);
    this.elements =
        new ElementCompiler(
            expressions, events, new ThrowEventReader(expressions, events, problems));
    this.flows = new FlowReader(outline, expressions, problems);
  }

  /// A model that must not be used if problems were reported.
  ProcessModel compile() {
    var id = outline.process().getId();
    var allFlows = flows.read();
    var compiled = new ArrayList<Element>(outline.nodes().size() + 1);
    var process =
        new Node(
            0,
            id,
            ElementType.PROCESS,
            -1,
            List.of(),
            List.of(),
            null,
            null,
            List.of(),
            listeners.of(outline.process(), Role.ITSELF));
    compiled.add(new ProcessRoot(process, outline.startOf(0), outline.handlersIn(0)));
    for (var placed : outline.nodes()) problems.check(() -> compiled.add(compile(placed)));
    List<ConnectorElement> connectors =
        problems.isEmpty() ? ConnectorReader.read(outline) : List.of();
    // What is wrong with them does not keep a model from being read: see BpmnFile.
    Map<String, RetryPolicy> retries =
        problems.isEmpty() ? RetryReader.read(outline, new Problems()) : Map.of();
    Camunda7Rules camunda7 =
        problems.isEmpty() ? Camunda7Reader.read(outline, new Problems()) : null;
    ModelRules rules = problems.isEmpty() ? RulesReader.read(outline, new Problems()) : null;
    var model =
        new ProcessModel(
            id,
            versionTag(),
            List.copyOf(compiled),
            allFlows,
            connectors,
            retries,
            camunda7,
            rules);
    if (problems.isEmpty()) StraightThroughLoops.refuse(model, outline.process(), problems);
    return model;
  }

  private String versionTag() {
    for (var tag : Extensions.of(outline.process(), ZeebeVersionTag.class))
      if (tag.getValue() != null) return tag.getValue();
    return "";
  }

  private Element compile(Placed placed) {
    if (placed.role() == Role.ACTIVATION) return activation(placed);
    var node = placed.node();
    var type = placed.type();
    List<Flow> outgoing = new ArrayList<>(flows.from(placed));
    // Zeebe takes flows in this order, and where a model leaves the order open it shows.
    Collections.reverse(outgoing);
    // Read in any case, for mistakes in them are refused wherever they are.
    var inputs = mappings.inputs(node);
    var outputs = mappings.outputs(node);
    var compiled =
        new Node(
            placed.index(),
            node.getId(),
            type == null ? ElementType.TASK : type,
            placed.scope(),
            flows.to(placed),
            List.copyOf(outgoing),
            hasMappings(type) ? inputs : null,
            hasMappings(type) ? outputs : null,
            outline.boundaryEventsOf(placed),
            listeners.of(node, placed.role()));
    return elements.compile(compiled, placed, outline);
  }

  /// What a model says of an ad-hoc sub-process is about the whole.
  private static Element activation(Placed placed) {
    return new AdHocActivation(
        new Node(
            placed.index(),
            placed.node().getId() + "#innerInstance",
            placed.type(),
            placed.scope(),
            List.of(),
            List.of(),
            null,
            null,
            List.of(),
            List.of()));
  }

  /// Those of what only passes on have no effect, in Zeebe neither.
  private static boolean hasMappings(ElementType type) {
    return switch (type) {
      case null -> false;
      case EXCLUSIVE_GATEWAY, PARALLEL_GATEWAY, EVENT_BASED_GATEWAY, TASK, MANUAL_TASK -> false;
      case INCLUSIVE_GATEWAY, MULTI_INSTANCE_BODY -> false;
      default -> true;
    };
  }
}
