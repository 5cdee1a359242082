package io.skep.cli.names;

import java.io.ByteArrayInputStream;
import java.util.HashSet;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// Reads element IDs, job types, message names or signal names from a BPMN file.
final class ModelNames {
  private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";

  private ModelNames() {}

  /// Leaves out names that expressions compute.
  static Set<String> of(NameKind kind, byte[] file) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    XMLStreamReader in = factory.createXMLStreamReader(new ByteArrayInputStream(file), "UTF-8");
    var names = new HashSet<String>();
    while (in.hasNext()) {
      if (in.next() != XMLStreamReader.START_ELEMENT) continue;
      String name = nameAt(kind, in);
      if (name != null && !name.startsWith("=")) names.add(name);
    }
    return names;
  }

  private static @Nullable String nameAt(NameKind kind, XMLStreamReader in) {
    String element = in.getLocalName();
    return switch (kind) {
      case ELEMENT -> BPMN.equals(in.getNamespaceURI()) ? in.getAttributeValue(null, "id") : null;
      case MESSAGE -> element.equals("message") ? in.getAttributeValue(null, "name") : null;
      case SIGNAL -> element.equals("signal") ? in.getAttributeValue(null, "name") : null;
      case JOB_TYPE ->
          element.equals("taskDefinition") || element.endsWith("Listener")
              ? in.getAttributeValue(null, "type")
              : null;
      default -> null;
    };
  }
}
