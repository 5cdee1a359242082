package io.skep.adapter.history.store;

import io.skep.domain.engine.process.deployment.Resource;
import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the descriptive parts of a BPMN file, which the engine does not keep.
public final class BpmnFile {
  private static final Logger LOG = LoggerFactory.getLogger(BpmnFile.class);

  private final Map<String, String> names = new HashMap<>();
  private final Map<String, String> startFormIds = new HashMap<>();

  /// Where the reader is.
  private @Nullable String process;

  private int subProcesses;
  private boolean isInStartEvent;

  private BpmnFile() {}

  public static BpmnFile read(Resource file) {
    var read = new BpmnFile();
    try {
      XMLStreamReader reader =
          factory().createXMLStreamReader(new ByteArrayInputStream(file.content()));
      while (reader.hasNext()) {
        switch (reader.next()) {
          case XMLStreamConstants.START_ELEMENT -> read.begin(reader);
          case XMLStreamConstants.END_ELEMENT -> read.end(reader.getLocalName());
          default -> {}
        }
      }
    } catch (XMLStreamException e) {
      // The engine has read it, so there is no more to it than a name that is not shown.
      LOG.warn("Expected names of elements in '{}', but: {}", file.name(), e.getMessage());
    }
    return read;
  }

  static XMLInputFactory factory() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory;
  }

  private void begin(XMLStreamReader element) {
    String id = element.getAttributeValue(null, "id");
    String name = element.getAttributeValue(null, "name");
    if (id != null && name != null && !name.isEmpty()) names.putIfAbsent(id, name);
    switch (element.getLocalName()) {
      case "process" -> process = id;
      case "subProcess", "adHocSubProcess", "transaction" -> subProcesses++;
      case "startEvent" -> isInStartEvent = subProcesses == 0;
      case "formDefinition" -> {
        String formId = element.getAttributeValue(null, "formId");
        if (isInStartEvent && formId != null) startFormIds.putIfAbsent(process, formId);
      }
      default -> {}
    }
  }

  private void end(String element) {
    switch (element) {
      case "subProcess", "adHocSubProcess", "transaction" -> subProcesses--;
      case "startEvent" -> isInStartEvent = false;
      default -> {}
    }
  }

  /// What an element is called, `null` if it has no name.
  public @Nullable String name(String elementId) {
    return names.get(elementId);
  }

  /// The id of the form with which people start a process, `null` if there is none.
  public @Nullable String startFormId(String processId) {
    return startFormIds.get(processId);
  }
}
