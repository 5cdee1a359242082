package io.skep.adapter.bpmn.description;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.expression.ModelPart;
import io.skep.domain.expression.ModelPart.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Divides a BPMN or DMN file into its [ModelPart]s.
public final class PartScan {
  private static final String EMBEDDED_FORM = "camunda-forms:bpmn:";
  private static final Pattern FLOW_ELEMENT =
      Pattern.compile(
          "task|\\w+Task|\\w+Event|\\w+Gateway|subProcess|adHocSubProcess|transaction|callActivity|sequenceFlow");
  private static final Set<String> REFERENCES =
      Set.of("messageRef", "signalRef", "errorRef", "escalationRef");

  /// Tags without an effect on a run. Sequence flows repeat `incoming` and `outgoing`.
  private static final Set<String> DECORATION =
      Set.of(
          "BPMNDiagram",
          "DMNDI",
          "documentation",
          "description",
          "annotation",
          "annotationEntry",
          "incoming",
          "outgoing",
          "laneSet",
          "group",
          "textAnnotation",
          "dataObject",
          "dataObjectReference",
          "dataStoreReference",
          "dataInputAssociation",
          "dataOutputAssociation");

  private record Tag(String name, Map<String, String> attributes, String text, List<Tag> children) {
    String attribute(String attribute) {
      return attributes.getOrDefault(attribute, "");
    }

    /// The tags at a path of names below this one.
    Stream<Tag> at(String... path) {
      Stream<Tag> tags = Stream.of(this);
      for (String step : path)
        tags = tags.flatMap(tag -> tag.children.stream()).filter(tag -> tag.name.equals(step));
      return tags;
    }
  }

  private final List<ModelPart> parts = new ArrayList<>();

  /// The digests of messages, signals, errors and escalations, by ID.
  private final Map<String, String> referenced = new HashMap<>();

  private final Map<String, String> embeddedForms = new HashMap<>();

  private PartScan() {}

  /// See [io.skep.domain.expression.ProcessReader#parts].
  public static List<ModelPart> of(byte[] file) {
    try {
      XMLStreamReader xml = XmlStreams.open(file);
      while (!xml.isStartElement()) xml.next();
      return new PartScan().scan(read(xml));
    } catch (XMLStreamException _) {
      return List.of();
    }
  }

  /// The parser limits the depth.
  private static Tag read(XMLStreamReader xml) throws XMLStreamException {
    String name = xml.getLocalName();
    var attributes = new TreeMap<String, String>();
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      String namespace = xml.getAttributeNamespace(i);
      String attribute = xml.getAttributeLocalName(i);
      if (namespace == null || namespace.isEmpty() || attribute.equals("inputVariable"))
        attributes.put(attribute, xml.getAttributeValue(i));
    }
    var text = new StringBuilder();
    var children = new ArrayList<Tag>();
    while (xml.next() != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) children.add(read(xml));
      else if (xml.hasText() && xml.getEventType() != XMLStreamConstants.COMMENT)
        text.append(xml.getText());
    }
    children.removeIf(child -> DECORATION.contains(child.name));
    return new Tag(name, attributes, text.toString().strip(), children);
  }

  private List<ModelPart> scan(Tag root) {
    for (String name : List.of("message", "signal", "error", "escalation"))
      root.at(name).forEach(tag -> referenced.put(tag.attribute("id"), digestOf(tag, "")));
    for (Tag tag : root.children)
      if (tag.name.endsWith("EventDefinition"))
        referenced.put(tag.attribute("id"), digestOf(tag, ""));
    root.at("process", "extensionElements", "userTaskForm")
        .forEach(form -> embeddedForms.put(EMBEDDED_FORM + form.attribute("id"), form.text));
    String types = root.at("itemDefinition").map(tag -> digestOf(tag, "")).toList().toString();
    for (Tag tag : root.children) {
      if (tag.name.equals("process")) addElement(tag, tag.attribute("id"), "");
      if (tag.name.equals("decision") || tag.name.equals("businessKnowledgeModel"))
        addDecision(tag, types);
    }
    return parts;
  }

  /// @param context what the element's behavior depends on besides its tag
  private void addElement(Tag tag, String processId, String context) {
    Kind kind =
        switch (tag.name) {
          case "process" -> Kind.PROCESS;
          case "sequenceFlow" -> Kind.FLOW;
          default -> Kind.ELEMENT;
        };
    String id = tag.attribute("id");
    String name = tag.attributes.containsKey("name") ? tag.attributes.remove("name") : "";
    List<Tag> inner =
        tag.children.stream().filter(child -> FLOW_ELEMENT.matcher(child.name).matches()).toList();
    // An association names the handler of a compensation boundary event.
    var handlers = new HashMap<String, String>();
    tag.at("association")
        .forEach(each -> handlers.put(each.attribute("sourceRef"), each.attribute("targetRef")));
    tag.children.removeIf(
        child ->
            FLOW_ELEMENT.matcher(child.name).matches()
                || child.name.equals("association")
                || child.name.equals("property"));
    tag.at("extensionElements")
        .forEach(each -> each.children.removeIf(child -> child.name.equals("userTaskForm")));
    Tag form = tag.at("extensionElements", "formDefinition").findFirst().orElse(null);
    parts.add(
        new ModelPart(
            kind,
            processId,
            id,
            name,
            digestOf(tag, context),
            0,
            form == null ? "" : form.attribute("formId"),
            form == null ? "" : embeddedForms.getOrDefault(form.attribute("formKey"), ""),
            connectorOf(tag)));
    for (Tag child : inner) {
      boolean compensates = child.at("compensateEventDefinition").findAny().isPresent();
      String handler = compensates ? handlers.getOrDefault(child.attribute("id"), "") : "";
      addElement(child, processId, id + " " + handler);
    }
  }

  private static Map<String, String> connectorOf(Tag tag) {
    var properties = new TreeMap<String, String>();
    tag.at("extensionElements", "properties", "property")
        .forEach(each -> properties.putIfAbsent(each.attribute("name"), each.attribute("value")));
    return properties.getOrDefault("inbound.type", "").isBlank() ? Map.of() : properties;
  }

  private void addDecision(Tag tag, String types) {
    String id = tag.attribute("id");
    var rules = new ArrayList<Tag>();
    Stream.concat(tag.at("decisionTable"), tag.at("encapsulatedLogic", "decisionTable"))
        .forEach(
            table -> {
              rules.addAll(table.at("rule").toList());
              table.children.removeIf(child -> child.name.equals("rule"));
            });
    add(Kind.DECISION, id, id, tag.attribute("name"), digestOf(tag, types), 0);
    for (int i = 1; i <= rules.size(); i++) {
      Tag rule = rules.get(i - 1);
      String ruleId = rule.attributes.getOrDefault("id", Integer.toString(i));
      add(Kind.RULE, id, ruleId, "Rule " + i, digestOf(rule, ""), i);
    }
  }

  private void add(Kind kind, String modelId, String id, String name, String digest, int position) {
    parts.add(new ModelPart(kind, modelId, id, name, digest, position, "", "", Map.of()));
  }

  private String digestOf(Tag tag, String context) {
    var text = new StringBuilder(context);
    write(tag, text);
    return UUID.nameUUIDFromBytes(text.toString().getBytes(UTF_8)).toString();
  }

  /// Separates the texts by characters that XML cannot contain.
  private void write(Tag tag, StringBuilder out) {
    if (tag.name.equals("extensionElements") && tag.children.isEmpty()) return;
    out.append('\1').append(tag.name);
    tag.attributes.forEach(
        (name, value) -> {
          if (name.equals("id") || name.equals("label")) return;
          out.append('\2').append(name).append('\2');
          out.append(REFERENCES.contains(name) ? referenced.getOrDefault(value, value) : value);
        });
    boolean isReference = tag.name.equals("eventDefinitionRef");
    out.append('\3').append(isReference ? referenced.getOrDefault(tag.text, "") : tag.text);
    for (Tag child : tag.children) write(child, out);
    out.append('\4');
  }
}
