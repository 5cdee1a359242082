package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.BoundaryEvent;
import io.camunda.zeebe.model.bpmn.instance.CatchEvent;
import io.camunda.zeebe.model.bpmn.instance.CompensateEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ConditionalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.EndEvent;
import io.camunda.zeebe.model.bpmn.instance.ErrorEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.EscalationEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.EventDefinition;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.IntermediateCatchEvent;
import io.camunda.zeebe.model.bpmn.instance.LinkEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.MessageEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import io.camunda.zeebe.model.bpmn.instance.SignalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.StartEvent;
import io.camunda.zeebe.model.bpmn.instance.SubProcess;
import io.camunda.zeebe.model.bpmn.instance.TerminateEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ThrowEvent;
import io.camunda.zeebe.model.bpmn.instance.TimerEventDefinition;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// What the engine can run. Everything else is refused when it is deployed rather than ignored when
/// it is run.
final class Support {
  private static final Map<String, ElementType> TYPES =
      Map.ofEntries(
          Map.entry("startEvent", ElementType.START_EVENT),
          Map.entry("endEvent", ElementType.END_EVENT),
          Map.entry("intermediateCatchEvent", ElementType.INTERMEDIATE_CATCH_EVENT),
          Map.entry("intermediateThrowEvent", ElementType.INTERMEDIATE_THROW_EVENT),
          Map.entry("boundaryEvent", ElementType.BOUNDARY_EVENT),
          Map.entry("task", ElementType.TASK),
          Map.entry("manualTask", ElementType.MANUAL_TASK),
          Map.entry("userTask", ElementType.USER_TASK),
          Map.entry("serviceTask", ElementType.SERVICE_TASK),
          Map.entry("receiveTask", ElementType.RECEIVE_TASK),
          Map.entry("sendTask", ElementType.SEND_TASK),
          Map.entry("scriptTask", ElementType.SCRIPT_TASK),
          Map.entry("businessRuleTask", ElementType.BUSINESS_RULE_TASK),
          Map.entry("exclusiveGateway", ElementType.EXCLUSIVE_GATEWAY),
          Map.entry("callActivity", ElementType.CALL_ACTIVITY),
          Map.entry("inclusiveGateway", ElementType.INCLUSIVE_GATEWAY),
          Map.entry("parallelGateway", ElementType.PARALLEL_GATEWAY),
          Map.entry("eventBasedGateway", ElementType.EVENT_BASED_GATEWAY),
          Map.entry("subProcess", ElementType.SUB_PROCESS),
          Map.entry("adHocSubProcess", ElementType.AD_HOC_SUB_PROCESS));

  private static final List<Class<? extends EventDefinition>> STARTS =
      List.of(
          TimerEventDefinition.class,
          MessageEventDefinition.class,
          SignalEventDefinition.class,
          ConditionalEventDefinition.class);
  private static final List<Class<? extends EventDefinition>> WAITED_FOR =
      List.of(
          TimerEventDefinition.class,
          MessageEventDefinition.class,
          SignalEventDefinition.class,
          ConditionalEventDefinition.class,
          LinkEventDefinition.class);

  /// On the edge of an activity, and at the start of an event sub-process.
  private static final List<Class<? extends EventDefinition>> ON_EDGES =
      List.of(
          TimerEventDefinition.class,
          MessageEventDefinition.class,
          SignalEventDefinition.class,
          ConditionalEventDefinition.class,
          ErrorEventDefinition.class,
          EscalationEventDefinition.class);

  private static final List<Class<? extends EventDefinition>> THROWN =
      List.of(
          MessageEventDefinition.class,
          SignalEventDefinition.class,
          EscalationEventDefinition.class,
          CompensateEventDefinition.class,
          LinkEventDefinition.class);
  private static final List<Class<? extends EventDefinition>> AT_THE_END =
      List.of(
          MessageEventDefinition.class,
          SignalEventDefinition.class,
          ErrorEventDefinition.class,
          EscalationEventDefinition.class,
          CompensateEventDefinition.class,
          TerminateEventDefinition.class);

  private Support() {}

  /// The engine's type for it, `null` if it has none.
  static ElementType type(FlowNode node) {
    if (isHandler(node)) return ElementType.EVENT_SUB_PROCESS;
    return TYPES.get(node.getElementType().getTypeName());
  }

  /// Whether it is a multi-instance activity.
  static boolean isLoop(FlowNode node) {
    return node instanceof Activity activity
        && activity.getLoopCharacteristics() instanceof MultiInstanceLoopCharacteristics;
  }

  /// Whether it is an event sub-process.
  static boolean isHandler(ModelElementInstance element) {
    return element instanceof SubProcess subProcess && subProcess.triggeredByEvent();
  }

  /// Why the engine cannot run a node, `null` if it can.
  static String problemOf(FlowNode node) {
    if (type(node) == null)
      return notSupported(node.getElementType().getInstanceType().getSimpleName());
    return switch (node) {
      case StartEvent start when isHandler(start.getParentElement()) -> problemOf(start, ON_EDGES);
      case StartEvent start -> problemOf(start, STARTS);
      case IntermediateCatchEvent event -> problemOf(event, WAITED_FOR);
      case BoundaryEvent event when ProcessOutline.isCompensation(event) -> null;
      case BoundaryEvent event -> problemOf(event, ON_EDGES);
      case EndEvent event -> problemOf(event.getEventDefinitions(), event, AT_THE_END);
      case ThrowEvent event -> problemOf(event.getEventDefinitions(), event, THROWN);
      default -> null;
    };
  }

  private static String problemOf(
      CatchEvent event, List<Class<? extends EventDefinition>> supported) {
    // The library has better words for a sub-process that does not start with a none event.
    if (event instanceof StartEvent
        && event.getParentElement() instanceof SubProcess subProcess
        && !subProcess.triggeredByEvent()) return null;
    return problemOf(event.getEventDefinitions(), event, supported);
  }

  private static String problemOf(
      Collection<EventDefinition> definitions,
      FlowNode event,
      List<Class<? extends EventDefinition>> supported) {
    if (definitions.size() > 1) return null;
    for (var definition : definitions) {
      var type = definition.getElementType().getInstanceType();
      if (!supported.contains(type)) {
        return notSupported(
            "%s with %s"
                .formatted(
                    event.getElementType().getInstanceType().getSimpleName(),
                    type.getSimpleName()));
      }
    }
    return null;
  }

  private static String notSupported(String type) {
    return "Elements of type '%s' are currently not supported".formatted(type);
  }
}
