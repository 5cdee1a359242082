package io.skep.adapter.bpmn.description;

import static io.skep.adapter.bpmn.description.XmlStreams.attribute;
import static io.skep.adapter.bpmn.description.XmlStreams.inAnyNamespace;

import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Element;
import io.skep.domain.expression.ModelDescription.Input;
import io.skep.domain.expression.ModelDescription.StaticNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Reads the [ModelDescription] of a BPMN file in one pass. It validates nothing, so it also
/// describes files that only an earlier release accepts.
public final class DescriptionScan {
  private static final String ZEEBE = "http://camunda.org/schema/zeebe/1.0";
  private static final String EVENT_DEFINITION = "EventDefinition";

  private final Map<String, Element> elements = new LinkedHashMap<>();
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, String> documentation = new HashMap<>();
  private final Map<String, Map<String, String>> properties = new HashMap<>();
  private final Map<String, List<Input>> inputs = new HashMap<>();
  private final Map<String, List<String>> flowTargets = new HashMap<>();
  private final StaticNames staticNames =
      new StaticNames(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
  private final FormCollector forms = new FormCollector();
  private final TriggerCollector triggers = new TriggerCollector();
  private final LayoutCollector layout = new LayoutCollector();

  private interface Source {
    XMLStreamReader open() throws XMLStreamException;
  }

  private DescriptionScan() {}

  /// Describes a file in the encoding that it declares.
  public static ModelDescription of(byte[] file) {
    return new DescriptionScan().describe(() -> XmlStreams.open(file));
  }

  /// Describes a file that is already decoded.
  public static ModelDescription of(String xml) {
    return new DescriptionScan().describe(() -> XmlStreams.open(xml));
  }

  private ModelDescription describe(Source source) {
    String problem = "";
    try {
      read(source.open());
    } catch (XMLStreamException e) {
      problem = String.valueOf(e.getMessage());
    }
    return new ModelDescription(
        elements,
        names,
        documentation,
        properties,
        inputs,
        flowTargets,
        triggers.result(),
        forms.result(),
        staticNames,
        problem.isEmpty() ? layout.result() : List.of(),
        problem);
  }

  private void read(XMLStreamReader xml) throws XMLStreamException {
    var tag = new OpenTag();
    while (xml.hasNext()) {
      switch (xml.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          tag = new OpenTag(tag, xml);
          start(tag, xml);
        }
        case XMLStreamConstants.END_ELEMENT -> {
          end(tag);
          tag = tag.parent;
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE -> {
          if (tag.text != null) tag.text.append(xml.getText());
        }
        default -> {}
      }
    }
  }

  private void start(OpenTag tag, XMLStreamReader xml) {
    // This reserves the element's position. Its children complete it.
    if (tag.isElement()) elements.putIfAbsent(tag.id, tag.toElement());
    String id = inAnyNamespace(xml, "id");
    String name = inAnyNamespace(xml, "name");
    if (id != null && name != null && !name.isEmpty()) names.putIfAbsent(id, name);
    switch (tag.type) {
      case "sequenceFlow" ->
          add(flowTargets, attribute(xml, "sourceRef"), attribute(xml, "targetRef"));
      case "eventDefinitionRef" -> tag.parent.hasEventDefinition = true;
      case "message" -> addStatic(staticNames.messages(), tag.label);
      case "signal" -> addStatic(staticNames.signals(), tag.label);
      case "property" -> {
        String value = inAnyNamespace(xml, "value");
        if (name != null && value != null)
          properties.computeIfAbsent(tag.parent.nearestId, _ -> new HashMap<>()).put(name, value);
      }
      default -> {}
    }
    if (tag.type.equals("taskDefinition") || tag.type.endsWith("Listener"))
      addStatic(staticNames.jobTypes(), attribute(xml, "type"));
    if (tag.type.endsWith(EVENT_DEFINITION)) {
      tag.parent.eventType = tag.type.replace(EVENT_DEFINITION, "");
      tag.parent.hasEventDefinition = true;
    }
    if (ZEEBE.equals(xml.getNamespaceURI())) readInput(tag, xml);
    forms.start(tag, xml);
    triggers.start(tag, xml);
    layout.start(tag, xml);
  }

  private void readInput(OpenTag tag, XMLStreamReader xml) {
    if (tag.type.equals("input")) {
      var mapping = new Input(attribute(xml, "target"), attribute(xml, "source"), false);
      add(inputs, tag.inputOwnerId, mapping);
    } else if (tag.type.equals("loopCharacteristics")) {
      String item = attribute(xml, "inputElement");
      if (!item.isEmpty()) add(inputs, tag.inputOwnerId, new Input(item, "", true));
    }
  }

  private void end(OpenTag tag) {
    String text = tag.ownsText ? String.valueOf(tag.text) : "";
    if (tag.type.equals("documentation") && !text.isBlank())
      documentation.merge(tag.parent.id, text.strip(), (first, next) -> first + "\n\n" + next);
    if (tag.type.equals("text") && tag.parent.type.equals("textAnnotation"))
      tag.parent.label = text;
    if (tag.isElement()) elements.put(tag.id, tag.toElement());
    forms.end(tag, text);
    triggers.end(tag, text);
  }

  private static void addStatic(Set<String> known, String name) {
    if (!name.isEmpty() && !name.startsWith("=")) known.add(name);
  }

  private static <T> void add(Map<String, List<T>> lists, String id, T item) {
    lists.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(item);
  }
}
