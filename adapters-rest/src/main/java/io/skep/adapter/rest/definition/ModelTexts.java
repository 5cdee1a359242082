package io.skep.adapter.rest.definition;

import io.skep.port.in.query.Tasks;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Reads the texts of a BPMN file that are for people, and that the engine does not keep.
public final class ModelTexts implements Tasks.ModelReader {

  @Override
  public Optional<String> documentation(String xml, String elementId) {
    List<String> texts = texts(xml, "documentation", (_, parentId) -> parentId.equals(elementId));
    return texts.isEmpty() ? Optional.empty() : Optional.of(String.join("\n\n", texts));
  }

  @Override
  public Optional<String> embeddedForm(String xml, String formId) {
    return texts(xml, "userTaskForm", (id, _) -> id.equals(formId)).stream().findFirst();
  }

  @Override
  public Optional<String> formKey(String xml, String elementId) {
    try {
      XMLStreamReader reader = open(xml);
      // Below the element; its definition is in its `extensionElements`.
      int depth = 0;
      while (reader.hasNext()) {
        int event = reader.next();
        if (event == XMLStreamConstants.END_ELEMENT && depth > 0) depth--;
        if (event != XMLStreamConstants.START_ELEMENT) continue;
        if (depth == 2 && reader.getLocalName().equals("formDefinition"))
          return Optional.ofNullable(reader.getAttributeValue(null, "formKey"));
        if (depth > 0 || elementId.equals(reader.getAttributeValue(null, "id"))) depth++;
      }
      return Optional.empty();
    } catch (XMLStreamException e) {
      throw notXml(e);
    }
  }

  @Override
  public boolean namesForm(String xml, String formId) {
    try {
      for (XMLStreamReader reader = open(xml); reader.hasNext(); ) {
        if (reader.next() == XMLStreamConstants.START_ELEMENT
            && reader.getLocalName().equals("formDefinition")
            && formId.equals(reader.getAttributeValue(null, "formId"))) return true;
      }
      return false;
    } catch (XMLStreamException e) {
      throw notXml(e);
    }
  }

  @Override
  public List<String> startEvents(String xml, String processId) {
    var ids = new ArrayList<String>();
    int depth = 0;
    boolean isWithin = false;
    try {
      for (XMLStreamReader reader = open(xml); reader.hasNext(); ) {
        int event = reader.next();
        if (event == XMLStreamConstants.END_ELEMENT) depth--;
        if (event != XMLStreamConstants.START_ELEMENT) continue;
        // Processes lie directly in the root.
        if (++depth == 2) isWithin = processId.equals(reader.getAttributeValue(null, "id"));
        else if (depth == 3 && isWithin && reader.getLocalName().equals("startEvent"))
          ids.add(reader.getAttributeValue(null, "id"));
      }
    } catch (XMLStreamException e) {
      throw notXml(e);
    }
    return ids;
  }

  @Override
  public List<String> behindTrigger(String xml, String startEventId) {
    var targets = new ArrayList<String>();
    boolean isWithin = false;
    boolean hasTrigger = false;
    try {
      for (XMLStreamReader reader = open(xml); reader.hasNext(); ) {
        int event = reader.next();
        if (event == XMLStreamConstants.END_ELEMENT && reader.getLocalName().equals("startEvent"))
          isWithin = false;
        if (event != XMLStreamConstants.START_ELEMENT) continue;
        String name = reader.getLocalName();
        if (name.equals("startEvent"))
          isWithin = startEventId.equals(reader.getAttributeValue(null, "id"));
        hasTrigger |=
            isWithin && (name.endsWith("EventDefinition") || name.equals("eventDefinitionRef"));
        if (name.equals("sequenceFlow")
            && startEventId.equals(reader.getAttributeValue(null, "sourceRef")))
          targets.add(reader.getAttributeValue(null, "targetRef"));
      }
    } catch (XMLStreamException e) {
      throw notXml(e);
    }
    return hasTrigger ? targets : List.of();
  }

  @Override
  public String drawing(String xml) {
    try {
      return ModelDrawing.of(open(xml));
    } catch (XMLStreamException e) {
      throw notXml(e);
    }
  }

  private static IllegalStateException notXml(XMLStreamException e) {
    return new IllegalStateException("Expected a deployed model to be XML, but: " + e, e);
  }

  /// The texts that are not blank in the elements of a name.
  ///
  /// @param isWanted by the id of the element and that of its parent, empty where there is none
  private static List<String> texts(String xml, String name, BiPredicate<String, String> isWanted) {
    var found = new ArrayList<String>();
    Deque<String> ids = new ArrayDeque<>(List.of(""));
    try {
      XMLStreamReader reader = open(xml);
      while (reader.hasNext()) {
        int event = reader.next();
        if (event == XMLStreamConstants.END_ELEMENT) ids.pop();
        if (event != XMLStreamConstants.START_ELEMENT) continue;
        String id = Optional.ofNullable(reader.getAttributeValue(null, "id")).orElse("");
        if (reader.getLocalName().equals(name) && isWanted.test(id, ids.getFirst()))
          found.add(content(reader));
        else ids.push(id);
      }
    } catch (XMLStreamException e) {
      throw notXml(e);
    }
    found.removeIf(String::isEmpty);
    return found;
  }

  /// Reads to the end of the element. Documentation may have elements of other schemas in it.
  private static String content(XMLStreamReader reader) throws XMLStreamException {
    var text = new StringBuilder();
    for (int depth = 1; depth > 0; ) {
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> depth++;
        case XMLStreamConstants.END_ELEMENT -> depth--;
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE ->
            text.append(reader.getText());
        default -> {}
      }
    }
    return text.toString().strip();
  }

  private static XMLStreamReader open(String xml) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // A byte order mark is no XML once the file is a text.
    return factory.createXMLStreamReader(
        new StringReader(xml.startsWith("\uFEFF") ? xml.substring(1) : xml));
  }
}
