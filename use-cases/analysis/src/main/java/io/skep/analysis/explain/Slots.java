package io.skep.analysis.explain;

import io.skep.analysis.explain.Slot.Phase;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Lists the expressions of an element, in the order in which the engine evaluates them.
final class Slots {
  private final ProcessModel model;
  private final ElementNames names;
  private final List<Slot> slots = new ArrayList<>();

  private Slots(ProcessModel model, ElementNames names) {
    this.names = names;
    this.model = model;
  }

  /// @param loop the multi-instance of which the element is an iteration
  static List<Slot> of(
      ProcessModel model, ElementNames names, Element element, @Nullable MultiInstance loop) {
    var all = new Slots(model, names);
    Node node = element.node();
    all.mappings(Phase.INPUT, "Input ", node.inputs());
    all.own(element);
    all.events(element);
    all.listeners(node.listeners());
    all.mappings(Phase.OUTPUT, "Output ", node.outputs());
    if (loop != null) {
      all.add(Phase.END, "Output element", loop.result(), Expected.ANYTHING, loop.results());
      all.add(Phase.END, "Completion condition", loop.completion(), Expected.BOOLEAN, "");
    }
    all.slots.sort(Comparator.comparing(Slot::phase));
    return all.slots;
  }

  private void own(Element element) {
    switch (element) {
      case ExclusiveGateway gateway -> flows(gateway.node(), gateway.defaultFlow());
      case InclusiveGateway gateway -> flows(gateway.node(), gateway.defaultFlow());
      case JobTask task -> {
        atStart("Job type", task.jobType(), Expected.STRING);
        atStart("Retries", task.retries(), Expected.NUMBER);
        atStart("Job priority", task.priority(), Expected.NUMBER);
        for (LinkedFile file : task.linked())
          atStart("Linked resource", file.id(), Expected.STRING);
      }
      case UserJobTask task -> assignment(task.assignment());
      case NativeUserTask task -> {
        assignment(task.assignment());
        listeners(task.listeners());
      }
      case CallActivity call -> {
        atStart("Called process", call.processId(), Expected.STRING);
        atStart("Business ID", call.businessId(), Expected.ANYTHING);
      }
      case DecisionTask task -> {
        atStart("Called decision", task.decisionId(), Expected.STRING);
        atStart("Version tag", task.versionTag(), Expected.STRING);
      }
      case ScriptTask task ->
          add(Phase.START, "Script", task.script(), Expected.ANYTHING, task.resultVariable());
      case MultiInstance loop ->
          add(Phase.START, "Input collection", loop.items(), Expected.LIST, loop.item());
      case AdHocSubProcess adHoc -> {
        atStart("Active elements", adHoc.first(), Expected.LIST);
        if (adHoc.work() != null) atStart("Job type", adHoc.work().jobType(), Expected.STRING);
        add(Phase.WAITING, "Completion condition", adHoc.completion(), Expected.ANYTHING, "");
      }
      case AdHocActivation activation -> {
        if (model.element(activation.node().scope()) instanceof AdHocSubProcess adHoc)
          add(Phase.END, "Output element", adHoc.result(), Expected.ANYTHING, adHoc.results());
      }
      case SignalThrowEvent event -> atStart("Signal name", event.signal().name(), Expected.STRING);
      case ErrorEndEvent event -> atStart("Error code", event.code(), Expected.STRING);
      case EscalationThrowEvent event -> atStart("Escalation code", event.code(), Expected.STRING);
      case ConditionStartEvent event ->
          atStart("Condition", event.condition().condition(), Expected.ANYTHING);
      case TimerStartEvent event -> event(event.timer(), "");
      case AttachedEvent event when event.event() instanceof ConditionDefinition condition ->
          atStart("Condition", condition.condition(), Expected.ANYTHING);
      default -> {}
    }
  }

  private void flows(Node gateway, @Nullable Flow defaultFlow) {
    for (Flow flow : gateway.outgoing())
      if (!flow.equals(defaultFlow))
        atStart("Condition of " + names.phrase(flow), flow.condition(), Expected.BOOLEAN);
    if (defaultFlow != null)
      atStart("Default", StaticText.string(names.phrase(defaultFlow)), Expected.ANYTHING);
  }

  private void assignment(Assignment assignment) {
    atStart("Assignee", assignment.assignee(), Expected.ANYTHING);
    atStart("Candidate groups", assignment.candidateGroups(), Expected.ANYTHING);
    atStart("Candidate users", assignment.candidateUsers(), Expected.ANYTHING);
    atStart("Due date", assignment.dueDate(), Expected.ANYTHING);
    atStart("Follow-up date", assignment.followUpDate(), Expected.ANYTHING);
    atStart("Priority", assignment.priority(), Expected.ANYTHING);
    if (assignment.form() != null)
      atStart("Form", assignment.form().reference(), Expected.ANYTHING);
  }

  private void events(Element element) {
    for (AwaitedEvent awaited : element.awaitedEvents(model)) {
      boolean isOwn = awaited.index() == element.index();
      event(
          awaited.definition(), isOwn ? "" : " of " + names.phrase(model.element(awaited.index())));
    }
    var attached = new ArrayList<>(element.node().boundaryEvents());
    if (element instanceof Container container) attached.addAll(container.handlers());
    for (int index : attached)
      if (model.element(index) instanceof AttachedEvent event)
        event(event.event(), " of " + names.phrase(event));
  }

  private void event(EventDefinition definition, String owner) {
    switch (definition) {
      case TimerDefinition timer ->
          atStart(
              "Timer" + owner,
              timer.expression(),
              switch (timer.kind()) {
                case DURATION -> Expected.DURATION;
                case DATE -> Expected.DATE_TIME;
                case CYCLE -> Expected.STRING;
              });
      case MessageDefinition message -> {
        atStart("Message name" + owner, message.name(), Expected.STRING);
        atStart("Correlation key" + owner, message.correlationKey(), Expected.KEY);
      }
      case SignalDefinition signal ->
          atStart("Signal name" + owner, signal.name(), Expected.STRING);
      case ConditionDefinition condition ->
          add(Phase.WAITING, "Condition" + owner, condition.condition(), Expected.ANYTHING, "");
      default -> {}
    }
  }

  private void listeners(List<Listener> listeners) {
    for (Listener listener : listeners) {
      Phase phase =
          switch (listener.kind()) {
            case START_LISTENER, BEFORE_ALL_LISTENER, CREATING_LISTENER -> Phase.START;
            case END_LISTENER -> Phase.END;
            default -> Phase.WAITING;
          };
      String name = listener.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      add(phase, "Job type of " + name, listener.jobType(), Expected.STRING, "");
      if (!(listener.retries() instanceof StaticText))
        add(phase, "Retries of " + name, listener.retries(), Expected.NUMBER, "");
    }
  }

  private void mappings(Phase phase, String prefix, @Nullable Expression mappings) {
    if (mappings == null) return;
    for (MappingStep each : mappings.mappings()) {
      String label = prefix + String.join(".", each.target());
      slots.add(
          new Slot(phase, label, each.source(), Expected.ANYTHING, each.target().getFirst(), each));
    }
  }

  private void atStart(String label, @Nullable Expression expression, Expected expected) {
    add(Phase.START, label, expression, expected, "");
  }

  private void add(
      Phase phase,
      String label,
      @Nullable Expression expression,
      Expected expected,
      String target) {
    if (expression == null || expression.text().isEmpty()) return;
    var slot = new Slot(phase, label, expression, expected, target, null);
    if (!slots.contains(slot)) slots.add(slot);
  }
}
