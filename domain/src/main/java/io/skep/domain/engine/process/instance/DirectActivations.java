package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Set;

/// Activates elements without a sequence flow: by start instructions, or by a modification.
public final class DirectActivations {
  private DirectActivations() {}

  /// Why an element cannot be activated directly, `null` if it can.
  public static String unsupported(Element element, ProcessModel model, Turn turn) {
    boolean hasUnsupportedType =
        switch (element.type()) {
          case START_EVENT,
              BOUNDARY_EVENT,
              SEQUENCE_FLOW,
              AD_HOC_SUB_PROCESS_INNER_INSTANCE,
              PROCESS ->
              true;
          default -> false;
        };
    if (hasUnsupportedType)
      return "The activation of elements with type '%s' is not supported. Supported element types are all others."
          .formatted(element.type());
    return isBehindEventGateway(element, model)
        ? "The activation of events belonging to an event-based gateway is not supported."
        : null;
  }

  private static boolean isBehindEventGateway(Element element, ProcessModel model) {
    return element.node().incoming().stream()
        .anyMatch(flow -> model.element(flow.source()) instanceof EventBasedGateway);
  }

  /// Why an instance cannot begin at an element, `null` if it can.
  static String problemOfStart(ProcessDefinition definition, String elementId, Turn turn) {
    ProcessModel model = definition.model();
    Element element = model.find(elementId);
    String start = "Expected to create instance of process with start instructions but ";
    if (element == null) {
      if (model.flows().stream().noneMatch(flow -> flow.id().equals(elementId)))
        return start + "no element found with id '%s'.".formatted(elementId);
      return start + unsupportedStart(elementId, ElementType.SEQUENCE_FLOW);
    }
    String prefix = start + "the element with id '%s' ".formatted(elementId);
    for (int scope : FlowScopes.path(model, element.index()))
      if (model.element(scope) instanceof MultiInstance)
        return prefix
            + "is inside a multi-instance subprocess. The creation of elements inside a multi-instance subprocess is not supported.";
    if (isBehindEventGateway(element, model))
      return prefix
          + "belongs to an event-based gateway. The creation of elements belonging to an event-based gateway is not supported.";
    return unsupported(element, model, turn) == null
        ? null
        : start + unsupportedStart(elementId, element.type());
  }

  private static String unsupportedStart(String elementId, ElementType type) {
    return "the element with id '%s' targets unsupported element type '%s'. Processes, events at the start and on the edge of something, and sequence flows cannot be begun by themselves."
        .formatted(elementId, type);
  }

  /// Starts a new instance at the elements of its start instructions.
  static void begin(ElementInstance root, List<String> elementIds, Turn turn) {
    for (String elementId : elementIds) {
      Element element = root.definition().model().find(elementId);
      FlowScopes scopes = FlowScopes.of(root, element.index(), 0, Set.of(), turn);
      turn.then(scopes.enter(element, _ -> JsonObject.empty(), 0, turn));
    }
  }
}
