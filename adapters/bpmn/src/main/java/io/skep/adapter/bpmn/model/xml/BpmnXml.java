package io.skep.adapter.bpmn.model.xml;

import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.ParserConfigurationException;
import org.camunda.bpm.model.xml.ModelException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.ErrorHandler;
import org.xml.sax.SAXException;

/// Parses XML and checks it against BPMN's schema. Document types, and with them entities, are
/// refused.
public final class BpmnXml {
  public static final String NAMESPACE = "http://www.omg.org/spec/BPMN/20100524/MODEL";

  /// One for all partitions. It was not made for several threads.
  private static final QuickBpmnParser PARSER = new QuickBpmnParser();

  private BpmnXml() {}

  public static BpmnModelInstance parse(byte[] content) throws UnreadableModelException {
    try {
      synchronized (PARSER) {
        return PARSER.parseModelFromStream(new ByteArrayInputStream(content));
      }
    } catch (ModelException e) {
      throw UnreadableModelException.of(e, "BPMN", content);
    }
  }

  /// Reads a file whatever the schema says of it.
  ///
  /// @param faults is told what that is
  /// @return `null` if it is not even XML
  public static BpmnModelInstance parseDespite(byte[] content, ErrorHandler faults) {
    try {
      synchronized (PARSER) {
        return PARSER.parseDespite(new ByteArrayInputStream(content), faults);
      }
    } catch (ParserConfigurationException | SAXException | IOException e) {
      return null;
    }
  }

  /// The outermost element as the XML parser gave it: the library does not list attributes.
  public static Element root(BpmnModelInstance model) {
    return ((Document) model.getDocument().getDomSource().getNode()).getDocumentElement();
  }

  public static List<Element> children(Element element) {
    var children = new ArrayList<Element>();
    for (Node at = element.getFirstChild(); at != null; at = at.getNextSibling())
      if (at instanceof Element child) children.add(child);
    return children;
  }
}
