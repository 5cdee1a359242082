package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.CatchEvent;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.Message;
import io.camunda.zeebe.model.bpmn.instance.MessageEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.ReceiveTask;
import io.camunda.zeebe.model.bpmn.instance.StartEvent;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.adapter.bpmn.model.ProcessOutline.Role;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Property;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.camunda.bpm.model.xml.instance.DomElement;

/// Finds the elements that connectors are meant to serve. It refuses nothing: the engine runs them
/// as plain tasks and events.
final class ConnectorReader {
  static final String INBOUND_TYPE = "inbound.type";

  private ConnectorReader() {}

  /// In document order. The model must have no problems.
  static List<ConnectorElement> read(ProcessOutline outline) {
    var found = new ArrayList<ConnectorElement>();
    for (Placed placed : outline.nodes()) {
      if (placed.role() != Role.ITSELF) continue;
      var properties = new ArrayList<Property>();
      for (DomElement extension : Extensions.of(placed.node())) {
        if (extension.getLocalName().equals("properties")) addProperties(extension, properties);
        if (!extension.getLocalName().equals("taskDefinition")) continue;
        String type = attribute(extension, "type");
        if (isOfConnector(type))
          found.add(new ConnectorElement(placed.node().getId(), type, Trigger.JOB, "", List.of()));
      }
      for (Property property : properties) {
        if (!property.name().equals(INBOUND_TYPE) || property.value().isBlank()) continue;
        found.add(inbound(placed, property.value().strip(), List.copyOf(properties)));
        break;
      }
    }
    return List.copyOf(found);
  }

  /// Camunda's connectors have types such as `io.camunda:http-json:1` and
  /// `io.camunda.agenticai:aiagent:1`.
  private static boolean isOfConnector(String jobType) {
    return jobType.startsWith("io.camunda:")
        || (jobType.startsWith("io.camunda.")
            && jobType.contains(":")
            && !jobType.startsWith("io.camunda.zeebe"));
  }

  private static void addProperties(DomElement group, List<Property> properties) {
    for (DomElement property : group.getChildElements())
      properties.add(new Property(attribute(property, "name"), attribute(property, "value")));
  }

  private static String attribute(DomElement element, String name) {
    return Objects.requireNonNullElse(element.getAttribute(name), "");
  }

  private static ConnectorElement inbound(Placed placed, String type, List<Property> properties) {
    FlowNode node = placed.node();
    Message message = messageOf(node);
    boolean startsProcess = node instanceof StartEvent && placed.scope() == 0;
    Trigger trigger;
    if (message != null) trigger = startsProcess ? Trigger.MESSAGE_START : Trigger.MESSAGE_CATCH;
    else if (startsProcess && ((StartEvent) node).getEventDefinitions().isEmpty())
      trigger = Trigger.NONE_START;
    else trigger = Trigger.UNSUPPORTED;
    String name = message == null ? "" : Objects.requireNonNullElse(message.getName(), "");
    return new ConnectorElement(node.getId(), type, trigger, name, properties);
  }

  /// The message that a node waits for, `null` if there is none.
  private static Message messageOf(FlowNode node) {
    if (node instanceof ReceiveTask task) return task.getMessage();
    if (!(node instanceof CatchEvent event)) return null;
    for (var definition : event.getEventDefinitions())
      if (definition instanceof MessageEventDefinition ofMessage) return ofMessage.getMessage();
    return null;
  }
}
