package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.camunda.zeebe.model.bpmn.instance.CatchEvent;
import io.camunda.zeebe.model.bpmn.instance.EventDefinition;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.MessageEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ScriptTask;
import io.camunda.zeebe.model.bpmn.instance.SignalEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.StartEvent;
import io.camunda.zeebe.model.bpmn.instance.TimerEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeIoMapping;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition.Kind;
import io.skep.domain.engine.process.timer.FormerTimerSchedule;
import java.util.Set;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Which of today's valid processes release 0.1 deployed. It logged the others too and then refused
/// them, so a replay that accepted one would shift all later keys.
final class FormerSupport {
  private static final Set<String> ELEMENTS =
      Set.of(
          "startEvent",
          "endEvent",
          "intermediateCatchEvent",
          "intermediateThrowEvent",
          "boundaryEvent",
          "task",
          "manualTask",
          "serviceTask",
          "receiveTask",
          "sendTask",
          "scriptTask",
          "businessRuleTask",
          "exclusiveGateway",
          "parallelGateway",
          "eventBasedGateway",
          "subProcess");

  private static final Set<String> EXTENSIONS =
      Set.of(
          "taskDefinition",
          "taskHeaders",
          "ioMapping",
          "properties",
          "formDefinition",
          "userTaskForm",
          "versionTag");

  private FormerSupport() {}

  static boolean accepts(ProcessOutline outline) {
    return acceptsExtensions(outline.process())
        && outline.nodes().stream().allMatch(placed -> accepts(placed.node()));
  }

  private static boolean accepts(FlowNode node) {
    return ELEMENTS.contains(node.getElementType().getTypeName())
        && !Support.isHandler(node)
        && !Support.isLoop(node)
        && !(node instanceof Activity activity && activity.isForCompensation())
        && acceptsDefinitions(node)
        && acceptsExtensions(node);
  }

  /// It left an event with several definitions to the checks of the library.
  private static boolean acceptsDefinitions(FlowNode node) {
    var definitions = node.getChildElementsByType(EventDefinition.class);
    return definitions.size() != 1 || accepts(definitions.iterator().next(), node);
  }

  private static boolean accepts(EventDefinition definition, FlowNode event) {
    return switch (definition) {
      case MessageEventDefinition _, SignalEventDefinition _ -> true;
      case TimerEventDefinition timer ->
          event instanceof CatchEvent
              && !(event instanceof StartEvent)
              && accepts(Kind.DURATION, timer.getTimeDuration())
              && accepts(Kind.DATE, timer.getTimeDate())
              && accepts(Kind.CYCLE, timer.getTimeCycle());
      default -> false;
    };
  }

  private static boolean accepts(Kind kind, ModelElementInstance time) {
    if (time == null) return true;
    String text = time.getTextContent();
    return text.startsWith("=") || FormerTimerSchedule.isValid(kind, text);
  }

  private static boolean acceptsExtensions(BaseElement element) {
    for (DomElement extension : Extensions.of(element)) {
      String name = extension.getLocalName();
      boolean isScript = name.equals("script") && element instanceof ScriptTask;
      if (!isScript && !EXTENSIONS.contains(name)) return false;
    }
    return !(element instanceof FlowNode)
        || Extensions.of(element, ZeebeIoMapping.class).stream()
            .flatMap(mapping -> mapping.getInputs().stream())
            .allMatch(input -> input.getSource() != null);
  }
}
