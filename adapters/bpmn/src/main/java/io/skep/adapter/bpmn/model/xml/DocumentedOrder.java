package io.skep.adapter.bpmn.model.xml;

import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/// Reads files whose conditional events have their extension elements behind the condition, as the
/// examples in Zeebe's documentation do. BPMN's schema wants them before it.
public final class DocumentedOrder {
  private DocumentedOrder() {}

  /// Parses a file with its elements put into the schema's order.
  ///
  /// @param content what cannot be read as it is
  /// @return `null` if its order is not the reason
  public static BpmnModelInstance parse(byte[] content) {
    try {
      Document document = document(content);
      if (!reorder(document)) return null;
      var out = new ByteArrayOutputStream();
      var transformers = TransformerFactory.newInstance();
      transformers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      transformers.newTransformer().transform(new DOMSource(document), new StreamResult(out));
      return BpmnXml.parse(out.toByteArray());
    } catch (SAXException
        | IOException
        | ParserConfigurationException
        | TransformerException
        | UnreadableModelException e) {
      return null;
    }
  }

  private static Document document(byte[] content)
      throws SAXException, IOException, ParserConfigurationException {
    var factory = DocumentBuilderFactory.newInstance();
    factory.setNamespaceAware(true);
    factory.setExpandEntityReferences(false);
    factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
    factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    XmlLimits.set(factory);
    var builder = factory.newDocumentBuilder();
    // The default one prints what it finds.
    builder.setErrorHandler(null);
    return builder.parse(new ByteArrayInputStream(content));
  }

  private static boolean reorder(Document document) {
    var definitions =
        document.getElementsByTagNameNS(BpmnXml.NAMESPACE, "conditionalEventDefinition");
    var misplaced = new ArrayList<Element>();
    for (int i = 0; i < definitions.getLength(); i++) {
      boolean isBehind = false;
      for (Node at = definitions.item(i).getFirstChild(); at != null; at = at.getNextSibling()) {
        if (isBehind && at instanceof Element e && e.getLocalName().equals("extensionElements"))
          misplaced.add(e);
        isBehind |= at instanceof Element e && e.getLocalName().equals("condition");
      }
    }
    for (Element extensions : misplaced) {
      Node condition = extensions.getPreviousSibling();
      while (!(condition instanceof Element e && e.getLocalName().equals("condition")))
        condition = condition.getPreviousSibling();
      extensions.getParentNode().insertBefore(extensions, condition);
    }
    return !misplaced.isEmpty();
  }
}
