package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.AdHocSubProcess;
import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.camunda.zeebe.model.bpmn.instance.BoundaryEvent;
import io.camunda.zeebe.model.bpmn.instance.CatchEvent;
import io.camunda.zeebe.model.bpmn.instance.ErrorEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.MessageEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ReceiveTask;
import io.camunda.zeebe.model.bpmn.instance.StartEvent;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeCalledDecision;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeLinkedResources;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeScript;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskHeaders;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.model.xml.instance.DomElement;

/// Makes an element of a node: what its kind has beyond what all have.
final class ElementCompiler {
  private final Expressions expressions;
  private final EventReader events;
  private final ThrowEventReader throwEvents;
  private final ActivityReader activities;

  /// To find the extension elements of a process, the library goes through all that lies in it.
  private final Map<BaseElement, Optional<DomElement>> priorities = new HashMap<>();

  ElementCompiler(Expressions expressions, EventReader events, ThrowEventReader throwEvents) {
    this.expressions = expressions;
    this.events = events;
    this.throwEvents = throwEvents;
    this.activities = new ActivityReader(expressions);
  }

  Element compile(Node node, Placed placed, ProcessOutline outline) {
    var source = placed.node();
    // A placeholder: the model is refused, but what else is wrong with it shall be found.
    if (Support.problemOf(source) != null) return new PassThrough(node);
    return switch (node.type()) {
      case START_EVENT -> startEvent(node, (StartEvent) source);
      case END_EVENT -> throwEvent(node, placed, outline, new EndEvent(node));
      case INTERMEDIATE_THROW_EVENT -> throwEvent(node, placed, outline, new PassThrough(node));
      case INTERMEDIATE_CATCH_EVENT ->
          ProcessOutline.linkCaughtBy(source) == null
              ? new IntermediateCatchEvent(node, events.caught((CatchEvent) source))
              : new PassThrough(node);
      case BOUNDARY_EVENT -> boundaryEvent(node, (BoundaryEvent) source, outline);
      case INCLUSIVE_GATEWAY -> new InclusiveGateway(node, defaultFlow(node, source));
      case MULTI_INSTANCE_BODY -> activities.multiInstance(node, (Activity) source);
      case USER_TASK -> new UserTaskReader(expressions).read(node, source, headers(source));
      case CALL_ACTIVITY -> activities.call(node, source);
      case EXCLUSIVE_GATEWAY -> new ExclusiveGateway(node, defaultFlow(node, source));
      case PARALLEL_GATEWAY -> new ParallelGateway(node);
      case EVENT_BASED_GATEWAY -> new EventBasedGateway(node);
      case RECEIVE_TASK ->
          new io.skep.domain.engine.process.element.task.ReceiveTask(
              node, events.message((ReceiveTask) source));
      case SUB_PROCESS ->
          new SubProcess(node, outline.startOf(node.index()), outline.handlersIn(node.index()));
      case AD_HOC_SUB_PROCESS ->
          new AdHocReader(expressions)
              .read(node, (AdHocSubProcess) source, outline, headers(source));
      case EVENT_SUB_PROCESS ->
          new EventSubProcess(
              node, outline.startOf(node.index()), outline.handlersIn(node.index()));
      case SCRIPT_TASK -> scriptTask(node, source);
      case BUSINESS_RULE_TASK -> businessRuleTask(node, source);
      case SERVICE_TASK, SEND_TASK -> jobTask(node, source);
      case TASK, MANUAL_TASK -> new PassThrough(node);
      case PROCESS, SEQUENCE_FLOW, AD_HOC_SUB_PROCESS_INNER_INSTANCE ->
          throw new IllegalStateException(
              "Expected a node within a process, but got " + node.type());
    };
  }

  private Element boundaryEvent(Node node, BoundaryEvent event, ProcessOutline outline) {
    if (ProcessOutline.isCompensation(event)) {
      var handler = outline.associatedWith(event);
      // Where it is missing the checks of the library say so.
      int index = handler == null ? node.index() : handler.index();
      return new io.skep.domain.engine.process.element.event.BoundaryEvent(
          node, outline.attachedTo(event).index(), false, new CompensationDefinition(index));
    }
    return new io.skep.domain.engine.process.element.event.BoundaryEvent(
        node,
        outline.attachedTo(event).index(),
        event.cancelActivity() || catchesError(event),
        events.caught(event));
  }

  private Element startEvent(Node node, StartEvent event) {
    if (Support.isHandler(event.getParentElement())) return handlerStart(node, event);
    return node.scope() == 0
        ? events.start(node, event)
        : new io.skep.domain.engine.process.element.event.StartEvent(node);
  }

  private Element handlerStart(Node node, StartEvent event) {
    boolean interrupting = event.isInterrupting() || catchesError(event);
    return new HandlerStartEvent(node, events.caught(event), interrupting);
  }

  /// Such events end what they belong to, whatever the model says.
  private static boolean catchesError(CatchEvent event) {
    return !event.getChildElementsByType(ErrorEventDefinition.class).isEmpty();
  }

  /// A message is thrown by a worker, who alone knows how.
  ///
  /// @param none what it is if it throws nothing
  private Element throwEvent(Node node, Placed placed, ProcessOutline outline, Element none) {
    if (!placed.node().getChildElementsByType(MessageEventDefinition.class).isEmpty())
      return jobTask(node, placed.node());
    var thrown = throwEvents.read(node, placed, outline);
    return thrown == null ? none : thrown;
  }

  private static Flow defaultFlow(Node node, FlowNode gateway) {
    var id = gateway.getAttributeValue("default");
    return node.outgoing().stream().filter(flow -> flow.id().equals(id)).findFirst().orElse(null);
  }

  private Element jobTask(Node node, FlowNode task) {
    for (var definition : Extensions.of(task, ZeebeTaskDefinition.class)) {
      // The checks of the library find a missing type and say it in other words.
      if (definition.getType() == null || definition.getType().isEmpty()) break;
      return new JobTask(
          node,
          expressions.textOr(definition.getType(), definition),
          expressions.retries(definition.getRetries(), definition),
          headers(task),
          linkedFiles(task),
          jobPriority(task));
    }
    return new PassThrough(node);
  }

  private Expression jobPriority(FlowNode task) {
    DomElement said = priorityOf(task).orElse(null);
    return said == null
        ? null
        : expressions.wholeNumberOr(said.getAttribute("priority"), said.getModelElementInstance());
  }

  /// What an element says of it, or else what it lies in.
  private Optional<DomElement> priorityOf(BaseElement element) {
    Optional<DomElement> said = priorities.get(element);
    if (said != null) return said;
    said = Optional.ofNullable(Extensions.jobPriority(element));
    if (said.isEmpty() && element.getParentElement() instanceof BaseElement outer)
      said = priorityOf(outer);
    priorities.put(element, said);
    return said;
  }

  private List<LinkedFile> linkedFiles(FlowNode task) {
    var files = new ArrayList<LinkedFile>();
    for (var group : Extensions.of(task, ZeebeLinkedResources.class)) {
      for (var linked : group.getLinkedResources()) {
        // The checks of the library find what is missing and say it in other words.
        if (isEmpty(linked.getResourceId()) || isEmpty(linked.getResourceType())) continue;
        files.add(
            new LinkedFile(
                expressions.textOr(linked.getResourceId(), linked),
                Bindings.of(linked.getBindingType(), linked.getVersionTag()),
                linked.getResourceType(),
                isEmpty(linked.getLinkName()) ? "" : linked.getLinkName()));
      }
    }
    return List.copyOf(files);
  }

  /// A script task is a script of its own, or work for a worker.
  private Element scriptTask(Node node, FlowNode task) {
    for (var script : Extensions.of(task, ZeebeScript.class)) {
      // The checks of the library find what is missing and say it in other words.
      if (script.getExpression() == null || script.getResultVariable() == null) break;
      return new ScriptTask(
          node, expressions.feel(script.getExpression(), script), script.getResultVariable());
    }
    return jobTask(node, task);
  }

  /// A business rule task calls a decision, or is work for a worker.
  private Element businessRuleTask(Node node, FlowNode task) {
    for (var called : Extensions.of(task, ZeebeCalledDecision.class)) {
      // The checks of the library find what is missing and say it in other words.
      if (isEmpty(called.getDecisionId()) || isEmpty(called.getResultVariable())) break;
      return new DecisionTask(
          node,
          expressions.textOr(called.getDecisionId(), called),
          Bindings.of(called.getBindingType(), called.getVersionTag()),
          versionTag(called),
          called.getResultVariable());
    }
    return jobTask(node, task);
  }

  private Expression versionTag(ZeebeCalledDecision called) {
    String tag = called.getVersionTag();
    return tag != null && tag.startsWith("=") ? expressions.textOr(tag, called) : null;
  }

  /// What the model tells the workers of an element.
  static JsonObject headers(BaseElement task) {
    return headers(Extensions.of(task, ZeebeTaskHeaders.class));
  }

  /// @param groups of which later ones win
  static JsonObject headers(Iterable<ZeebeTaskHeaders> groups) {
    var headers = new LinkedHashMap<String, byte[]>();
    for (var group : groups) {
      for (var header : group.getHeaders()) {
        // Zeebe leaves out what is empty.
        if (!isEmpty(header.getKey()) && !isEmpty(header.getValue())) {
          headers.put(header.getKey(), Json.quote(header.getValue()));
        }
      }
    }
    return JsonObject.of(List.copyOf(headers.keySet()), new ArrayList<>(headers.values()));
  }

  private static boolean isEmpty(String text) {
    return text == null || text.isEmpty();
  }
}
