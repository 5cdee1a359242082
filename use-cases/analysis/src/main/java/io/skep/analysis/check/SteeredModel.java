package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.TerminateEndEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Copies a process so that the engine can run it without data, workers or other deployments. The
/// copy has the same gateways, scopes, flows and indexes.
///
/// | In the process | In the copy |
/// |---|---|
/// | a condition, input collection or computed code | a choice of the search |
/// | a task that waits, a call activity | a job |
/// | a timer, message or conditional event | a timer, which repeats if the event can |
/// | a mapping, script or decision | an expression that sets nothing |
/// | a listener | nothing |
final class SteeredModel {
  private static final Expression JOB_TYPE = StaticText.string("check");
  private static final Expression RETRIES = StaticText.of("1");
  private static final TimerDefinition TRIGGER =
      new TimerDefinition(TimerDefinition.Kind.DURATION, StaticText.string("P1D"));

  private static final TimerDefinition REPEATED =
      new TimerDefinition(TimerDefinition.Kind.CYCLE, StaticText.string("R/P1D"));

  private final ProcessModel model;
  private final FlowGraph graph;
  private final Steering steering;
  private final int start;
  private final boolean hasHiddenAssignments;
  private final List<Flow> flows = new ArrayList<>();

  /// Elements that stand for the inside of called processes. They follow the others.
  private final List<Element> added = new ArrayList<>();

  private SteeredModel(ProcessModel model, FlowGraph graph, Steering steering, int start) {
    this.model = model;
    this.graph = graph;
    this.steering = steering;
    this.start = start;
    // Listeners set variables, and so do Camunda 7's error events and interrupted elements.
    hasHiddenAssignments =
        model.camunda7() != null
            || model.elements().stream().anyMatch(each -> !each.node().listeners().isEmpty());
  }

  /// @param start the index of the start event that becomes the none start event
  static ProcessModel of(ProcessModel model, FlowGraph graph, Steering steering, int start) {
    var copy = new SteeredModel(model, graph, steering, start);
    for (Flow flow : model.flows()) copy.flows.add(copy.flow(flow));
    var elements = new ArrayList<Element>();
    for (Element element : model.elements()) elements.add(copy.element(element));
    elements.addAll(copy.added);
    // These rules also decide which event catches an error.
    Camunda7Rules rules = model.camunda7() == null ? null : new Camunda7Rules(Map.of());
    return new ProcessModel(
        model.bpmnProcessId(), "", elements, copy.flows, List.of(), Map.of(), rules, model.rules());
  }

  private Flow flow(Flow flow) {
    Element source = model.element(flow.source());
    List<Flow> conditional = conditionalFlows(source);
    Expression condition = null;
    if (conditional.contains(flow)) {
      condition =
          steering.condition(
              new Steering.Branch(
                  source,
                  flow.condition(),
                  flow.equals(conditional.getFirst()),
                  flow.equals(conditional.getLast())
                      && conditional.size() == source.node().outgoing().size(),
                  graph.isInInstantLoop(source.index()),
                  hasHiddenAssignments));
    }
    return new Flow(flow.index(), flow.id(), flow.source(), flow.target(), condition);
  }

  /// The flows whose conditions an element evaluates, in that order.
  static List<Flow> conditionalFlows(Element element) {
    Flow fallback = defaultFlowOf(element);
    return element.node().outgoing().stream()
        .filter(flow -> flow.condition() != null && !flow.equals(fallback))
        .toList();
  }

  private static @Nullable Flow defaultFlowOf(Element element) {
    if (element instanceof ExclusiveGateway gateway) return gateway.defaultFlow();
    return element instanceof InclusiveGateway gateway ? gateway.defaultFlow() : null;
  }

  private Element element(Element element) {
    Node node = node(element.node(), element.type());
    Flow fallback = defaultFlowOf(element);
    if (fallback != null) fallback = flows.get(fallback.index());
    return switch (element) {
      case ProcessRoot root -> new ProcessRoot(node, start, root.handlers());
      case SubProcess sub -> new SubProcess(node, sub.startEvent(), sub.handlers());
      case EventSubProcess sub -> new EventSubProcess(node, sub.startEvent(), sub.handlers());
      case MultiInstance loop -> multiInstance(node, loop);
      case AdHocSubProcess adHoc -> adHoc(node, adHoc);
      case AdHocActivation _ -> new AdHocActivation(node);
      case StartEvent _, SubscribedStartEvent _, TimerStartEvent _ -> new StartEvent(node);
      case EndEvent _ -> new EndEvent(node);
      case TerminateEndEvent _ -> new TerminateEndEvent(node);
      case PassThrough _ -> new PassThrough(node);
      case BoundaryEvent event ->
          new BoundaryEvent(node, event.attachedTo(), event.interrupting(), event(event));
      case HandlerStartEvent event ->
          new HandlerStartEvent(node, event(event), event.interrupting());
      case IntermediateCatchEvent event -> new IntermediateCatchEvent(node, event(event.event()));
      case ReceiveTask _ -> new IntermediateCatchEvent(node, TRIGGER);
      case SignalThrowEvent event -> new SignalThrowEvent(node, signal(event.signal()));
      case ErrorEndEvent event ->
          new ErrorEndEvent(node, code(event, event.code(), ErrorDefinition.class));
      case EscalationThrowEvent event ->
          new EscalationThrowEvent(node, code(event, event.code(), EscalationDefinition.class));
      case CompensationThrowEvent event -> new CompensationThrowEvent(node, event.activity());
      case LinkThrowEvent link -> new LinkThrowEvent(node, link.target());
      case JobTask _ -> job(node);
      case UserJobTask _, NativeUserTask _ -> job(node(element.node(), ElementType.SERVICE_TASK));
      case CallActivity call -> call(call);
      case ScriptTask _, DecisionTask _ -> new ScriptTask(node, steering.assignment(), "result");
      case ExclusiveGateway _ -> new ExclusiveGateway(node, fallback);
      case InclusiveGateway _ -> new InclusiveGateway(node, fallback);
      case ParallelGateway _ -> new ParallelGateway(node);
      case EventBasedGateway _ -> new EventBasedGateway(node);
    };
  }

  private Node node(Node node, ElementType type) {
    boolean isCollected =
        node.scope() > 0
            && model.element(node.scope()) instanceof MultiInstance loop
            && loop.result() != null;
    return new Node(
        node.index(),
        node.id(),
        type,
        node.scope(),
        node.incoming().stream().map(flow -> flows.get(flow.index())).toList(),
        node.outgoing().stream().map(flow -> flows.get(flow.index())).toList(),
        model.element(node.index()) instanceof SubProcess ? steering.inputsOf(node) : null,
        node.outputs() != null || isCollected ? steering.assignment() : null,
        node.boundaryEvents(),
        List.of());
  }

  private static JobTask job(Node node) {
    return new JobTask(node, JOB_TYPE, RETRIES, JsonObject.empty(), List.of(), null);
  }

  private static EventDefinition event(AttachedEvent attached) {
    boolean repeats =
        switch (attached.event()) {
          case TimerDefinition timer -> timer.kind() == TimerDefinition.Kind.CYCLE;
          case MessageDefinition _, ConditionDefinition _ -> true;
          default -> false;
        };
    return repeats && !attached.interrupting() ? REPEATED : event(attached.event());
  }

  private static EventDefinition event(EventDefinition event) {
    return switch (event) {
      case TimerDefinition _, MessageDefinition _, ConditionDefinition _ -> TRIGGER;
      case SignalDefinition signal -> signal(signal);
      case ThrownDefinition _, CompensationDefinition _ -> event;
    };
  }

  /// Equal expressions are taken to give the same name.
  private static SignalDefinition signal(SignalDefinition signal) {
    return new SignalDefinition(StaticText.string(signal.name().text()));
  }

  private Expression code(
      Element thrower, Expression code, Class<? extends ThrownDefinition> kind) {
    if (code instanceof StaticText) return code;
    var options = new LinkedHashSet<>(CaughtCodes.from(thrower, model, kind).examples());
    options.add(CaughtCodes.OTHER);
    return steering.oneOf(
        thrower.node(),
        ValueType.STRING,
        options.stream().map(each -> new String(Json.quote(each), UTF_8)).toList());
  }

  /// Iterations have scopes of their own, so one shows the same token flow as many.
  @SuppressWarnings("NullAway") // The record documents these components as optional.
  private MultiInstance multiInstance(Node node, MultiInstance loop) {
    boolean hasItems = loop.items().text().matches("(?s)\\s*\\[\\s*[^\\]\\s][^\\]]*]\\s*");
    Expression items =
        hasItems
            ? steering.oneOf(node, ValueType.ARRAY, List.of("[1]"))
            : steering.collection(node, loop.items());
    return new MultiInstance(node, loop.inner(), loop.sequential(), items, "", "", null, "", null);
  }

  /// The search activates its activities in the role of a job worker.
  @SuppressWarnings("NullAway") // The record documents these components as optional.
  private static AdHocSubProcess adHoc(Node node, AdHocSubProcess adHoc) {
    byte[] none = "[]".getBytes(UTF_8);
    var work = new Listener(JobKind.AD_HOC_SUB_PROCESS, JOB_TYPE, RETRIES, JsonObject.empty());
    return new AdHocSubProcess(
        node, adHoc.inner(), adHoc.handlers(), none, null, "", null, null, true, work, none);
  }

  /// A job cannot escalate. If the process catches escalations of the called process, the job is
  /// put into a sub-process, where a timer leads to a throw event for each code.
  private Element call(CallActivity call) {
    List<String> codes = CaughtCodes.from(call, model, EscalationDefinition.class).examples();
    if (codes.isEmpty()) return job(node(call.node(), ElementType.SERVICE_TASK));
    int first = nextIndex();
    int job = first + 1;
    List<Flow> toJob = connect(first, job);
    List<Integer> timers = IntStream.range(0, codes.size()).mapToObj(i -> job + 1 + 2 * i).toList();
    added.add(new StartEvent(inner(call, ElementType.START_EVENT, List.of(), toJob, List.of())));
    added.add(job(inner(call, ElementType.SERVICE_TASK, toJob, List.of(), timers)));
    for (String code : codes) {
      List<Flow> toThrow = connect(nextIndex(), nextIndex() + 1);
      Node timer = inner(call, ElementType.BOUNDARY_EVENT, List.of(), toThrow, List.of());
      added.add(new BoundaryEvent(timer, job, false, TRIGGER));
      Node thrower = inner(call, ElementType.END_EVENT, toThrow, List.of(), List.of());
      added.add(new EscalationThrowEvent(thrower, StaticText.string(code)));
    }
    return new SubProcess(node(call.node(), ElementType.SUB_PROCESS), first, List.of());
  }

  private int nextIndex() {
    return model.elements().size() + added.size();
  }

  private List<Flow> connect(int source, int target) {
    flows.add(new Flow(flows.size(), "", source, target, null));
    return List.of(flows.getLast());
  }

  private Node inner(
      CallActivity call, ElementType type, List<Flow> in, List<Flow> out, List<Integer> events) {
    return new Node(
        nextIndex(), call.id(), type, call.index(), in, out, null, null, events, List.of());
  }
}
