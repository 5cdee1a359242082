package io.skep.cli.instance;

import io.skep.cli.output.Problem;
import java.io.ByteArrayInputStream;
import java.util.LinkedHashSet;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Reads the ids of a process' activities, events and gateways from its file.
final class ElementIds {
  private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";
  private static final String ELEMENTS =
      ".*(Task|Event|Gateway)|task|subProcess|adHocSubProcess|callActivity";

  private ElementIds() {}

  /// In the order of the file.
  ///
  /// @param processId a file may hold several processes
  static Set<String> of(byte[] file, String processId) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    var ids = new LinkedHashSet<String>();
    try {
      XMLStreamReader in = factory.createXMLStreamReader(new ByteArrayInputStream(file), "UTF-8");
      boolean isInProcess = false;
      while (in.hasNext()) {
        if (in.next() != XMLStreamReader.START_ELEMENT || !BPMN.equals(in.getNamespaceURI()))
          continue;
        String id = in.getAttributeValue(null, "id");
        if (in.getLocalName().equals("process")) isInProcess = processId.equals(id);
        else if (isInProcess && id != null && in.getLocalName().matches(ELEMENTS)) ids.add(id);
      }
    } catch (XMLStreamException e) {
      throw new Problem(
          "Expected the BPMN file of '%s', but: %s".formatted(processId, e.getMessage()), e);
    }
    return ids;
  }
}
