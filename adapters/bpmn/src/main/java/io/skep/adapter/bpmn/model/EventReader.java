package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.CatchEvent;
import io.camunda.zeebe.model.bpmn.instance.ConditionalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ErrorEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.EscalationEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.Message;
import io.camunda.zeebe.model.bpmn.instance.MessageEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ReceiveTask;
import io.camunda.zeebe.model.bpmn.instance.Signal;
import io.camunda.zeebe.model.bpmn.instance.SignalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.TimerEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeSubscription;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.TriggeredStartEvent;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.util.HashSet;
import java.util.Set;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Reads what events wait for and what they throw.
///
/// Where something is missing the checks of the library have found it and say it in their words:
/// what is read then is of no meaning.
final class EventReader {
  private final Expressions expressions;
  private final TimerReader timers;
  private final ConditionReader conditions;
  private final Problems problems;

  /// Those of start events.
  private final Set<String> startConditions = new HashSet<>();

  EventReader(Expressions expressions, TimerReader timers, Problems problems) {
    this.expressions = expressions;
    this.timers = timers;
    this.conditions = new ConditionReader(expressions);
    this.problems = problems;
  }

  /// What an event waits for.
  EventDefinition caught(CatchEvent event) {
    for (var definition : event.getChildElementsByType(MessageEventDefinition.class))
      return message(definition.getMessage());
    for (var definition : event.getChildElementsByType(ConditionalEventDefinition.class))
      return conditions.read(definition);
    for (var definition : event.getChildElementsByType(ErrorEventDefinition.class)) {
      var error = definition.getError();
      return new ErrorDefinition(codeOrAll(error == null ? null : error.getErrorCode()));
    }
    for (var definition : event.getChildElementsByType(EscalationEventDefinition.class)) {
      var escalation = definition.getEscalation();
      return new EscalationDefinition(
          codeOrAll(escalation == null ? null : escalation.getEscalationCode()));
    }
    var signal = signal(event);
    return signal == null ? timers.read(event) : signal;
  }

  private static String codeOrAll(String code) {
    return code == null ? "" : code;
  }

  MessageDefinition message(ReceiveTask task) {
    return message(task.getMessage());
  }

  private MessageDefinition message(Message message) {
    var subscription = message == null ? null : Extensions.first(message, ZeebeSubscription.class);
    return new MessageDefinition(
        expressions.textIfAny(message == null ? null : message.getName(), message),
        subscription == null
            ? Expressions.MISSING
            : expressions.feel(subscription.getCorrelationKey(), subscription));
  }

  /// The signal that an event waits for or throws, `null` if it is none.
  SignalDefinition signal(FlowNode event) {
    for (var definition : event.getChildElementsByType(SignalEventDefinition.class)) {
      Signal signal = definition.getSignal();
      return new SignalDefinition(
          expressions.textIfAny(signal == null ? null : signal.getName(), signal));
    }
    return null;
  }

  /// A start event; of a process it may wait for something.
  Element start(Node node, io.camunda.zeebe.model.bpmn.instance.StartEvent event) {
    for (var definition : event.getChildElementsByType(MessageEventDefinition.class)) {
      Message message = definition.getMessage();
      var name = expressions.textIfAny(message == null ? null : message.getName(), message);
      return new TriggeredStartEvent(node, Trigger.MESSAGE, known(name, event));
    }
    for (var definition : event.getChildElementsByType(ConditionalEventDefinition.class)) {
      var condition = conditions.read(definition);
      if (!startConditions.add(condition.condition().text())) {
        problems.add(
            event,
            "Expected each start event to have a condition of its own, but '%s' is that of another"
                .formatted(condition.condition().text()));
      }
      return new ConditionStartEvent(node, condition);
    }
    if (!event.getChildElementsByType(TimerEventDefinition.class).isEmpty())
      return new TimerStartEvent(node, timers.readKnown(event));
    var signal = signal(event);
    return signal == null
        ? new StartEvent(node)
        : new TriggeredStartEvent(node, Trigger.SIGNAL, known(signal.name(), event));
  }

  /// The name as it is before there is any instance. All versions of a file share one model, so it
  /// can have only one name, whatever their rules are.
  private String known(Expression name, ModelElementInstance event) {
    String earlier = constant(name, new NoVariables(false));
    String standard = constant(name, new NoVariables(true));
    if (earlier != null && earlier.equals(standard)) return earlier;
    String missing =
        "Expected the name '%s' of what starts a process to be a string that needs no variables"
            .formatted(name.text());
    if (earlier == null && standard == null) problems.add(event, missing);
    else if (earlier == null || standard == null)
      problems.addUnderRules(standard == null, event, missing);
    else
      problems.addUnderRules(
          true,
          event,
          "The name '%s' of what starts a process is '%s', but was '%s' under earlier rules. Write the name that you mean without an expression"
              .formatted(name.text(), standard, earlier));
    return earlier != null ? earlier : standard != null ? standard : "";
  }

  /// `null` unless the expression gives a string.
  private static String constant(Expression name, NoVariables constants) {
    return name.evaluate(constants) instanceof Evaluation.Value value
            && value.type() == ValueType.STRING
        ? Json.unquote(value.json())
        : null;
  }
}
